"""The short forms between a lead and the centre: more time, a question, "not ours", a reply."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import UserError
from office.feedback import answers, dispatch, notifications, store
from office.feedback.cases.forms import ExtensionForm, NotOursForm, QuestionForm, RelayForm
from office.feedback.cases.roles import hold_of
from office.feedback.rules import State, Step, check_state, days_late
from office.feedback.tables import reporters
from office.kit.acts import run_idempotent
from office.kit.rendering import render
from office.privacy.strangers import without_people

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.forms import Form

    Work = Callable[[Change, int, dict[str, Any]], None]


def _relay(tx: Change, case: int, said: dict[str, Any]) -> None:
    check_state(store.read(tx.connection, case), State.HANDLING)
    row = store.move(tx, case, Step.RELAYED, said["text"])
    notifications.notify_lead(tx, row, "cases.notice_relayed")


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
    "relay": (RelayForm, _relay),
}


def page(name: str, request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        hold = hold_of(request, connection)
        heard = {"text": _last_word(connection, hold.case)} if name == "relay" else None
    form, error = ACTS[name][0](request.user.language, request.form or heard), None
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


def _last_word(connection: Connection, case: RowMapping) -> str:
    """Propose the reporter's words, which no body reads until the centre has passed them."""
    objects = case["reopened_on"] and case["last_step"] != Step.RESUMED
    query = select(reporters.c["objection" if objects else "reply"])
    words = connection.scalar(query.filter_by(feedback=case["id"], decides=True))
    return without_people(words or "")
