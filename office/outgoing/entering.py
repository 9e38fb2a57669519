"""Types a paper into the register, and changes what may still be changed of one."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.outgoing import flow
from office.outgoing.flow import State
from office.outgoing.forms import PaperForm
from office.outgoing.reading import asked_paper, is_entered
from office.outgoing.series import body_of, series_of, type_of
from office.registers.books import OUT
from office.registers.filling import NOT_SECRET, saved, show_form

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

FIXED_BY_NUMBER = ("type", "body", "drafter", "recipients")
FIXED_BY_SIGNERS = ("title", "signer", "secrecy")


def form(ask: Ask) -> Response:
    if paper := saved(ask, partial(_form, ask), partial(_save, ask)):
        return ask.go(f"{OUT}/{paper}")
    say, editing = partial(text, ask.here.language), "id" in ask.path
    with ask.site.office.connect() as connection:
        return show_form(
            ask,
            _form(ask, connection),
            heading=say("registers.edit" if editing else "outgoing.enter"),
            what=say("parts.fill_in" if editing else "outgoing.enter_how"),
            act=say("parts.save"),
            origin=ask.here.path.rpartition("/")[0],
        )


def _form(ask: Ask, connection: Connection) -> PaperForm:
    if "id" not in ask.path:
        return PaperForm(ask.here.language, ask.form or None)
    row = asked_paper(connection, ask)
    series = {"type": type_of(row.series), "body": body_of(row.series), "secrecy": NOT_SECRET}
    made = PaperForm(ask.here.language, ask.form or None, {**row._mapping, **series})
    for name in _fixed(row):
        del made[name]
    return made


def _fixed(row: Row[Any]) -> tuple[str, ...]:
    if row.state == State.ENTERED and not row.subject:
        return ()
    return FIXED_BY_NUMBER if is_entered(row) else FIXED_BY_NUMBER + FIXED_BY_SIGNERS


def _save(ask: Ask, c: Change, filled: PaperForm) -> int:
    values = {name: value for name, value in filled.data.items() if name != "secrecy"}
    if "type" in values:
        values["series"] = series_of(values.pop("body"), values.pop("type"))
    if "id" not in ask.path:
        return flow.enter(c, values, ask.session.person)
    row = asked_paper(c.connection, ask)
    flow.amend(c, row, **values)
    return int(row.id)
