"""A leader's instruction is typed, and can be corrected until it has tasks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.rendering import show
from office.kit.written import id_in
from office.tasks.giving.acts import keep
from office.tasks.giving.forms import InstructionForm
from office.tasks.giving.given import NEW, address_of
from office.tasks.giving.sheet import Sheet, State
from office.tasks.giving.sources import passages_of
from office.tasks.giving.tables import drafts, instructions
from office.tasks.records import COUNTED
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def page(ask: Ask) -> Response:
    id = id_in(ask.query.get("instruction", ""))
    if ask.form and (subject := act_once(ask, lambda c: _save(c, ask, id))):
        return ask.go(address_of(subject))
    with ask.site.office.connect() as connection:
        form = _form(connection, ask, id)
    if ask.form:
        form.accepted()
    action = f"{NEW}?instruction={id}" if id else NEW
    status = 400 if form.errors else 200
    return show(ask, "giving/instruction.html", status, form=form, action=action)


def _form(connection: Connection, ask: Ask, id: int) -> InstructionForm:
    row = connection.execute(select(instructions).filter_by(id=id)).mappings().first()
    if id and row is None:
        raise Refused("doors.no_page")
    if connection.scalar(select(tasks.c.id).filter_by(subject=f"instruction:{id}").where(COUNTED)):
        raise Refused("giving.instruction_given")
    begun = None if ask.form else {"day": ask.today}
    form = InstructionForm(ask.here.language, ask.form or None, row or begun)
    form.today = ask.today
    return form


def _save(c: Change, ask: Ask, id: int) -> str | None:
    """Its lines are kept at once, so that "Việc hôm nay" leads back to them."""
    form = _form(c.connection, ask, id)
    if not form.accepted():
        return None
    if id:
        c.update(instructions, id, **form.data)
    subject = f"instruction:{id or c.insert(instructions, owner=c.by.actor, **form.data)}"
    for row in c.connection.scalars(select(drafts.c.id).filter_by(subject=subject)).all():
        c.delete(drafts, row)
    for line in Sheet(c.connection, passages_of(c.connection, subject, None), ask.today).open:
        keep(c, line, State.OPEN)
    return subject
