"""The page on which a clerk edits the public texts. The register keeps its own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from db.engine import write
from hub.meeting.base import Refused
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.tables.cells import tidy
from office.letters.masking import MASK
from office.privacy.detection import mask_flagged
from office.publishing.outcomes.public_texts import free_texts, save_edits
from office.publishing.pages import ONE, requested_offer

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

PATH = f"{ONE}/text"
LONGEST = 20_000  # as an imported answer


def edit(ask: Ask) -> Response:
    _, offer = requested_offer(ask)
    if not (labels := free_texts(offer.source)):
        raise Refused("doors.no_page")
    sources = {mark_of(it): it for it in labels}
    texts = {id: _tidy(ask.form.get(id, offer.edits.get(id, it))) for id, it in sources.items()}
    seen, back, refusal = mark_of([sources, offer.texts]), ONE.format(**ask.path), None
    if ask.form and ask.form.get("seen") != seen:
        refusal = Refused("publishing.changed_meanwhile")
    elif ask.form and (longest := max(map(len, texts.values()))) > LONGEST:
        refusal = Refused("parts.too_long", count=longest, limit=LONGEST)
    elif "mask" in ask.form:
        texts = {id: mask_flagged(it) for id, it in texts.items()}
    elif ask.form:
        edits = {id: it or MASK for id, it in texts.items() if it != _tidy(sources[id])}
        with write(ask.site.office) as connection:
            save_edits(connection, offer.path, edits)
        return ask.go(back)
    return show(
        ask, "outcomes/texts.html", 400 if refusal else 200, refusal=refusal, offer=offer,
        sources=sources, labels=labels, texts=texts, seen=seen, back=back,
    )  # fmt: skip


def _tidy(typed: str) -> str:
    return "\n".join(map(tidy, typed.splitlines())).strip()
