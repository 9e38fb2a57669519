"""The pages of resolutions: the list, one beside its amendments, its changes and its files."""

from functools import partial

import msgspec
from starlette.responses import Response

from db.engine import write
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.access import visit
from office.decisions.record.resolutions.adopted import build_preview
from office.decisions.record.resolutions.annexes import available_annexes
from office.decisions.record.resolutions.checks import NOTICE
from office.decisions.record.resolutions.effect import KINDS, Effects
from office.decisions.record.resolutions.register import NUMBERED
from office.decisions.record.resolutions.resolution import VotedResolution
from office.decisions.record.resolutions.store import (
    list_path,
    list_resolutions,
    path_of,
    subject_of,
)
from office.decisions.record.resolutions.submission import SUBMIT, full_title
from office.decisions.record.resolutions.tables import resolutions
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.jobs.display import recent_jobs
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.roles import CLOSED_RECORD_READERS
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.signers import CAPACITIES, presiders
from office.papers.signing.issuing import load_issuing
from office.sessions.documents.access import findable, reader_of, select_versions
from office.sessions.documents.compare.rules import ClauseDiff, diff_words
from office.sessions.documents.compare.summary import encoded_diffs
from office.sessions.documents.compare.table import describe_fate, label, stretches
from office.sessions.documents.dossiers.paths import item_path, read_path
from office.sessions.documents.tables import versions
from office.sessions.documents.word_files import is_docx
from office.text.official.files import MAKERS

LONGEST_MARKED = 3000  # letters; a longer paragraph is marked as a whole, which takes no time


def show_list(request: PageRequest) -> Response:
    context = visit(request)
    jobs = recent_jobs(request.db, request, [SUBMIT], session=context.held.number)
    values = {"found": context, "jobs": jobs, "here_path": list_path(context.held.number)}
    return render(request, "resolutions/list.html", 200, held=context.held, **values)


