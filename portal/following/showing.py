"""Draws a case. Its templates get no row, only what `office.feedback.public` lets out."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.feedback import identity, records, switches
from office.feedback.previews import new_pass
from office.feedback.public import Eyes, main_case, public_case
from office.feedback.public_story import story_of
from office.feedback.rules import OPEN, RATINGS, State, Step, in_pairs
from office.feedback.screening.timing import due_by
from office.kit.written import weekday
from portal.following.rules import code_of
from portal.kit.rendering import show, status_of

if TYPE_CHECKING:
    from datetime import date, datetime

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from office.feedback.public import PublicCase
    from office.feedback.public_story import Told
    from office.feedback.rules import Case
    from portal.kit.visit import Visit


def found(connection: Connection, typed: str) -> RowMapping:
    code = code_of(typed)
    if row := records.by_code(connection, code):
        return row
    raise Refused("following.unknown", code=in_pairs(code))


def may_judge(row: RowMapping) -> bool:
    return row["state"] in (State.ANSWERED, State.DECLINED) and not row["verdict"]


def draw(visit: Visit, name: str, refusal: Refused | None = None, **values: object) -> Response:
    def day(it: date) -> str:
        return f"{it.day}/{it.month}" + ("" if it.year == visit.today.year else f"/{it.year}")

    values |= {
        "day": day,
        "weekday": lambda it: weekday(visit.language, it, visit.today.year),
        "moment": lambda at: f"{day(hall_time(at).date())}, {hall_time(at):%H:%M}",
        "in_pairs": in_pairs,
    }
    missing = refusal is not None and refusal.reason == "following.unknown"
    status = 404 if missing else status_of(refusal) if refusal else 200
    return show(visit, f"following/{name}.html", status, refusal=refusal, **values)


def case_page(
    visit: Visit, row: Case, eyes: Eyes, refusal: Refused | None = None, **more: object
) -> Response:
    with visit.office.connect() as connection:
        case = public_case(connection, row, visit.today, eyes)
        story = story_of(connection, row, eyes)
        main = row["same_as"] and main_case(connection, records.read(connection, row["same_as"]))
        values = {
            "case": case,
            "story": story,
            "reply_by": _reply_by(connection, case, story),
            "screening": _screening(connection, case, visit.now),
            "main": main and public_case(connection, main, visit.today),
            "joinable": case.public and case.state in OPEN and switches.takes_reports(connection),
        }
    seen = ""
    # The photos of a public case are fetched once, not again for its reporter.
    if eyes == Eyes.PREVIEW or (eyes == Eyes.REPORTER and not case.public):
        seen = "/" + new_pass(identity.key_of(visit.settings), row["id"], eyes, visit.now)
    values |= {"eyes": eyes, "seen": seen, "own": None, "ratings": RATINGS} | more
    return draw(visit, "case", refusal, **values)


def _screening(connection: Connection, case: PublicCase, now: int) -> datetime | None:
    """A time that has passed is no promise."""
    due = due_by(connection, case.received_at) if case.state == State.RECEIVED else None
    return due if due and due >= hall_time(now) else None


def _reply_by(connection: Connection, case: PublicCase, story: list[Told]) -> date | None:
    asked = [it.on for it in story if it.step == Step.ASKED and case.state == State.ASKING]
    return Deadlines(connection).due("case_question", asked[-1]).day if asked else None


def own_page(
    visit: Visit, reporter: RowMapping, key: str, refusal: Refused | None = None, told: str = ""
) -> Response:
    """Whoever has only joined a case sees what is public."""
    with visit.office.connect() as connection:
        row = records.read(connection, reporter["feedback"])
    own = {"key": key, "decides": reporter["decides"], "told": told}
    if not reporter["decides"]:
        return case_page(visit, row, Eyes.PUBLIC, refusal, own=own)
    own |= {it: row[it] for it in ("reason", "remark", "verdict", "rating")}
    own["may_judge"] = may_judge(row)
    return case_page(visit, row, Eyes.REPORTER, refusal, own=own)
