"""Saves a submitted form, or shows it again with its errors."""

from collections.abc import Callable

from sqlalchemy import Connection
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.forms.form import Form
from office.kit.rendering import render


def save_form[FormT: Form](
    request: PageRequest,
    build_form: Callable[[Connection], FormT],
    save: Callable[[Change, FormT], int | None],
) -> int | None:
    """Save a valid form, only once if it is resubmitted. Return the result of `save`, or None.

    The browser sends `check` to validate a field that was left. That takes no write lock.
    """

    def work(tx: Change) -> int | None:
        form = build_form(tx.connection)
        return save(tx, form) if form.accepted() else None

    return run_idempotent(request, work) if request.form and "check" not in request.form else None


def render_form(request: PageRequest, /, form: Form, template: str, **values: object) -> Response:
    """Render a form, with its errors if it was submitted."""
    if request.form:
        form.accepted()
    has_errors = form.errors or values.get("double") or values.get("refusal")
    rejected = has_errors and "check" not in request.form
    return render(request, template, 400 if rejected else 200, form=form, **values)
