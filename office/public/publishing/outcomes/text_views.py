"""The page on which a clerk edits texts for the portal, such as to remove personal data."""

from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.kit.rendering import render
from office.kit.shortcuts import truthy_or_404
from office.kit.tabular.cells import tidy
from office.public.publishing.outcomes.public_texts import apply_edits, free_texts, save_edits
from office.public.publishing.panel import ONE
from office.public.publishing.views import requested_offer
from office.text.privacy.detection import mask_flagged
from office.text.privacy.redaction import MASK

PATH = f"{ONE}/text"
LONGEST = 20_000  # as an imported answer


def edit(request: PageRequest) -> Response:
    _, offer = requested_offer(request)
    labels = truthy_or_404(free_texts(offer.source))
    sources = {fingerprint_of(value): value for value in labels}
    texts = {
        id: _tidy(request.form.get(id, apply_edits(source, offer.edits)))
        for id, source in sources.items()
    }
    seen, back, error = fingerprint_of([sources, offer.texts]), ONE.format(**request.path), None
    if request.form and request.form.get("seen") != seen:
        error = UserError("publishing.changed_meanwhile")
    elif request.form and (longest := max(map(len, texts.values()))) > LONGEST:
        error = UserError("parts.too_long", count=longest, limit=LONGEST)
    elif "mask" in request.form:
        texts = {id: mask_flagged(text) for id, text in texts.items()}
    elif request.form:
        edits = {id: text or MASK for id, text in texts.items() if text != _tidy(sources[id])}
        with write(request.site.office) as connection:
            save_edits(connection, offer.path, edits)
        return request.redirect(back)
    return render(
        request, "outcomes/texts.html", refusal=error, offer=offer,
        sources=sources, labels=labels, texts=texts, seen=seen, back=back,
    )  # fmt: skip


def _tidy(raw_value: str) -> str:
    return "\n".join(map(tidy, raw_value.splitlines())).strip()
