"""The confirmation page for an action that cannot be undone."""

from collections.abc import Callable, Collection
from urllib.parse import urlencode

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.hooks import ConfirmationNeeded
from office.kit.rendering import render
from office.kit.tabular.cells import tidy

MAX_REASON_LENGTH = 500


def confirm_action(
    request: PageRequest,
    action: str,
    about: str,
    perform: Callable[[Change, str], object],
    *,
    needs_reason: bool = True,
    subjects: Collection[str] = (),
) -> Response:
    """Show the confirmation page, or on a POST call `perform` with the reason that was entered.

    `action` is the catalogue key of the button, and `{action}_means` that of the explanation.
    `about` names the affected item. Success redirects to the parent path.
    The page also names the tasks and public pages that depend on `subjects`.
    """
    origin = request.user.path.rpartition("/")[0]
    error = None

    def work(tx: Change) -> bool:
        perform(tx, read_reason(request) if needs_reason else "")
        return True

    try:
        if request.form:
            run_idempotent(request, work)
            return request.redirect(origin)
    except UserError as exception:
        error = exception
    label = text(request.user.language, action)
    return render(
        request,
        "office/confirm.html",
        heading=f"{label}?",
        act=label,
        means=text(request.user.language, f"{action}_means"),
        about=about,
        subjects=subjects,
        origin=origin,
        asks_why=needs_reason,
        refusal=error,
    )


def confirm_dependents(
    handler: Callable[[PageRequest], Response], request: PageRequest
) -> Response:
    """Run a POST handler. If it raises `ConfirmationNeeded`, ask what becomes of the dependents."""
    try:
        return handler(request)
    except ConfirmationNeeded as question:
        action = f"{request.user.path}?{urlencode(request.query)}".removesuffix("?")
        return render(
            request,
            "office/confirm_dependents.html",
            action=action,
            fields=request.form_lists,
            subjects=question.subjects,
        )


def read_reason(request: PageRequest) -> str:
    """Return the form's `reason`, which must not be empty."""
    if not (reason := read_remark(request, "reason")):
        raise UserError("outgoing.reason_needed")
    return reason


def read_remark(request: PageRequest, field: str) -> str:
    """Return an optional text field of the form, or refuse it if it is too long."""
    remark = tidy(request.form.get(field, ""))
    if len(remark) > MAX_REASON_LENGTH:
        raise UserError("parts.too_long", count=len(remark), limit=MAX_REASON_LENGTH)
    return remark
