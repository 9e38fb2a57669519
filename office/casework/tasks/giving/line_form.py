"""The form that edits one proposed task before it is given."""

from msgspec import structs
from sqlalchemy import Connection

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.giving.forms import LineForm
from office.casework.tasks.giving.operations import save_line
from office.casework.tasks.giving.sheet import Sheet, SheetRow, State
from office.kit.acts import submission_key
from office.kit.changes import Change
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit
from office.kit.text import gist

NEW = "new"


def line_of(sheet: Sheet, key: str) -> SheetRow | None:
    """Return the sheet's line with this key, or None if there is none or it is already given.

    For the key `NEW`, return a further, untitled line. It begins with the body and the deadline
    that are proposed for the last piece of the text.
    """
    if key != NEW or not sheet.pieces:
        return sheet.line(key)
    last = list(sheet.pieces.values())[-1]
    draft = structs.replace(last.draft, title="", amount=None, amount_of="")
    return structs.replace(last, key=NEW, draft=draft, number=0)


def form_of(connection: Connection, request: PageRequest, sheet: Sheet, line: SheetRow) -> LineForm:
    sent = request.form if request.form.get("act") == "save" else None
    form = LineForm(request.user.language, sent, structs.asdict(line.draft) | {"piece": line.piece})
    form.directory, form.today = sheet.proposer.bodies.directory, request.today
    form.since = line.passage.day or request.today
    pieces = sheet.pieces.values() if line.key == NEW else [line]
    form.piece.choices = {piece.piece: gist(piece.quote) for piece in pieces}
    lead = form.directory.body(line.draft.lead)["unit"]
    people = filter(
        None, [*people_in_units(connection, unit.c.id == lead, request.now), line.draft.person]
    )
    names = accounts.names(request.site.auth)
    form.person.choices = {person: names.get(person, person) for person in people}
    return form


def save(tx: Change, request: PageRequest, sheet: Sheet, line: SheetRow) -> str | None:
    """Save a line's form and return the line's key, or None if the form is not valid."""
    form = form_of(tx.connection, request, sheet, line)
    if line.key == NEW and (words := sheet.pieces.get(form.piece.data)):
        line = structs.replace(words, key=submission_key(request), draft=line.draft)
    if not form.accepted():
        return None
    values = {name: value for name, value in form.data.items() if name != "piece"}
    if values["lead"] != line.draft.lead:
        values["person"] = ""
    if values["due"] != line.draft.due:
        values["due_basis"] = text("vi", "giving.by_hand") if values["due"] else ""
    save_line(tx, structs.replace(line, draft=structs.replace(line.draft, **values)), State.OPEN)
    return line.key


def choose_lead(tx: Change, sheet: Sheet, line: SheetRow, lead: str) -> str:
    if lead not in sheet.proposer.bodies.likely(line.quote, line.passage.place):
        raise UserError("giving.changed_meanwhile")
    draft = structs.replace(line.draft, lead=lead, person="")
    save_line(tx, structs.replace(line, draft=draft), State.OPEN)
    return line.key