def submit_ready(request: PageRequest) -> Response:
    context = visit(request)
    with write(request.site.office) as connection:
        context.queue_ready(connection, request, request.form_lists.get("item", ()))
    if "stay" in request.form:
        return request.redirect(path_of(context.held.number, request.form["item"]))
    return request.redirect(list_path(context.held.number))


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return the page of a paper's resolution, or None if the user cannot open it.

    Not everybody who issues a closed sitting's resolution may, and a fallen one has no page.
    """
    rows = list_resolutions(request.db, resolutions.c.paper == paper.id)
    may_read_closed = request.user.roles_in(paper.session) & CLOSED_RECORD_READERS
    readable = (row for row in rows if may_read_closed or not row.closed)
    current = (row for row in readable if row.submitted_on == row.basis)
    # Not the paper's link, which does not name a closed item.
    return next((path_of(row.session, row.item) for row in current), None)


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = visit(request)
    if any(row.item == request.path["item"] for row in context.fallen):
        return request.redirect(list_path(context.held.number))
    resolution = context.requested(request)
    row = resolution.row
    values = {
        "issuing": load_issuing(request, row.paper)
        if row and row.paper and resolution.locked
        else None,
        "found": context,
        "one": resolution,
        **_side_values(request, resolution),
        "certifiers": presiders(resolution.account.export, resolution.account.chair),
        "earliest": resolution.decided.day + NOTICE,
        "capacities": CAPACITIES,
        "dossier": item_path(context.held.number, resolution.item),
        "kinds": KINDS,
        "sections": load_sections(
            request, Slot.RESOLUTION, subject_of(context.held.number, resolution.item)
        ),
        "words": _changed_words(resolution),
        "typed": request.form,
        "asked": request.form or request.query,
        "clock": localtime,
    }
    return render(request, "resolutions/front.html", held=context.held, refusal=refusal, **values)


def _side_values(request: PageRequest, resolution: VotedResolution) -> dict[str, object]:
    if resolution.row is None:
        return {"version": None, "from_pages": False, "unlisted": []}
    version = sources.version_of(request.db, resolution.row.version)
    readable, key = findable(reader_of(request)), str(resolution.row.id)
    query = select_versions(readable & (versions.c.id == resolution.row.version))
    return {
        "version": version,
        "opens_version": request.db.execute(query).first() is not None,
        "from_pages": version and not (version.source and is_docx(request.db, version.source)),
        "read_path": read_path,
        "unlisted": resolution.unlisted(request.db, request.today),
        "relations": Effects(request.db, [key]).made_by(key, proposed=True),
        "annexes": available_annexes(request.db, resolution.row, resolution.decided, readable),
    }


def _changed_words(resolution: VotedResolution) -> dict[str, list[tuple[str, bool]]]:
    """Return the paragraphs that differ from the draft, cut into old words and new."""
    was, changed = {fragment.key: fragment.text for fragment in resolution.draft}, {}
    changed_keys = {
        fragment.key
        for fragment in resolution.revised.fragments
        if was.get(fragment.key) != fragment.text
    }
    for fragment in (fragment for fragment in resolution.fragments if fragment.key in changed_keys):
        fine = fragment.key in was and len(fragment.text) < LONGEST_MARKED
        cut = diff_words(was[fragment.key], fragment.text)[1] if fine else None
        changed[fragment.key] = cut or [(fragment.text, True)]
    return changed


def difference(request: PageRequest) -> Response:
    context, language = visit(request), request.user.language
    resolution = _require_text(context.requested(request))
    sides = resolution.voted.fragments or resolution.draft, resolution.revised.fragments
    old, new = ("\n".join(fragment.text for fragment in side) for side in sides)
    lines = msgspec.json.decode(make_file(encoded_diffs, [old], [new]), type=list[ClauseDiff])
    payload = {"label": partial(label, language), "fate_told": partial(describe_fate, language)}
    details = {
        "subject": (resolution.original.title, resolution.title),
        "recipients": ("; ".join(resolution.original.recipients), "; ".join(resolution.recipients)),
    }
    count = sum(line.counts for line in lines) + sum(was != now for was, now in details.values())
    shown = {"runs": stretches(lines, ()), "count": count, "details": details, "marked": _marked}
    values = {"found": context, "one": resolution, "clock": localtime}
    return render(
        request, "resolutions/difference.html", 200, held=context.held, **values, **payload, **shown
    )


def _marked(was: str, now: str) -> tuple[list[tuple[str, bool]], list[tuple[str, bool]]]:
    """Split two texts into stretches, each with whether it differs."""
    if max(len(was), len(now)) < LONGEST_MARKED:
        return diff_words(was, now)
    return [(was, was != now)], [(now, was != now)]


def preview(request: PageRequest) -> Response:
    resolution, kind = (
        _require_text(visit(request).requested(request)),
        request.query.get("as", "pdf"),
    )
    if kind not in MAKERS:
        raise NotFound
    content = make_file(MAKERS[kind], build_preview(resolution, request.now))
    return download(
        request, content, f"{full_title(resolution.title)[:100]}.{kind}", inline=kind == "pdf"
    )


def send_signed(request: PageRequest) -> Response:
    """Send the signed PDF of an issued resolution, unless it was adopted in a closed sitting."""
    wanted = (resolutions.c.id == parse_id(request.path["id"])) & NUMBERED
    row = next(iter(list_resolutions(request.db, wanted)), None)
    if row is None or not row.pdf or row.state != State.ISSUED:
        raise NotFound
    return send_file(request, row.pdf, f"{row.notation.replace('/', '-')}.pdf", inline=True)


def _require_text(resolution: VotedResolution) -> VotedResolution:
    """Return a resolution, or refuse unless it was adopted and has a text."""
    if not resolution.draft or not resolution.decided.stands:
        raise UserError("resolutions.not_now")
    return resolution
