"""The form that edits one proposed task before it is given."""

from msgspec import structs
from sqlalchemy import Connection

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.giving.forms import RowForm
from office.casework.tasks.giving.operations import save_row
from office.casework.tasks.giving.sheet import Sheet, SheetRow, State
from office.kit.acts import submission_key
from office.kit.changes import Change
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit
from office.kit.text import gist

NEW = "new"


def row_of(sheet: Sheet, key: str) -> SheetRow | None:
    """Return the sheet's row with this key, or None if there is none or it is already given.

    For the key `NEW`, return a further, untitled row. It begins with the body and the deadline
    that are proposed for the last fragment of the text.
    """
    if key != NEW or not sheet.fragments:
        return sheet.row(key)
    last = list(sheet.fragments.values())[-1]
    draft = structs.replace(last.draft, title="", amount=None, amount_of="")
    return structs.replace(last, key=NEW, draft=draft, number=0)


def form_of(connection: Connection, request: PageRequest, sheet: Sheet, row: SheetRow) -> RowForm:
    sent = request.form if request.form.get("act") == "save" else None
    form = RowForm(request.user.language, sent, structs.asdict(row.draft) | {"piece": row.fragment})
    form.directory, form.today = sheet.proposer.bodies.directory, request.today
    form.since = row.passage.day or request.today
    offered = sheet.fragments.values() if row.key == NEW else [row]
    form.piece.choices = {choice.fragment: gist(choice.quote) for choice in offered}
    lead = form.directory.body(row.draft.lead)["unit"]
    people = filter(
        None, [*people_in_units(connection, unit.c.id == lead, request.now), row.draft.person]
    )
    names = accounts.names(request.site.auth)
    form.person.choices = {person: names.get(person, person) for person in people}
    return form


def save(tx: Change, request: PageRequest, sheet: Sheet, row: SheetRow) -> str | None:
    """Save a row's form and return the row's key, or None if the form is not valid."""
    form = form_of(tx.connection, request, sheet, row)
    if row.key == NEW and (words := sheet.fragments.get(form.piece.data)):
        row = structs.replace(words, key=submission_key(request), draft=row.draft)
    if not form.accepted():
        return None
    values = {name: value for name, value in form.data.items() if name != "piece"}
    if values["lead"] != row.draft.lead:
        values["person"] = ""
    if values["due"] != row.draft.due:
        values["due_basis"] = text("vi", "giving.by_hand") if values["due"] else ""
    save_row(tx, structs.replace(row, draft=structs.replace(row.draft, **values)), State.OPEN)
    return row.key


def choose_lead(tx: Change, sheet: Sheet, row: SheetRow, lead: str) -> str:
    if lead not in sheet.proposer.bodies.likely(row.quote, row.passage.place):
        raise UserError("giving.changed_meanwhile")
    draft = structs.replace(row.draft, lead=lead, person="")
    save_row(tx, structs.replace(row, draft=draft), State.OPEN)
    return row.key
