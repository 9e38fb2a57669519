"""The forms with which an agency asks for more time, asks the reporter, or hands a case back."""

from collections.abc import Callable
from typing import Any

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import answers, dispatch, store
from office.casework.feedback.cases.forms import ExtensionForm, NotOursForm, QuestionForm
from office.casework.feedback.cases.roles import get_access
from office.casework.feedback.rules import days_late
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.forms import Form
from office.kit.rendering import render

type Work = Callable[[Change, int, dict[str, Any]], None]


ACTS: dict[str, tuple[type[Form], Work]] = {
    "extension": (
        ExtensionForm,
        lambda tx, case, data: answers.ask_extension(tx, case, data["until"], data["text"]),
    ),
    "question": (QuestionForm, lambda tx, case, data: dispatch.ask(tx, case, data["text"])),
    "not_ours": (
        NotOursForm,
        lambda tx, case, data: dispatch.return_case(tx, case, data["text"]),
    ),
}


def page(name: str, request: PageRequest) -> Response:
    access = get_access(request, request.db)
    form_class, _ = ACTS[name]
    form, error = form_class(request.user.language, request.form or None), None
    if request.form and form.accepted():
        try:
            run_idempotent(request, lambda tx: _perform(tx, request, name, form), access.author)
        except UserError as refused:
            error = refused
        else:
            if access.link and name == "not_ours":  # which has revoked the link
                return render(request, "cases/handed_back.html", access=access)
            return request.redirect(
                f"{store.PATH}/{access.case.id}" if access.on_paper else access.home
            )
    values = {
        "access": access,
        "name": name,
        "form": form,
        "late": days_late(access.case, request.today),
    }
    return render(request, "cases/asking.html", refusal=error, **values)


def _perform(tx: Change, request: PageRequest, name: str, form: Form) -> str:
    access = get_access(request, tx.connection)
    if not access.open:
        raise UserError("cases.no_longer_open")
    _, perform = ACTS[name]
    perform(tx, access.case.id, form.data)
    return name
