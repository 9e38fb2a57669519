"""Renders a case. Its templates get only what `office.casework.feedback.public` makes public."""

from datetime import date, datetime

from sqlalchemy import Connection
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import UserError
from office.casework.feedback import identity, store, switches
from office.casework.feedback.additions import LONGEST_REMARK, MOST_ADDITIONS
from office.casework.feedback.links import find_key_holder, key_in
from office.casework.feedback.previews import new_pass
from office.casework.feedback.public import PublicCase, ViewerKind, for_merged_reporter, public_case
from office.casework.feedback.public_history import PublicEvent, public_history
from office.casework.feedback.rules import OPEN, RATINGS, State, Step, format_code
from office.casework.feedback.screening.deadlines import due_by
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase, Reporter
from office.council.deadlines.calculator import load_deadlines
from office.kit.formats import format_weekday
from office.kit.zalo.consent import summarize
from office.public.citizen_inbox import receipts
from office.public.citizen_inbox.status import status_of_moved_case
from office.public.submissions.tracks import Status
from portal.following.rules import code_of
from portal.kit.rendering import render, status_of
from portal.kit.requests import PortalRequest


def get_case(connection: Connection, raw_value: str) -> FeedbackCase:
    code = code_of(raw_value)
    if case := store.find_by_code(connection, code):
        return case
    raise UserError("following.unknown", code=format_code(code))


def may_judge(case: FeedbackCase) -> bool:
    """Return whether the reporter can still confirm or object to the case's answer."""
    return case.state in (State.ANSWERED, State.DECLINED) and not case.verdict


def draw(
    request: PortalRequest, name: str, error: UserError | None = None, **values: object
) -> Response:
    def day(value: date) -> str:
        return f"{value.day}/{value.month}" + (
            "" if value.year == request.today.year else f"/{value.year}"
        )

    values |= {
        "day": day,
        "weekday": lambda entry: format_weekday(request.language, entry, request.today.year),
        "moment": lambda at: f"{day(localtime(at).date())}, {localtime(at):%H:%M}",
        "in_pairs": format_code,
    }
    missing = error is not None and error.reason == "following.unknown"
    status = 404 if missing else status_of(error) if error else 200
    return render(request, f"following/{name}.html", status, refusal=error, **values)


def case_page(
    request: PortalRequest,
    stored: FeedbackCase,
    viewer: ViewerKind,
    error: UserError | None = None,
    reporter: Reporter | None = None,
    **more: object,
) -> Response:
    reader = receipts.reader_of_report(request.db, request.settings, reporter)
    case = receipts.checked_case(reader, public_case(request.db, stored, request.today, viewer))
    story = receipts.checked_events(reader, public_history(request.db, stored, viewer))
    moved = _moved(request, stored, viewer)
    remark = stored.remark if viewer == ViewerKind.REPORTER else ""
    main = _main_case(request, stored, viewer)
    values = {
        "case": case,
        "story": story,
        "reply_by": _reply_by(request.db, case, story),
        "screening": _screening(request.db, case, request.now),
        "main": main and (receipts.checked_case(reader, main) if reporter else main),
        "moved": moved and receipts.checked_status(reader, moved),
        "remark": reader.checked(remark, cleared=True),
        "joinable": case.public and case.state in OPEN and switches.takes_reports(request.db),
    }
    photo_pass = ""
    # The photos of a public case are fetched once, not again for its reporter.
    shows_private_case = viewer == ViewerKind.REPORTER and not case.public
    if viewer == ViewerKind.PREVIEW or shows_private_case:
        photo_pass = "/" + new_pass(
            identity.key_of(request.settings), stored.id, viewer, request.now
        )
    values |= {"eyes": viewer, "seen": photo_pass, "own": None, "ratings": RATINGS} | more
    return draw(request, "case", error, **values)


def _main_case(request: PortalRequest, case: FeedbackCase, viewer: ViewerKind) -> PublicCase | None:
    """Return the case in which a merged one is handled, as this viewer may see it."""
    if not case.same_as:
        return None
    main = main_case(request.db, case)
    if viewer == ViewerKind.REPORTER:
        return for_merged_reporter(request.db, main, request.today)
    return public_case(request.db, main, request.today)


def _moved(request: PortalRequest, case: FeedbackCase, viewer: ViewerKind) -> Status | None:
    """Return the status of a rejected case that was moved to another kind of handling."""
    if case.state != State.REJECTED:
        return None
    is_reporter = viewer == ViewerKind.REPORTER
    return status_of_moved_case(
        request.db, case.id, request.language, request.now, for_reporter=is_reporter
    )


def _screening(connection: Connection, case: PublicCase, now: int) -> datetime | None:
    """Return by when a new case will be screened, unless that time has passed."""
    due = due_by(connection, case.received_at) if case.state == State.RECEIVED else None
    return due if due and due >= localtime(now) else None


def _reply_by(connection: Connection, case: PublicCase, story: list[PublicEvent]) -> date | None:
    """Return the last day for the reporter's reply, while the case waits for one."""
    asked = [
        public_event.on
        for public_event in story
        if public_event.step == Step.ASKED and case.state == State.ASKING
    ]
    return load_deadlines(connection).due("case_question", asked[-1]).day if asked else None


def reporter_page(
    request: PortalRequest,
    reporter: Reporter,
    key: str,
    error: UserError | None = None,
    done: str = "",
) -> Response:
    """Render a case for the holder of a key. `done` names the action that has just succeeded.

    Whoever has only joined a case sees what is public.
    """
    case = store.get_case(request.db, reporter.feedback)
    zalo = summarize(request.db, request.settings, identity.zalo_recipient(reporter.id))
    own = {"key": key, "decides": reporter.decides, "told": done, "zalo": zalo}
    if not reporter.decides:
        return case_page(request, case, ViewerKind.PUBLIC, error, own=own)
    own |= {"reason": case.reason, "verdict": case.verdict, "rating": case.rating}
    own |= {"may_judge": may_judge(case), "may_add": case.state in OPEN}
    own |= {"most_additions": MOST_ADDITIONS, "longest_remark": LONGEST_REMARK}
    return case_page(request, case, ViewerKind.REPORTER, error, reporter, own=own)


def open_case(request: PortalRequest, raw_value: str) -> Response:
    """Open the case of a typed code, or its reporter's page if a whole link was typed."""
    case = get_case(request.db, raw_value)
    reporter = find_key_holder(request.db, identity.key_of(request.settings), case.id, raw_value)
    if reporter:
        return reporter_page(request, reporter, key_in(raw_value))
    return request.redirect(f"/feedback/{case.code}")
