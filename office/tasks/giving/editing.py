"""One line of a sheet in a form."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import structs

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.acts import act_key
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.petitions.answering.telling import gist
from office.tasks.giving.acts import keep
from office.tasks.giving.forms import LineForm
from office.tasks.giving.sheet import Line, State

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.tasks.giving.sheet import Sheet

NEW = "new"


def line_of(sheet: Sheet, key: str) -> Line | None:
    """A further task begins with the body and the deadline of the last words."""
    if key != NEW or not sheet.pieces:
        return sheet.line(key)
    last = list(sheet.pieces.values())[-1]
    draft = structs.replace(last.draft, title="", amount=None, amount_of="")
    return structs.replace(last, key=NEW, draft=draft, number=0)


def form_of(connection: Connection, ask: Ask, sheet: Sheet, line: Line) -> LineForm:
    sent = ask.form if ask.form.get("act") == "save" else None
    form = LineForm(ask.here.language, sent, structs.asdict(line.draft) | {"piece": line.piece})
    form.directory, form.today = sheet.proposer.bodies.directory, ask.today
    form.since = line.passage.day or ask.today
    pieces = sheet.pieces.values() if line.key == NEW else [line]
    form.piece.choices = {it.piece: gist(it.quote) for it in pieces}
    lead = form.directory.body(line.draft.lead)["unit"]
    people = filter(None, [*people_of(connection, unit.c.id == lead, ask.now), line.draft.person])
    names = accounts.names(ask.site.doors)
    form.person.choices = {it: names.get(it, it) for it in people}
    return form


def save(c: Change, ask: Ask, sheet: Sheet, line: Line) -> str | None:
    """Return the key of the line, or None if its form is to be shown again."""
    form = form_of(c.connection, ask, sheet, line)
    if line.key == NEW and (words := sheet.pieces.get(form.piece.data)):
        line = structs.replace(words, key=act_key(ask), draft=line.draft)
    if not form.accepted():
        return None
    values = {name: value for name, value in form.data.items() if name != "piece"}
    if values["lead"] != line.draft.lead:
        values["person"] = ""
    if values["due"] != line.draft.due:
        values["due_basis"] = text("vi", "giving.by_hand") if values["due"] else ""
    keep(c, structs.replace(line, draft=structs.replace(line.draft, **values)), State.OPEN)
    return line.key


def choose_lead(c: Change, sheet: Sheet, line: Line, lead: str) -> str:
    if lead not in sheet.proposer.bodies.likely(line.quote, line.passage.place):
        raise Refused("giving.changed_meanwhile")
    draft = structs.replace(line.draft, lead=lead, person="")
    keep(c, structs.replace(line, draft=draft), State.OPEN)
    return line.key
