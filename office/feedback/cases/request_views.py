"""The short forms between a lead and the centre: more time, a question and "not ours"."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import UserError
from office.feedback import answers, dispatch, store
from office.feedback.cases.forms import ExtensionForm, NotOursForm, QuestionForm
from office.feedback.cases.roles import hold_of
from office.feedback.rules import days_late
from office.kit.acts import run_idempotent
from office.kit.rendering import render

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.forms import Form

    Work = Callable[[Change, int, dict[str, Any]], None]


ACTS: dict[str, tuple[type[Form], Work]] = {
    "extension": (
        ExtensionForm,
        lambda tx, case, entry: answers.ask_extension(tx, case, entry["until"], entry["text"]),
    ),
    "question": (QuestionForm, lambda tx, case, entry: dispatch.ask(tx, case, entry["text"])),
    "not_ours": (
        NotOursForm,
        lambda tx, case, entry: dispatch.return_case(tx, case, entry["text"]),
    ),
}


def page(name: str, request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        hold = hold_of(request, connection)
    form, error = ACTS[name][0](request.user.language, request.form or None), None
    if request.form and form.accepted():
        try:
            run_idempotent(request, lambda tx: _do(tx, request, name, form), hold.author)
        except UserError as refused:
            error = refused
        else:
            if hold.link and name == "not_ours":  # which has revoked the link
                return render(request, "cases/handed_back.html", hold=hold)
            return request.redirect(
                f"{store.PATH}/{hold.case['id']}" if hold.on_paper else hold.home
            )
    values = {"hold": hold, "name": name, "form": form, "late": days_late(hold.case, request.today)}
    return render(request, "cases/asking.html", refusal=error, **values)


def _do(tx: Change, request: PageRequest, name: str, form: Form) -> str:
    hold = hold_of(request, tx.connection)
    if not hold.open:
        raise UserError("cases.no_longer_open")
    ACTS[name][1](tx, hold.case["id"], form.data)
    return name
