"""A session's resolutions, one of them beside its amendments, and its difference from the draft."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

import msgspec

from db.engine import write
from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.documents.access import findable, reader_of, select_versions
from office.documents.compare.rules import ClauseDiff, diff_words
from office.documents.compare.summary import encoded_lines
from office.documents.compare.table import fate_told, label, stretches
from office.documents.dossiers.paths import item_path, read_path
from office.documents.tables import versions
from office.documents.word_files import is_docx
from office.kit.download import download, make_file
from office.kit.hooks import Slot
from office.kit.jobs.display import recent_jobs
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.roles import CLOSED_RECORD_READERS
from office.official.files import MAKERS
from office.paperwork.signers import CAPACITIES, presiders
from office.record.resolutions import sources
from office.record.resolutions.access import visit
from office.record.resolutions.adopted import build_preview
from office.record.resolutions.annexes import available_annexes
from office.record.resolutions.checks import NOTICE
from office.record.resolutions.effect import KINDS, Effects
from office.record.resolutions.store import list_path, path_of, rows_where
from office.record.resolutions.submission import SUBMIT, full_title
from office.record.resolutions.tables import resolutions
from office.signing.issuing import load_issuing

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.record.resolutions.resolution import Resolution

LONGEST_MARKED = 3000  # letters; a longer paragraph is marked as a whole, which takes no time


def every(request: PageRequest) -> Response:
    result = visit(request)
    with request.site.office.connect() as connection:
        jobs = recent_jobs(connection, request, [SUBMIT], session=result.held.number)
    values = {"found": result, "jobs": jobs, "here_path": list_path(result.held.number)}
    return render(request, "resolutions/list.html", 200, held=result.held, **values)


def submit_ready(request: PageRequest) -> Response:
    result = visit(request)
    with write(request.site.office) as connection:
        result.queue_ready(connection, request, request.form_lists.get("item", ()))
    if "stay" in request.form:
        return request.redirect(path_of(result.held.number, request.form["item"]))
    return request.redirect(list_path(result.held.number))


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    """Not all who issue a closed sitting's resolution have its page, and a fallen one has none."""
    with request.site.office.connect() as connection:
        rows = rows_where(connection, resolutions.c.paper == paper.id)
    entitled = request.user.roles_in(paper.session) & CLOSED_RECORD_READERS
    shown = (row for row in rows if (entitled or not row.closed) and row.submitted_on == row.basis)
    # Not the paper's link, which does not name a closed item.
    return next((path_of(row.session, row.item) for row in shown), None)


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    result = visit(request)
    if any(row.item == request.path["item"] for row in result.fallen):
        return request.redirect(list_path(result.held.number))
    resolution = result.one(request)
    row = resolution.row
    values = {
        "issuing": load_issuing(request, row.paper) if row and resolution.locked else None,
        "found": result,
        "one": resolution,
        **_beside(request, resolution),
        "certifiers": presiders(resolution.account.export, resolution.account.chair),
        "earliest": resolution.decided.day + NOTICE,
        "capacities": CAPACITIES,
        "dossier": item_path(result.held.number, resolution.item),
        "kinds": KINDS,
        "sections": load_sections(
            request, Slot.RESOLUTION, f"resolution:{result.held.number}:{resolution.item}"
        ),
        "words": _changed_words(resolution),
        "typed": request.form,
        "asked": request.form or request.query,
        "clock": localtime,
    }
    return render(request, "resolutions/front.html", held=result.held, refusal=refusal, **values)


def _beside(request: PageRequest, resolution: Resolution) -> dict[str, object]:
    if resolution.row is None:
        return {"version": None, "from_pages": False, "unlisted": []}
    with request.site.office.connect() as connection:
        version = sources.version_of(connection, resolution.row.version)
        readable = findable(reader_of(request))
        own = select_versions(readable & (versions.c.id == resolution.row.version))
        return {
            "version": version,
            "opens_version": connection.execute(own).first() is not None,
            "from_pages": version and not is_docx(connection, version.source),
            "read_path": read_path,
            "unlisted": resolution.unlisted(connection, request.today),
            "relations": Effects(connection, [str(resolution.row.id)]).of(resolution.row.id),
            "annexes": available_annexes(connection, resolution.row, resolution.decided, readable),
        }


def _changed_words(resolution: Resolution) -> dict[str, list[tuple[str, bool]]]:
    """Return the paragraphs that differ from the draft, cut into old words and new."""
    was, changed = {piece.key: piece.text for piece in resolution.draft}, {}
    own = {piece.key for piece in resolution.revised.pieces if was.get(piece.key) != piece.text}
    for piece in (piece for piece in resolution.pieces if piece.key in own):
        fine = piece.key in was and len(piece.text) < LONGEST_MARKED
        cut = diff_words(was[piece.key], piece.text)[1] if fine else None
        changed[piece.key] = cut or [(piece.text, True)]
    return changed


def difference(request: PageRequest) -> Response:
    result, language = visit(request), request.user.language
    resolution = _with_text(result.one(request))
    sides = resolution.voted.pieces or resolution.draft, resolution.revised.pieces
    old, new = ("\n".join(piece.text for piece in side) for side in sides)
    lines = msgspec.json.decode(make_file(encoded_lines, [old], [new]), type=list[ClauseDiff])
    payload = {"label": partial(label, language), "fate_told": partial(fate_told, language)}
    details = {
        "subject": (resolution.original.title, resolution.title),
        "recipients": ("; ".join(resolution.original.recipients), "; ".join(resolution.recipients)),
    }
    count = sum(line.counts for line in lines) + sum(was != now for was, now in details.values())
    shown = {"runs": stretches(lines, ()), "count": count, "details": details, "marked": _marked}
    values = {"found": result, "one": resolution, "clock": localtime}
    return render(
        request, "resolutions/difference.html", 200, held=result.held, **values, **payload, **shown
    )


def _marked(was: str, now: str) -> tuple[list[tuple[str, bool]], list[tuple[str, bool]]]:
    if max(len(was), len(now)) < LONGEST_MARKED:
        return diff_words(was, now)
    return [(was, was != now)], [(now, was != now)]


def preview(request: PageRequest) -> Response:
    resolution, kind = _with_text(visit(request).one(request)), request.query.get("as", "pdf")
    if kind not in MAKERS:
        raise NotFound
    result = make_file(MAKERS[kind], build_preview(resolution, request.now))
    return download(
        request, result, f"{full_title(resolution.title)[:100]}.{kind}", inline=kind == "pdf"
    )


def _with_text(resolution: Resolution) -> Resolution:
    if not resolution.draft or not resolution.decided.passed:
        raise UserError("resolutions.not_now")
    return resolution
