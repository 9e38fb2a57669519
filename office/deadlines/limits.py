"""The page of the limits. A rule is never changed: a later one follows it."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.clock import hall_time
from office.deadlines.counting import Deadlines, told
from office.deadlines.editing import LIMITS_PATH, edit
from office.deadlines.forms import LIMITS, RuleForm
from office.deadlines.tables import rules
from office.deadlines.usual import USUAL, VERIFIED
from office.kit.acts import done_by
from office.kit.rendering import show

if TYPE_CHECKING:
    from datetime import date

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.deadlines.rules import Rule
    from office.kit.changes import Change
    from office.kit.forms import Form


class Line(NamedTuple):
    """`standing` is `now`, `later`, `earlier`, or `replaced` by another of the same day."""

    rule: Rule
    standing: str
    unverified: bool


def front(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        deadlines, done = Deadlines(connection), done_by(connection, ask, rules)
    lines = {code: _lines(deadlines, code, today) for code in LIMITS}
    ends = {code: told(ask.here.language, deadlines.due(code, today)) for code in LIMITS}
    return show(ask, "deadlines/limits.html", lines=lines, ends=ends, done=done)


def _lines(deadlines: Deadlines, code: str, today: date) -> list[Line]:
    """Return a limit's rules: the one in force, then the others from the latest."""
    own, now = [it for it in deadlines.rules if it.code == code], deadlines.due(code, today).rule
    lines = []
    for at, rule in enumerate(own):
        standing = "now" if rule is now else "later" if rule.first_day > today else "earlier"
        if any(it.first_day == rule.first_day for it in own[at + 1 :]):
            standing = "replaced"
        lines.append(Line(rule, standing, rule in USUAL and code not in VERIFIED))
    lines.sort(key=lambda it: (it.rule is now, it.rule.first_day))
    return lines[::-1]


def add(ask: Ask) -> Response:
    code, today = ask.query.get("code", ""), hall_time(ask.now).date()
    begun: dict[str, object] = {"first_day": today}
    if code in LIMITS:
        with ask.site.office.connect() as connection:
            rule = Deadlines(connection).due(code, today).rule
        unit = "working" if rule.working else "calendar"
        begun |= {"code": code, "days": rule.days, "unit": unit}
    return edit(ask, RuleForm, begun, _add, "rule")


def _add(c: Change, form: Form) -> str:
    values = dict(form.data)
    c.insert(rules, working=values.pop("unit") == "working", **values)
    return f"{LIMITS_PATH}?"
