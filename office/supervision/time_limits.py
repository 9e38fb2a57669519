"""Which time limits apply to a supervision, by who carries it out."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from hub.errors import UserError
from hub.meeting.rules.time_limits import BY_CODE, citation_of
from office.kit.tables.cells import format_value
from office.supervision.rules import COUNCIL, STANDING_COMMITTEE, Kind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from office.deadlines.calculator import Deadlines
    from office.deadlines.rules import Due

TEAMS = {
    COUNCIL: "supervision_plan_council",
    STANDING_COMMITTEE: "supervision_plan",
    "committee": "supervision_plan",
}


def notice_due(deadlines: Deadlines, row: Mapping[Any, Any], *, predates_upgrade: bool) -> Due:
    """A team counts from the day it was formed. All others count back from the start."""
    formed = row["formed_on"]
    if predates_upgrade and (formed is None or formed <= deadlines.upgraded_on):
        return deadlines.before_upgrade().before("supervision_notice", row["first_day"])
    ahead = deadlines.before("supervision_notice", row["first_day"])
    if formed is None or row["kind"] not in TEAMS:
        return ahead
    plan = deadlines.due(TEAMS[row["kind"]], formed)
    stricter_choice = ahead.rule.entered and ahead.day < plan.day
    return ahead if stricter_choice or formed < plan.rule.first_day else plan


def announced_on(row: Mapping[Any, Any], issued: Mapping[str, date], today: date) -> date:
    """The bodies' time runs from the plan's issue for the council's team, else from the notice."""
    notice = issued.get(Kind.NOTICE, today)
    return min(notice, issued.get(Kind.PLAN, notice)) if row["kind"] == COUNCIL else notice


def too_little_time(
    deadlines: Deadlines, row: Mapping[Any, Any], announced: date, language: str
) -> UserError | None:
    """Say if a team gives bodies less time to report than both the law and the council allow."""
    law = BY_CODE["supervision_answer"]
    usual = deadlines.due(law.code, announced)
    earliest = min(usual.day, announced + timedelta(days=law.days))
    applies = row["kind"] in TEAMS and announced >= usual.rule.first_day
    if not (applies and row["answers_due"] and row["answers_due"] < earliest):
        return None
    day, basis = format_value(earliest), citation_of(law, language)
    return UserError("supervision.too_little_time", day=day, days=law.days, basis=basis)


def replies_due(deadlines: Deadlines, issued: Mapping[str, date]) -> list[Due]:
    """Bodies must answer the recommendations, however long they have to carry them out."""
    if (concluded := issued.get(Kind.CONCLUSION)) is None:
        return []
    codes = "supervision_reply", "supervision_reply_complex"
    dues = (deadlines.due(code, concluded) for code in codes)
    return [due for due in dues if due.rule.first_day <= concluded]
