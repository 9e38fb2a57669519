"""Draws a case. Its templates get no row, only what `office.feedback.public` lets out."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import localtime
from hub.errors import UserError
from office.citizen_inbox import receipts
from office.citizen_inbox.status import status_of_moved_case
from office.deadlines.calculator import Deadlines
from office.feedback import identity, store, switches
from office.feedback.additions import LONGEST_REMARK, MOST_ADDITIONS
from office.feedback.links import holder, key_in
from office.feedback.previews import new_pass
from office.feedback.public import ViewerKind, main_case, public_case
from office.feedback.public_history import public_history
from office.feedback.rules import OPEN, RATINGS, State, Step, format_code
from office.feedback.screening.deadlines import due_by
from office.kit.formats import format_weekday
from office.kit.zalo.consent import summarize
from portal.following.rules import code_of
from portal.kit.rendering import render, status_of

if TYPE_CHECKING:
    from datetime import date, datetime

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from office.feedback.public import PublicCase
    from office.feedback.public_history import PublicEvent
    from office.feedback.rules import Case
    from office.submissions.tracks import Status
    from portal.kit.requests import PortalRequest


def get_case(connection: Connection, raw_value: str) -> RowMapping:
    code = code_of(raw_value)
    if row := store.by_code(connection, code):
        return row
    raise UserError("following.unknown", code=format_code(code))


def may_judge(row: RowMapping) -> bool:
    return row["state"] in (State.ANSWERED, State.DECLINED) and not row["verdict"]


def draw(
    request: PortalRequest, name: str, error: UserError | None = None, **values: object
) -> Response:
    def day(it: date) -> str:
        return f"{it.day}/{it.month}" + ("" if it.year == request.today.year else f"/{it.year}")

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
    row: Case,
    viewer: ViewerKind,
    error: UserError | None = None,
    reporter: RowMapping | None = None,
    **more: object,
) -> Response:
    with request.office.connect() as connection:
        reader = receipts.reader_of_report(connection, request.settings, reporter)
        case = receipts.checked_case(reader, public_case(connection, row, request.today, viewer))
        story = receipts.checked_events(reader, public_history(connection, row, viewer))
        moved = _moved(connection, request, row, viewer)
        remark = row["remark"] if viewer == ViewerKind.REPORTER else ""
        main = row["same_as"] and main_case(connection, store.read(connection, row["same_as"]))
        values = {
            "case": case,
            "story": story,
            "reply_by": _reply_by(connection, case, story),
            "screening": _screening(connection, case, request.now),
            "main": main and public_case(connection, main, request.today),
            "moved": moved and receipts.checked_status(reader, moved),
            "remark": reader.checked(remark, cleared=True),
            "joinable": case.public and case.state in OPEN and switches.takes_reports(connection),
        }
    seen = ""
    # The photos of a public case are fetched once, not again for its reporter.
    if viewer == ViewerKind.PREVIEW or (viewer == ViewerKind.REPORTER and not case.public):
        seen = "/" + new_pass(identity.key_of(request.settings), row["id"], viewer, request.now)
    values |= {"eyes": viewer, "seen": seen, "own": None, "ratings": RATINGS} | more
    return draw(request, "case", error, **values)


def _moved(
    connection: Connection, request: PortalRequest, row: Case, viewer: ViewerKind
) -> Status | None:
    if row["state"] != State.REJECTED:
        return None
    own = viewer == ViewerKind.REPORTER
    return status_of_moved_case(
        connection, row["id"], request.language, request.now, for_reporter=own
    )


def _screening(connection: Connection, case: PublicCase, now: int) -> datetime | None:
    """A time that has passed is no promise."""
    due = due_by(connection, case.received_at) if case.state == State.RECEIVED else None
    return due if due and due >= localtime(now) else None


def _reply_by(connection: Connection, case: PublicCase, story: list[PublicEvent]) -> date | None:
    asked = [
        public_event.on
        for public_event in story
        if public_event.step == Step.ASKED and case.state == State.ASKING
    ]
    return Deadlines(connection).due("case_question", asked[-1]).day if asked else None


def reporter_page(
    request: PortalRequest,
    reporter: RowMapping,
    key: str,
    error: UserError | None = None,
    told: str = "",
) -> Response:
    """Whoever has only joined a case sees what is public."""
    with request.office.connect() as connection:
        row = store.read(connection, reporter["feedback"])
        zalo = summarize(connection, request.settings, identity.zalo_recipient(reporter["id"]))
    own = {"key": key, "decides": reporter["decides"], "told": told, "zalo": zalo}
    if not reporter["decides"]:
        return case_page(request, row, ViewerKind.PUBLIC, error, own=own)
    own |= {value: row[value] for value in ("reason", "verdict", "rating")}
    own |= {"may_judge": may_judge(row), "may_add": row["state"] in OPEN}
    own |= {"most_additions": MOST_ADDITIONS, "longest_remark": LONGEST_REMARK}
    return case_page(request, row, ViewerKind.REPORTER, error, reporter, own=own)


def open_case(request: PortalRequest, raw_value: str) -> Response:
    """Open the case of a typed code, or its reporter's page if a whole link was typed."""
    with request.office.connect() as connection:
        row = get_case(connection, raw_value)
        reporter = holder(connection, identity.key_of(request.settings), row["id"], raw_value)
    if reporter:
        return reporter_page(request, reporter, key_in(raw_value))
    return request.redirect(f"/feedback/{row['code']}")
