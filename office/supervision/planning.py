"""Adds a supervision to the programme, and changes its subject, days and bodies."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from office.kit.acts import act_key, act_once
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.rights.tables import unit
from office.petitions.directory import Directory
from office.supervision import issuing, records
from office.supervision.dossier import say
from office.supervision.forms import DAYS, SupervisionForm, names_in
from office.supervision.rights import KEEP, PATH, asked, kept_by
from office.supervision.rules import COUNCIL, STANDING_COMMITTEE, Kind
from office.supervision.tables import bodies, supervisions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def edit(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row, form = _form(connection, ask)

    def save(c: Change) -> str | None:
        nonlocal form
        row, form = _form(c.connection, ask)
        if not form.accepted() or (row and _contradicts_notice(c.connection, row["id"], form)):
            return None
        return _save(c, ask, row, form.data)

    if ask.form and (path := act_once(ask, save)):
        return ask.go(path)
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "supervision/form.html", status, form=form, row=row)


def _form(connection: Connection, ask: Ask) -> tuple[RowMapping | None, SupervisionForm]:
    row = asked(connection, ask, kept_by(actor_of(ask))) if "id" in ask.path else None
    choices, stored = _overseers(connection, ask), None
    if row:
        records.check_open(row)
        by = str(row["unit"] or row["kind"])
        choices[by] = row["overseer"] or text(ask.here.language, f"supervision.by_{by}")
        names = "\n".join(one["body"] for one in records.bodies_of(connection, row["id"]))
        stored = {**row, "by": by, "bodies": names}
    elif not ask.form:  # a late task leads here with its subject and body
        stored = {name: ask.query.get(name, "") for name in ("title", "bodies")}
    return row, SupervisionForm(ask.here.language, ask.form or None, stored, choices)


def _overseers(connection: Connection, ask: Ask) -> dict[str, str]:
    """A committee or a group plans its own supervisions only."""
    actor, lasting = actor_of(ask), unit.c.last_day.is_(None) | (unit.c.last_day >= ask.today)
    own = select(unit).where(unit.c.kind.in_(("committee", "group")), lasting)
    units = connection.execute(own.order_by(unit.c.kind, unit.c.name_order))
    whole = (COUNCIL, STANDING_COMMITTEE) if may(actor, KEEP, {"unit": None}) else ()
    found = {it: text(ask.here.language, f"supervision.by_{it}") for it in whole}
    return found | {str(one.id): one.name for one in units if may(actor, KEEP, {"unit": one.id})}


def _contradicts_notice(connection: Connection, id: int, form: SupervisionForm) -> bool:
    """The signed notice names the deadline; while it is being signed, the bodies stay too."""
    notice = records.papers_of(connection, id).get(Kind.NOTICE)
    if notice is None or not records.is_locked(notice):
        return False
    held = {"answers_due": "supervision.due_in_notice"}
    held |= {} if notice.day else {"bodies": "supervision.bodies_in_notice"}
    for name, why in held.items():
        if (field := form.fields[name]).data != field.object_data:
            field.errors = [text(form.language, why)]
    return bool(form.errors)


def _save(c: Change, ask: Ask, row: RowMapping | None, typed: dict[str, Any]) -> str:
    values = {name: typed[name] for name in ("title", "basis", "scope", *DAYS)}
    values |= _overseer(c.connection, typed["by"])
    if row:
        c.update(supervisions, id := row["id"], **values)
    else:
        id = c.insert(supervisions, **values, owner=c.by.actor, remark="")
    told = _set_bodies(c, id, names_in(typed["bodies"]))
    return f"{PATH}/{id}" + ("" if told else f"?done={act_key(ask)}")


def _overseer(connection: Connection, by: str) -> dict[str, Any]:
    if not by.isdecimal():
        return {"kind": by, "overseer": "", "unit": None}
    one = connection.execute(select(unit).filter_by(id=int(by))).one()
    return {"kind": one.kind, "overseer": one.name, "unit": one.id}


def _set_bodies(c: Change, id: int, names: list[str]) -> bool:
    """Say whether bodies were told of it, which no undo takes back."""
    before = {one["body"]: one["id"] for one in records.bodies_of(c.connection, id)}
    directory = Directory(c.connection)
    wanted = {one["body"]: one for one in map(directory.body, names)}
    for name in before.keys() - wanted.keys():
        c.delete(bodies, before[name])
    for one in (one for name, one in wanted.items() if name not in before):
        c.insert(bodies, supervision=id, **one)
    notice = records.papers_of(c.connection, id).get(Kind.NOTICE)
    if not (notice and notice.day) or before.keys() == wanted.keys():
        return False
    issuing.release(c, id, say("supervision.why_dropped"), before.keys() - wanted.keys())
    issuing.ask_latecomers(c, id, wanted.keys() - before.keys())
    return True
