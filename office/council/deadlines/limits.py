"""The page of the limits and days off. A rule is never changed: a later one follows it."""

from datetime import date
from typing import NamedTuple

from starlette.responses import Response

from hub.clock import localtime
from hub.meeting.rules.time_limits import BY_CODE
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import Deadlines, describe_deadline, load_deadlines
from office.council.deadlines.edit_views import LIMITS_PATH, edit
from office.council.deadlines.forms import RuleForm, limits_in_use
from office.council.deadlines.rules import Rule, rule_on
from office.council.deadlines.tables import rules
from office.council.deadlines.year import calendar_context
from office.kit.acts import get_action_summary
from office.kit.changes import Change
from office.kit.forms import Form
from office.kit.rendering import render


class RuleRow(NamedTuple):
    """A rule with its standing: `now`, `later`, `earlier`, or `replaced` by the council's."""

    rule: Rule
    standing: str


def index(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    deadlines, done = load_deadlines(request.db), get_action_summary(request.db, request, rules)
    calendar = calendar_context(request, deadlines)
    rule_rows = {code: _rule_rows(deadlines, code, today) for code in limits_in_use()}
    ends = {
        code: describe_deadline(request.user.language, deadlines.due(code, today))
        for code in limits_in_use()
    }
    return render(
        request,
        "deadlines/limits.html",
        rule_rows=rule_rows,
        ends=ends,
        limits=BY_CODE,
        done=done,
        **calendar,
    )


def _rule_rows(deadlines: Deadlines, code: str, today: date) -> list[RuleRow]:
    versions = [entry for entry in deadlines.rules if entry.code == code]
    in_force = deadlines.due(code, today).rule
    rule_rows = []
    for rule in versions:
        standing = "now" if rule is in_force else "later" if rule.first_day > today else "earlier"
        if rule is not rule_on(versions, code, rule.first_day):
            standing = "replaced"
        rule_rows.append(RuleRow(rule, standing))
    rule_rows.sort(key=lambda rule_row: (rule_row.rule is in_force, rule_row.rule.first_day))
    return rule_rows[::-1]


def add(request: PageRequest) -> Response:
    """Show the form for a new rule, prefilled from the limit that `?code=` names, or save it."""
    code, today = request.query.get("code", ""), localtime(request.now).date()
    defaults: dict[str, object] = {"first_day": today}
    if code in limits_in_use():
        rule = load_deadlines(request.db).due(code, today).rule
        unit = "working" if rule.working else "calendar"
        defaults |= {"code": code, "days": rule.days, "unit": unit}
    return edit(request, RuleForm, defaults, _add, "rule")


def _add(tx: Change, form: Form) -> str:
    values = dict(form.data)
    tx.insert(rules, working=values.pop("unit") == "working", **values)
    return f"{LIMITS_PATH}?"
