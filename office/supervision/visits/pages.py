"""A visit in the office: its plan, its page, its steps and its record."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import true

from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, done_by, undo_within
from office.kit.changes import change
from office.kit.files.attachments import Attachments
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.written import id_in
from office.supervision import rights
from office.supervision.records import check_open
from office.supervision.visits import noting, papers, records, telling
from office.supervision.visits.forms import PlanForm, RecordForm
from office.supervision.visits.overview import shown
from office.supervision.visits.records import PATH
from office.supervision.visits.rules import State
from office.supervision.visits.tables import entries, visits

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def _filed_by(ask: Ask) -> ColumnElement[bool]:
    """Everybody inside reads the files; a form changes them, which is for its keepers."""
    if ask.form:
        with ask.site.office.connect() as connection:
            records.kept(connection, ask)
    return true()


FILES = Attachments(visits, PATH, rights.READ, rights.READ, narrow=_filed_by)


def plan(ask: Ask) -> Response:
    """Plan a visit of the supervision in the address, or change the visit there."""
    if ask.form and (saved := act_once(ask, lambda c: _save_plan(c, ask))):
        return ask.go(f"{PATH}/{saved}?done={act_key(ask)}")
    with ask.site.office.connect() as connection:
        subject, row, form = _planning(connection, ask)
        wrong = bool(ask.form) and not form.accepted() and bool(form.errors)
    return show(ask, "visits/plan.html", 400 if wrong else 200, form=form, row=row, subject=subject)


def _planning(connection: Connection, ask: Ask) -> tuple[dict[str, Any], Row[Any] | None, PlanForm]:
    row = None
    if ask.here.path.startswith(PATH):
        row = records.kept(connection, ask)
        records.require_open(row)
        subject = {"id": row.supervision, "title": row.title}
    else:
        subject = dict(rights.asked(connection, ask, rights.kept_by(actor_of(ask))))
        check_open(subject)
    return subject, row, PlanForm(connection, ask, subject["id"], row)


def _save_plan(c: Change, ask: Ask) -> int | None:
    subject, row, form = _planning(c.connection, ask)
    if not form.accepted():
        return None
    if row is None:
        return int(c.insert(visits, supervision=subject["id"], **records.BLANK, **form.columns()))
    c.update(visits, row.id, **form.columns())
    return int(row.id)


def wording(ask: Ask) -> Response:
    if ask.form and (saved := act_once(ask, lambda c: _save_wording(c, ask))):
        return ask.go(f"{PATH}/{saved}?done={act_key(ask)}")
    with ask.site.office.connect() as connection:
        row = records.kept(connection, ask)
    form = RecordForm(ask.here.language, ask.form or None, row._mapping)
    refusal = None if row.state == State.OPEN else Refused("visits.moved_on")
    wrong = bool(ask.form) and not form.accepted() and bool(form.errors)
    status = 400 if wrong or refusal else 200
    return show(ask, "visits/wording.html", status, form=form, row=row, refusal=refusal)


def _save_wording(c: Change, ask: Ask) -> int | None:
    row = records.kept(c.connection, ask)
    form = RecordForm(ask.here.language, ask.form, row._mapping)
    if row.state != State.OPEN or not form.accepted():
        return None
    c.update(visits, row.id, **form.data)
    return int(row.id)


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask)
        visit, noted = shown(connection, ask, [row])[0], noting.of_visit(connection, row.id)
        keeps = records.keeps(connection, ask, row.supervision)
        values: dict[str, Any] = {
            "grouped": papers.by_site(row, noted),
            "late": [it.id for it in noted if noting.is_late(row, it)],
            "done": done_by(connection, ask, visits),
            "writes": records.writes(connection, ask, row),
            "officials": visit.ahead and telling.officials_of(connection, row, ask.now),
        }
    files = FILES.panel(ask, row)
    files = files if keeps else replace(files, may_change=False, may_add=False, removed=())
    return show(ask, "visits/one.html", visit=visit, row=row, keeps=keeps, files=files, **values)


def act(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.kept(connection, ask)
    name = ask.form.get("act", "")
    if "undo" in ask.form:
        return _undo(ask, row)
    if name in tuple(State):
        act_once(ask, lambda c: _move(c, row.id, State(name)))
        return ask.go(f"{PATH}/{row.id}?done={act_key(ask)}")
    # These change nothing when they come again, and a notice cannot be taken back.
    with change(ask.site.office, ask.by, ask.now) as c:
        if name in (telling.GOING, telling.HOST):
            telling.tell(c, records.read(c.connection, row.id), name)
            return ask.go(f"{PATH}/{row.id}")
        return ask.go(f"{PATH}/{row.id}#entry-{_omit(c, ask)}")


def _move(c: Change, id: int, to: State) -> bool:
    records.move(c, records.read(c.connection, id), to)
    return True


def _omit(c: Change, ask: Ask) -> int:
    row, id = (
        records.asked(c.connection, ask),
        id_in(ask.form.get("omit", ask.form.get("keep", ""))),
    )
    records.require_open(row)
    if not noting.of_visit(c.connection, row.id, id=id):
        raise Refused("doors.no_page")
    c.update(entries, id, omitted="omit" in ask.form)
    return id


def _undo(ask: Ask, row: Row[Any]) -> Response:
    undo_within(ask, visits, entries)
    try:
        with ask.site.office.connect() as connection:
            records.read(connection, row.id)
    except Refused:  # it was its planning that was taken back
        return ask.go(f"{rights.PATH}/{row.supervision}")
    return ask.go(f"{PATH}/{row.id}?done={act_key(ask)}")


def paper(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask)
    return papers.as_download(ask, row, papers.PROGRAMME, papers.RECORD)
