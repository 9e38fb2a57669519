"""A session's resolutions, one of them beside its amendments, and its difference from the draft."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

import msgspec

from db.engine import write
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.access import findable, reader_of
from office.documents.compare.counting import encoded_lines
from office.documents.compare.rules import Line, marked_words
from office.documents.compare.table import fate_told, label, stretches
from office.documents.dossiers.paths import item_path, read_path
from office.kit.download import download, make_file
from office.kit.jobs import enqueue
from office.kit.jobs.telling import recent_jobs
from office.kit.rendering import show
from office.official.files import MAKERS
from office.record.resolutions import sources
from office.record.resolutions.adopted import previewed
from office.record.resolutions.attached import offered
from office.record.resolutions.effect import KINDS, Effects
from office.record.resolutions.records import list_path
from office.record.resolutions.signer import CAPACITIES, may_certify
from office.record.resolutions.submitting import SUBMIT, full_title
from office.record.resolutions.visiting import visit
from office.tasks.giving.given import given_for

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.record.resolutions.resolution import Resolution

LONGEST_MARKED = 3000  # letters; a longer paragraph is marked as a whole, which takes no time


def every(ask: Ask) -> Response:
    found = visit(ask)
    with ask.site.office.connect() as connection:
        jobs = recent_jobs(connection, ask, [SUBMIT])
    values = {"found": found, "jobs": jobs, "here_path": list_path(found.held.number)}
    return show(ask, "resolutions/list.html", 200, held=found.held, **values)


def submit_ready(ask: Ask) -> Response:
    """Queue those of the items on the form that are still ready; the job checks each again."""
    found, wanted = visit(ask), set(ask.ticked.get("item", ()))
    ready = [one.item for one in found.resolutions if one.item in wanted and one.may_be_submitted]
    if not found.may_write:
        raise Refused("doors.not_allowed")
    if not ready and not any(one.locked for one in found.resolutions if one.item in wanted):
        raise Refused("resolutions.none_ready")
    if items := [item for item in ready if item not in found.submitting]:
        args = {"session": found.held.number, "items": items, "address": ask.by.address}
        with write(ask.site.office) as connection:
            enqueue(connection, SUBMIT, args, owner=ask.session.person)
    return ask.go(list_path(found.held.number))


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = visit(ask)
    if any(row.item == ask.path["item"] for row in found.fallen):
        return ask.go(list_path(found.held.number))
    one = found.one(ask)
    values = {
        "found": found,
        "one": one,
        **_beside(ask, one),
        "certifiers": may_certify(one.account),
        "capacities": CAPACITIES,
        "dossier": item_path(found.held.number, one.item),
        "kinds": KINDS,
        "given": given_for(ask, f"resolution:{found.held.number}:{one.item}", in_parts=True),
        "words": _changed_words(one),
        "typed": ask.form,
        "asked": ask.form or ask.query,
        "clock": hall_time,
    }
    status = 400 if refusal else 200
    return show(ask, "resolutions/front.html", status, held=found.held, refusal=refusal, **values)


def _beside(ask: Ask, one: Resolution) -> dict[str, object]:
    if one.row is None:
        return {"version": None}
    with ask.site.office.connect() as connection:
        return {
            "version": sources.version_of(connection, one.row.version),
            "read_path": read_path,
            "relations": Effects(connection).of(one.row.id),
            "annexes": offered(connection, one.row, one.decided, findable(reader_of(ask))),
        }


def _changed_words(one: Resolution) -> dict[str, list[tuple[str, bool]]]:
    """Return the paragraphs that differ from the draft, cut into old words and new."""
    was, changed = {piece.key: piece.text for piece in one.draft}, {}
    own = {piece.key for piece in one.revised.pieces if was.get(piece.key) != piece.text}
    for piece in (piece for piece in one.pieces if piece.key in own):
        fine = piece.key in was and len(piece.text) < LONGEST_MARKED
        cut = marked_words(was[piece.key], piece.text)[1] if fine else None
        changed[piece.key] = cut or [(piece.text, True)]
    return changed


def difference(ask: Ask) -> Response:
    found, language = visit(ask), ask.here.language
    one = _with_text(found.one(ask))
    old, new = ("\n".join(piece.text for piece in side) for side in (one.draft, one.revised.pieces))
    lines = msgspec.json.decode(make_file(encoded_lines, [old], [new]), type=list[Line])
    told = {"label": partial(label, language), "fate_told": partial(fate_told, language)}
    shown = {"runs": stretches(lines, ()), "count": sum(line.counts for line in lines)}
    values = {"found": found, "one": one, "clock": hall_time}
    return show(ask, "resolutions/difference.html", 200, held=found.held, **values, **told, **shown)


def preview(ask: Ask) -> Response:
    one, kind = _with_text(visit(ask).one(ask)), ask.query.get("as", "pdf")
    if kind not in MAKERS:
        raise Refused("doors.no_page")
    made = make_file(MAKERS[kind], previewed(one, ask.now))
    return download(ask, made, f"{full_title(one.title)[:100]}.{kind}", inline=kind == "pdf")


def _with_text(one: Resolution) -> Resolution:
    if not one.draft or not one.decided.passed:
        raise Refused("resolutions.not_now")
    return one
