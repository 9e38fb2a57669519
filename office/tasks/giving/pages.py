"""The one screen on which the words of any source become tasks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of, done_by
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.tasks.giving import acts, editing, instructions
from office.tasks.giving.given import address_of, held_of
from office.tasks.giving.sheet import Sheet, State
from office.tasks.giving.sources import passages_of
from office.tasks.giving.tables import drafts
from office.tasks.reminders.absence import warning
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    if not (subject := ask.query.get("subject", "")):
        return instructions.page(ask)
    with ask.site.office.connect() as connection:
        sheet = _sheet(connection, ask)
        if sheet is None:
            held = len(_own_held(connection, ask))
            return show(ask, "giving/gone.html", 400, count=held, address=address_of(subject))
        values = _editor(connection, ask, sheet) | _remarks(connection, ask, sheet)
        values |= {"done": done_by(connection, ask, tasks), "address": address_of(subject)}
    values |= {"sheet": sheet, "subject": subject, "today": ask.today, "refusal": refusal}
    return show(ask, "giving/sheet.html", 400 if ask.form else 200, **values)


def act(ask: Ask) -> Response:
    if not (subject := ask.query.get("subject", "")):
        return instructions.page(ask)
    try:
        key = act_once(ask, lambda c: _work(c, ask))
    except Refused as refusal:
        return front(ask, refusal)
    if key is None:
        return front(ask)
    if ask.form["act"] == "discard":
        return ask.go("/office")
    return ask.go(address_of(subject) + (f"#line-{key}" if key else f"&done={act_key(ask)}"))


def undo(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        for change in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            acts.undo(c, change)
        return True

    act_once(ask, work)
    return ask.go(address_of(ask.form.get("query", "")))


def _work(c: Change, ask: Ask) -> str | None:
    """Return the key of the line that was changed, "" for all of them, None for none."""
    sheet, wish = _sheet(c.connection, ask), ask.form.get("act")
    if wish == "discard":
        for row in _own_held(c.connection, ask):
            c.update(drafts, row, state=State.LEFT_OUT)
        return ""
    if sheet is None:
        return None
    if wish == "give":
        if not sheet.ready or ask.form.get("seen") != sheet.mark:
            raise Refused("giving.changed_meanwhile")
        acts.give_ready(c, sheet)
        return ""
    return _change_line(c, ask, sheet)


def _change_line(c: Change, ask: Ask, sheet: Sheet) -> str | None:
    line, wish = editing.line_of(sheet, ask.query.get("line", "")), ask.form.get("act")
    if line and wish == "save":
        return editing.save(c, ask, sheet, line)
    if line is None or line.key == editing.NEW or wish not in ("choose", "leave"):
        raise Refused("giving.changed_meanwhile")
    if wish == "choose":
        return editing.choose_lead(c, sheet, line, ask.form.get("lead", ""))
    acts.keep(c, line, State.LEFT_OUT)
    return line.key


def _sheet(connection: Connection, ask: Ask) -> Sheet | None:
    passages = passages_of(connection, ask.query["subject"], actor_of(ask))
    return Sheet(connection, passages, ask.today) if passages else None


def _own_held(connection: Connection, ask: Ask) -> list[int]:
    subject = ask.query["subject"]
    own = select(drafts.c.id).where(held_of(ask.session.person), drafts.c.subject == subject)
    return list(connection.scalars(own)) if subject.isprintable() else []


def _editor(connection: Connection, ask: Ask, sheet: Sheet) -> dict[str, object]:
    """The line in hand is the one being edited, or else the first that is held back."""
    edited = editing.line_of(sheet, ask.query.get("line", ""))
    form = editing.form_of(connection, ask, sheet, edited) if edited else None
    if form and ask.form.get("act") == "save":
        form.accepted()
    current = edited or next(iter(sheet.held), None)
    likely = []
    if current and not current.draft.lead:
        likely = sheet.proposer.bodies.likely(current.quote, current.passage.place)
    return {"edited": edited, "form": form, "current": current, "likely": likely}


def _remarks(connection: Connection, ask: Ask, sheet: Sheet) -> dict[str, object]:
    directory, language = sheet.proposer.bodies.directory, ask.here.language
    units = {it.draft.lead: directory.body(it.draft.lead)["unit"] for it in sheet.open}
    wanted = {(it.draft.lead, it.draft.person, it.draft.due) for it in sheet.ready}
    absences = {
        (lead, person, due): warning(connection, language, units[lead], person, due)
        for lead, person, due in wanted
        if due
    }
    named = any(it.draft.person for it in sheet.open)
    names = accounts.names(ask.site.doors) if named else {}
    return {"units": units, "absences": absences, "names": names}
