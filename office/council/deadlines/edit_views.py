"""Saves and undoes the forms of limits and of days off."""

from collections.abc import Callable, Mapping

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.council.deadlines.tables import days, rules
from office.kit.acts import run_idempotent, submission_key, undo_action
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms import Form
from office.kit.rendering import render

LIMITS_PATH = "/office/deadlines"
CALENDAR_PATH = "/office/deadlines/calendar"


def edit(
    request: PageRequest,
    kind: type[Form],
    defaults: Mapping[str, object],
    save: Callable[[Change, Form], str],
    what: str,
) -> Response:
    """Show a form, or save it. `save` returns the next URL, ending in `?` or `&`."""
    form = (
        kind(request.user.language, request.form)
        if request.form
        else kind(request.user.language, None, defaults)
    )
    if request.form and form.accepted():
        return request.redirect(
            f"{run_idempotent(request, lambda tx: save(tx, form))}done={submission_key(request)}"
        )
    return render(request, "deadlines/form.html", form=form, what=what, origin=LIMITS_PATH)


def undo(request: PageRequest) -> Response:
    """Undo a change of a limit or of days. The field `query` has the calendar's year, if any."""
    undo_action(request, rules, days)
    year = parse_id(request.form.get("query", ""))
    back = f"{LIMITS_PATH}?year={year}&" if year else f"{LIMITS_PATH}?"
    return request.redirect(f"{back}done={submission_key(request)}")
