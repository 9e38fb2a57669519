"""A leader's instruction is typed, and can be corrected until it has tasks."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.giving.forms import InstructionForm
from office.casework.tasks.giving.operations import save_row
from office.casework.tasks.giving.queries import NEW, address_of
from office.casework.tasks.giving.sheet import Sheet, State
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.giving.tables import Instruction, drafts, instructions
from office.casework.tasks.store import COUNTED
from office.casework.tasks.tables import tasks
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.kit.formats import parse_id
from office.kit.rendering import render


def page(request: PageRequest) -> Response:
    id = parse_id(request.query.get("instruction", ""))
    if request.form and (subject := run_idempotent(request, lambda tx: _save(tx, request, id))):
        return request.redirect(address_of(subject))
    form = _form(request.db, request, id)
    if request.form:
        form.accepted()
    action = f"{NEW}?instruction={id}" if id else NEW
    return render(request, "giving/instruction.html", form=form, action=action)


def _form(connection: Connection, request: PageRequest, id: int) -> InstructionForm:
    """Return the form of an instruction, or refuse if tasks were already given from it."""
    stored = get_or_404(connection, Instruction, id).as_dict() if id else None
    if connection.scalar(select(tasks.c.id).filter_by(subject=f"instruction:{id}").where(COUNTED)):
        raise UserError("giving.instruction_given")
    begun = None if request.form else {"day": request.today}
    form = InstructionForm(request.user.language, request.form or None, stored or begun)
    form.today = request.today
    return form


def _save(tx: Change, request: PageRequest, id: int) -> str | None:
    """Save an instruction and return its subject, or None if the form is not valid.

    Its proposed rows are saved at once, so that "Việc hôm nay" leads back to them.
    """
    form = _form(tx.connection, request, id)
    if not form.accepted():
        return None
    if id:
        tx.update(instructions, id, **form.data)
    subject = f"instruction:{id or tx.insert(instructions, owner=tx.by.actor, **form.data)}"
    for draft in tx.connection.scalars(select(drafts.c.id).filter_by(subject=subject)).all():
        tx.delete(drafts, draft)
    for row in Sheet(tx.connection, passages_of(tx.connection, subject, None), request.today).open:
        save_row(tx, row, State.OPEN)
    return subject
