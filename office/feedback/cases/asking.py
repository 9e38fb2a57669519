"""The short forms between a lead and the centre: more time, a question, "not ours", a reply."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.feedback import records, resolving, routing, telling
from office.feedback.cases.forms import ExtensionForm, NotOursForm, QuestionForm, RelayForm
from office.feedback.cases.holding import hold_of
from office.feedback.rules import State, Step, check_state, days_late
from office.feedback.strangers import without_people
from office.feedback.tables import reporters
from office.kit.acts import act_once
from office.kit.rendering import show

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form

    Work = Callable[[Change, int, dict[str, Any]], None]


def _relay(c: Change, case: int, said: dict[str, Any]) -> None:
    check_state(records.read(c.connection, case), State.HANDLING)
    row = records.move(c, case, Step.RELAYED, said["text"])
    telling.tell_lead(c, row, "cases.notice_relayed")


ACTS: dict[str, tuple[type[Form], Work]] = {
    "extension": (
        ExtensionForm,
        lambda c, case, it: resolving.ask_extension(c, case, it["until"], it["text"]),
    ),
    "question": (QuestionForm, lambda c, case, it: routing.ask(c, case, it["text"])),
    "not_ours": (NotOursForm, lambda c, case, it: routing.hand_back(c, case, it["text"])),
    "relay": (RelayForm, _relay),
}


def page(name: str, ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        hold = hold_of(ask, connection)
        heard = {"text": _last_word(connection, hold.case)} if name == "relay" else None
    form, refusal = ACTS[name][0](ask.here.language, ask.form or heard), None
    if ask.form and form.accepted():
        try:
            act_once(ask, lambda c: _do(c, ask, name, form))
        except Refused as refused:
            refusal = refused
        else:
            return ask.go(f"{records.PATH}/{hold.case['id']}" if hold.on_paper else hold.home)
    values = {"hold": hold, "name": name, "form": form, "late": days_late(hold.case, ask.today)}
    status = 400 if refusal or form.errors else 200
    return show(ask, "cases/asking.html", status, refusal=refusal, **values)


def _do(c: Change, ask: Ask, name: str, form: Form) -> str:
    hold = hold_of(ask, c.connection)
    if not hold.open:
        raise Refused("cases.no_longer_open")
    ACTS[name][1](c, hold.case["id"], form.data)
    return name


def _last_word(connection: Connection, case: RowMapping) -> str:
    """Propose the reporter's words, which no body reads until the centre has passed them."""
    objects = case["reopened_on"] and case["last_step"] != Step.RESUMED
    said = select(reporters.c["objection" if objects else "reply"])
    words = connection.scalar(said.filter_by(feedback=case["id"], decides=True))
    return without_people(words or "")
