"""The minutes beside the journal, and the changing of one paragraph."""

from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote

from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.responses import PlainTextResponse, Response

from hub.errors import NotFound, UserError
from hub.web.rendering import with_cookies
from hub.web.requests import PageRequest
from office.decisions.record.account import Part
from office.decisions.record.item_states import ItemState, item_state
from office.decisions.record.minutes import margin_notes, next_session, operations
from office.decisions.record.minutes.access import (
    OPEN,
    MinutesContext,
    get_context,
    load_minutes,
    part_asked,
)
from office.decisions.record.minutes.adoption import warnings_of
from office.decisions.record.minutes.operations import ParagraphEdit
from office.decisions.record.minutes.queries import Minutes, load_history
from office.decisions.record.minutes.rules import Entry, is_over
from office.decisions.record.minutes.submission import SUBMIT, approval_context, queue
from office.decisions.record.minutes.tables import edits
from office.decisions.record.recordings.storage import unrecorded_in
from office.decisions.record.resolutions.submission import SUBMIT as SUBMIT_RESOLUTIONS
from office.decisions.record.transcripts.queries import clip_of
from office.kit.changes import change
from office.kit.download import download
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs.display import JobSummary, recent_jobs
from office.kit.rendering import render
from office.kit.roles import CLOSED_RECORD_READERS
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.signing.issuing import load_issuing
from office.sessions.session.access import command_id, get_session
from office.text.official.document import Paragraph


class Clip(NamedTuple):
    file: Path
    seconds: int
    unrecorded: int  # seconds


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    # First, so that it is never ahead of the paragraphs.
    progress = _progress(request, get_session(request).number)
    context = get_context(request)
    # Before the papers, which the jobs add.
    jobs = [] if context.closed else _jobs(request, context.held.number)
    minutes, key = (
        load_minutes(request, context),
        request.form.get("line") or request.query.get("line", ""),
    )
    changed = [entry for entry in minutes.entries if entry.hand]
    entries = (entry for entry in minutes.entries if entry.paragraph.key == key)
    chosen = next(entries, minutes.entries[0])
    values = {
        "held": context.held,
        "visit": context,
        "minutes": minutes,
        "changed": changed,
    }
    values |= _side(request, context, chosen) | {"refusal": refusal, "typed": request.form}
    if "side" in request.query:
        return render(request, "minutes/side.html", 200, **values)
    export = context.account.export
    values |= _page_values(request, context, minutes) | {
        "left": sum(item_state(export, item) is ItemState.UNFINISHED for item in export.agenda),
        "progress": progress,
        "asked": bool(key),
        "jobs": jobs,
    }
    return render(request, "minutes/front.html", **values)


def _side(request: PageRequest, context: MinutesContext, chosen: Entry) -> dict[str, object]:
    return {
        "chosen": chosen,
        "journal": margin_notes.journal_of(
            context.account, chosen.paragraph, request.user.language
        ),
        "clip": _clip(request, context, chosen.paragraph.speech),
    }


def _page_values(
    request: PageRequest, context: MinutesContext, minutes: Minutes
) -> dict[str, object]:
    warnings = warnings_of(request.db, minutes)
    standing = [] if context.closed else minutes.course.standing
    return {
        **warnings,
        "tagged_runs": margin_notes.tagged_runs,
        "over": is_over(context.account),
        "approval": approval_context(request, context, minutes),
        "issuing": load_issuing(request, standing[-1].id) if standing else None,
        "following": next_session.find_next_session(request, minutes.course),
        "behind_doors": context.account.has_closed_part
        and bool(context.held.roles & CLOSED_RECORD_READERS),
    }


def _jobs(request: PageRequest, session: int) -> list[JobSummary]:
    if "job" not in request.query:
        return []
    minutes_jobs = recent_jobs(request.db, request, [SUBMIT], session=session)[:1]
    resolution_jobs = recent_jobs(request.db, request, [SUBMIT_RESOLUTIONS], session=session)[:1]
    if not minutes_jobs or str(minutes_jobs[0].id) != request.query["job"]:
        return []
    return [job for job in (*minutes_jobs, *resolution_jobs) if job.state != "done"]


def submit(request: PageRequest) -> Response:
    context = get_context(request)
    try:
        return request.redirect(f"{context.path}?job={queue(request, context)}")
    except UserError as error:
        return index(request, error)


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return the minutes' page if it shows this paper: the minutes, or their last correction."""
    if paper.session is None or paper.link != OPEN.format(session=paper.session):
        return None
    standing = load_history(request.db, paper.session).standing
    return paper.link if standing and standing[-1].id == paper.id else None


def save(request: PageRequest) -> Response:
    context, key = get_context(request), request.form.get("line", "")
    try:
        if not context.may_write:
            raise UserError("doors.not_allowed")
        with change(request.site.office, request.acting_user, request.now) as tx:
            minutes = context.minutes(tx.connection)
            if request.form.get("layer") != minutes.layer:
                raise UserError("minutes.issued_meanwhile")
            if request.form.get("act") == "restore":
                operations.take_back(tx, minutes, key, request.form.get("seen", ""))
            else:
                edit = _read_edit(request, minutes, key)
                operations.save_edits(tx, minutes, [edit], request.form.get("reason", ""))
                key = edit.key
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{context.path}?line={quote(key, safe='')}")


def _read_edit(request: PageRequest, minutes: Minutes, key: str) -> ParagraphEdit:
    action, raw_value = request.form.get("act"), request.form.get("text", "")
    if action != "delete" and not raw_value.strip():
        raise UserError("minutes.text_needed")
    if action == "insert":
        return ParagraphEdit(
            f"hand:{fingerprint_of((command_id(request), raw_value))}",
            Paragraph(raw_value),
            after=key,
        )
    was = next(
        (entry.paragraph.block for entry in minutes.entries if entry.paragraph.key == key), None
    )
    if was and was.inset:  # a table or picture is changed in Word
        raw_value = was.text
    wanted = replace(was or Paragraph(""), text="" if action == "delete" else raw_value)
    return ParagraphEdit(key, wanted, request.form.get("seen", ""))


def progress(request: PageRequest) -> Response:
    """Answer with a fingerprint that changes whenever the page would. It reads no journal."""
    return with_cookies(
        request.site,
        request.user,
        PlainTextResponse(_progress(request, get_session(request).number)),
    )


def _progress(request: PageRequest, session: int) -> str:
    course = load_history(request.db, session)
    layer = Part.WHOLE if part_asked(request) is Part.WHOLE else course.layer
    query = select(func.max(edits.c.at), func.count()).select_from(edits)
    edit_state = request.db.execute(query.filter_by(session=session, layer=layer, holds=True)).one()
    papers = [(paper.id, paper.state) for paper in course.papers]
    return fingerprint_of((request.site.sessions.head(session), tuple(edit_state), papers))


def clip(request: PageRequest) -> Response:
    if sound := _clip(request, get_context(request), request.path["speech"]):
        return download(request, sound.file, sound.file.name, inline=True, media_type="audio/mpeg")
    raise NotFound


def _clip(request: PageRequest, context: MinutesContext, speech: str) -> Clip | None:
    """Return a speech's audio, if it is on this machine and the open minutes name the speech."""
    record = next((entry for entry in context.account.export.speeches if entry.id == speech), None)
    if record is None or context.closed:
        return None
    sitting = context.account.by_number[int(speech)].sitting
    file = clip_of(request.site.auth.settings, context.held.number, sitting, speech)
    seconds = round((record.spoken_ms or 0) / 1000)
    return Clip(file, seconds, unrecorded_in(file)) if file else None
