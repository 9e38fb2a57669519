"""The forms of a resolution's life, and taking back what they did."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.access import reader_of
from office.kit.acts import act_key, act_once, undo_within
from office.kit.written import id_in
from office.record.life import writing
from office.record.life.course import course_of
from office.record.life.forms import EnteredForm, LinkForm, StageForm
from office.record.life.pages import TABLES, open_stages
from office.record.life.reading import Life, life_of, lives_of
from office.record.life.rules import LIFE, Stage
from office.record.life.tables import links, stages
from office.record.resolutions.effect import Effects
from office.registers.filling import show_form

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form


def _asked(connection: Connection, ask: Ask) -> tuple[Effects, Life]:
    effects = Effects(connection)
    return effects, life_of(connection, effects, ask.path["id"])


def resolution(ask: Ask) -> Response:
    """Enter an older resolution or a proposal, or correct one."""

    def read(connection: Connection, life: Life | None) -> Form:
        if life and life.subject:
            raise Refused("doors.no_page")
        day = life.issued.day if life and life.issued else None
        stored = {"title": life.title, "notation": life.notation, "day": day} if life else None
        form = EnteredForm(ask.here.language, ask.form or None, stored)
        marks = course_of(connection, life, reader_of(ask)) if life else {}
        form.today, form.days = ask.today, {it: mark.day for it, mark in marks.items()}
        return form

    def save(c: Change, effects: Effects, life: Life | None, form: Form) -> str:
        return writing.keep(c, effects, life, form.data)

    return _fill(ask, read, save, "life.change" if "id" in ask.path else "life.add", "resolution")


def stage(ask: Ask) -> Response:
    def read(connection: Connection, life: Life) -> Form:
        marks, name = course_of(connection, life, reader_of(ask)), ask.path["stage"]
        if name not in open_stages(life, marks):
            raise Refused("doors.no_page")
        known = marks.get(Stage(name))
        stored = {"day": known.day, "paper": known.paper} if known else None
        form = StageForm(ask.here.language, ask.form or None, stored)
        form.stage, form.today = Stage(name), ask.today
        form.days = {it: mark.day for it, mark in marks.items()}
        return form

    def save(c: Change, _: Effects, life: Life, form: StageForm) -> str:
        writing.mark(c, life.key, form.stage, form.day.data, form.paper.data)
        return life.key

    return _fill(ask, read, save, f"life.stage_{ask.path['stage']}", "stage")


def relation(ask: Ask) -> Response:
    def read(*_: object) -> Form:
        return LinkForm(ask.here.language, ask.form or None)

    def save(c: Change, effects: Effects, life: Life, form: LinkForm) -> str:
        writing.relate(c, effects, life, form.kind.data, form.other, form.day.data)
        return life.key

    return _fill(ask, read, save, "life.relate", "relation")


def _fill(
    ask: Ask, read: Callable[..., Form], save: Callable[..., str], title: str, about: str
) -> Response:
    def found(connection: Connection) -> tuple[Effects, Life | None]:
        return _asked(connection, ask) if "id" in ask.path else (Effects(connection), None)

    def work(c: Change) -> str | None:
        effects, life = found(c.connection)
        form = read(c.connection, life)
        return save(c, effects, life, form) if form.accepted() else None

    values: dict[str, Any] = {"about": about}
    try:
        if ask.form and "check" not in ask.form and (key := act_once(ask, work)):
            return ask.go(f"{LIFE}/{key}?done={act_key(ask)}")
    except Refused as refusal:
        values["refusal"] = refusal
    with ask.site.office.connect() as connection:
        form = read(connection, life := found(connection)[1])
    values |= {"life": life, "name": text(ask.here.language, title)}
    return show_form(ask, form, "life/form.html", **values)


def act(ask: Ask) -> Response:
    """Remove something that was entered, or undo. `query` is the key to return to."""
    key = ask.form.get("query", "")
    if "undo" in ask.form:
        undo_within(ask, *TABLES)
    else:
        act_once(ask, lambda c: _remove(c, ask, key))
    with ask.site.office.connect() as connection:
        left = [one.path for one in lives_of(connection, Effects(connection)) if one.key == key]
    return ask.go(f"{left[0] if left else LIFE}?done={act_key(ask)}")


def _remove(c: Change, ask: Ask, key: str) -> bool:
    life = life_of(c.connection, Effects(c.connection), key)
    what, id = ask.form.get("act", ""), id_in(ask.form.get("seen", ""))
    table = {"stage": stages, "relation": links}.get(what)
    if what == "resolution" and not life.subject:
        writing.remove(c, life)
    elif table is None:
        raise Refused("doors.no_page")
    elif c.connection.execute(table.select().filter_by(id=id, resolution=key)).first():
        c.delete(table, id)
    return True
