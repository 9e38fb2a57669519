"""What the forms of limits and of days share: saving once, and taking back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.deadlines.tables import days, rules
from office.kit.acts import act_key, act_once, undo_within
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form

LIMITS_PATH = "/office/deadlines"
CALENDAR_PATH = "/office/deadlines/calendar"


def edit(
    ask: Ask,
    kind: type[Form],
    begun: Mapping[str, object],
    save: Callable[[Change, Form], str],
    what: str,
) -> Response:
    """Show a form, or save it; `save` returns the address to go to, open for one more value."""
    form = kind(ask.here.language, ask.form) if ask.form else kind(ask.here.language, None, begun)
    if ask.form and form.accepted():
        return ask.go(f"{act_once(ask, lambda c: save(c, form))}done={act_key(ask)}")
    status = 400 if form.errors and "check" not in ask.form else 200
    origin = LIMITS_PATH if what == "rule" else CALENDAR_PATH
    return show(ask, "deadlines/form.html", status, form=form, what=what, origin=origin)


def undo(ask: Ask) -> Response:
    """`query` is the year of the calendar, or empty on the page of the limits."""
    undo_within(ask, rules, days)
    year = id_in(ask.form.get("query", ""))
    back = f"{CALENDAR_PATH}?year={year}&" if year else f"{LIMITS_PATH}?"
    return ask.go(f"{back}done={act_key(ask)}")
