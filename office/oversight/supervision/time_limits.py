"""Which time limits apply to a supervision, by who carries it out.

The council, its Standing Committee and its committees supervise through a team; groups and single
delegates do not.
"""

from collections.abc import Mapping
from datetime import date, timedelta

from hub.errors import UserError
from hub.meeting.rules.time_limits import BY_CODE, citation_of
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.rules import Due
from office.kit.tabular.cells import format_value
from office.oversight.supervision.rules import COUNCIL, STANDING_COMMITTEE, Kind
from office.oversight.supervision.tables import Supervision

TEAMS = {
    COUNCIL: "supervision_plan_council",
    STANDING_COMMITTEE: "supervision_plan",
    "committee": "supervision_plan",
}


def notice_due(deadlines: Deadlines, supervision: Supervision, *, predates_upgrade: bool) -> Due:
    """Return the last day for a supervision's notice.

    For a team it counts from the day on which the team was formed. For all others it counts back
    from the supervision's first day.

    A supervision that `predates_upgrade` keeps the earlier rule, unless its team was formed after
    the upgrade.
    """
    formed = supervision.formed_on
    if predates_upgrade and (formed is None or formed <= deadlines.upgraded_on):
        return deadlines.before_upgrade().before("supervision_notice", supervision.first_day)
    ahead = deadlines.before("supervision_notice", supervision.first_day)
    if formed is None or supervision.kind not in TEAMS:
        return ahead
    plan = deadlines.due(TEAMS[supervision.kind], formed)
    # Count back all the same if the council has entered a stricter limit of its own, or the team
    # was formed before the rule for teams applied.
    stricter_choice = ahead.rule.entered and ahead.day < plan.day
    return ahead if stricter_choice or formed < plan.rule.first_day else plan


def announced_on(supervision: Supervision, issued: Mapping[str, date], today: date) -> date:
    """Return the day from which the bodies' time to report runs.

    That is the day of the notice, or for the council's team that of the plan if it is earlier.
    """
    notice = issued.get(Kind.NOTICE, today)
    return min(notice, issued.get(Kind.PLAN, notice)) if supervision.kind == COUNCIL else notice


def too_little_time(
    deadlines: Deadlines, kind: str, answers_due: date | None, announced: date, language: str
) -> UserError | None:
    """Return an error if a team gives bodies less time than both law and council allow."""
    law = BY_CODE["supervision_answer"]
    usual = deadlines.due(law.code, announced)
    earliest = min(usual.day, announced + timedelta(days=law.days))
    applies = kind in TEAMS and announced >= usual.rule.first_day
    if not (applies and answers_due and answers_due < earliest):
        return None
    day, basis = format_value(earliest), citation_of(law, language)
    return UserError("supervision.too_little_time", day=day, days=law.days, basis=basis)


def replies_due(deadlines: Deadlines, issued: Mapping[str, date]) -> list[Due]:
    if (concluded := issued.get(Kind.CONCLUSION)) is None:
        return []
    codes = "supervision_reply", "supervision_reply_complex"
    dues = (deadlines.due(code, concluded) for code in codes)
    return [due for due in dues if due.rule.first_day <= concluded]
