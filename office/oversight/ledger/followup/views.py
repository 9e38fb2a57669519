"""The report's page and files, and where a session's preparation offers it.

The report tells a session what became of earlier promises, of owed written answers and of
supervisions' conclusions.
"""

from collections.abc import Iterator
from datetime import date

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.kinds import Stage
from hub.meeting.sitting.schedule import Timing, first_day
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.roles import ORGANIZERS_AND_CHAIR, RECORD_KEEPERS
from office.kit.slice import SESSION
from office.kit.today import Todo
from office.oversight.ledger.followup.operations import file_report, report_matter
from office.oversight.ledger.followup.paper import build_paper, say
from office.oversight.ledger.followup.queries import (
    FollowUpReport,
    held_before,
    last_filing,
    ledger_report,
    session_report,
)
from office.planning.agenda.operations import find_item
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.session.access import get_session, known_session
from office.text.official.files import MAKERS

PATH = f"{SESSION}/follow-up"
LEDGER_PATH = "/office/ledger/report"


def ledger_page(request: PageRequest) -> Response:
    """Show the report on everything, or on the session in `?session=`."""
    session = parse_id(request.query.get("session", ""))
    report = ledger_report(request.db, request.today, session)
    return _respond(request, report, None, held=None, path=f"{LEDGER_PATH}?session={session}")


def session_page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the report to a session, and whether its filed copy is up to date."""
    context = get_session(request)
    report = _load_report(request, context.number)
    filed = last_filing(request.db, context.number)
    item = find_item(request.db, report_matter(context.number), context.number, context.meeting)
    state = "new"
    if filed and item and item.id == filed.item:
        current = fingerprint_of(build_paper(request, report, unheard=False).blocks)
        state = "filed" if filed.fingerprint == current else "outdated"
    is_open = context.meeting.session.stage is not Stage.CLOSED
    return _respond(
        request,
        report,
        refusal,
        held=context,
        path=PATH.format(session=context.number),
        item=item and known_session(request, context).meeting.items[item.id],
        dossier=item_path(context.number, item.id) if item else "",
        state=state,
        may_file=is_open and not report.is_empty and context.roles & RECORD_KEEPERS,
    )


def put_on_agenda(request: PageRequest) -> Response:
    context = get_session(request)
    report = _load_report(request, context.number)
    if report.is_empty:
        return session_page(request, UserError("followup.empty"))
    try:
        refuse_closed_session(context.meeting)
        file_report(request, context, report)
    except UserError as error:
        return session_page(request, error)
    return request.redirect(PATH.format(session=context.number))


def _load_report(request: PageRequest, session: int) -> FollowUpReport:
    """Return the report to a session of the council. Refuse any other meeting."""
    schedule = request.site.sessions.schedule()
    if session not in schedule.plenary:
        raise UserError("followup.not_council")
    return session_report(request.db, request.today, schedule, session)


def _respond(
    request: PageRequest, report: FollowUpReport, refusal: UserError | None, **values: object
) -> Response:
    paper = build_paper(request, report, unheard=request.user.may(OFFICE | LEADERS))
    extension = request.query.get("as", "")
    if extension in MAKERS:
        return download(request, make_file(MAKERS[extension], paper), f"{say('title')}.{extension}")
    return render(
        request,
        "followup/report.html",
        paper=paper,
        report=report,
        refusal=refusal,
        **values,
    )


def offer(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return the report's link and counts for the preparation page of `subject` (`session:3`).

    Return None if the report is empty, the session is closed or not the council's, or the user
    neither organizes nor chairs it.
    """
    session = int(subject.removeprefix("session:"))
    schedule = request.site.sessions.schedule()
    if session not in schedule.plenary or schedule.timing[session] is Timing.CLOSED:
        return None
    if not request.user.roles_in(session) & ORGANIZERS_AND_CHAIR:
        return None
    try:
        report = _load_report(request, session)
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return None
    return (
        None if report.is_empty else {"path": PATH.format(session=session), "counts": report.counts}
    )


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do to file the report for the next session, if it has none yet."""
    schedule = request.site.sessions.schedule()
    planned = (
        number
        for number in schedule.order
        if number in schedule.plenary
        and schedule.timing[number] is Timing.UPCOMING
        and not schedule.outlines[number].begun
    )
    session = next(planned, None)
    if not (session and request.user.roles_in(session) & RECORD_KEEPERS):
        return
    if not held_before(schedule, session) or last_filing(request.db, session):
        return
    report = _load_report(request, session)
    if report.is_empty:
        return
    language = request.user.language
    outline = schedule.outlines[session]
    starts = first_day(outline)
    yield Todo(
        title=text(language, "followup.todo", session=outline.session.name),
        detail=text(language, "followup.counts", **report.counts),
        path=PATH.format(session=session),
        act=text(language, "followup.open"),
        due=date.fromisoformat(starts) if starts else None,
    )
