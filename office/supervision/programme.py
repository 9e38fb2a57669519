"""A year's programme, as twelve months or as a list."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.acts import act_once
from office.kit.forms.fields import YEARS
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.written import id_in
from office.supervision import records
from office.supervision.forms import ProgrammeForm
from office.supervision.rights import PATH, kept_by
from office.supervision.rules import COUNCIL, share_of_year
from office.supervision.tables import programmes, supervisions
from office.supervision.telling import Told

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PARTS = (COUNCIL, "committee", "group")


def page(ask: Ask) -> Response:
    year = _year(ask)
    with ask.site.office.connect() as connection:
        found = records.standings(connection, ask.today, _of_year(year, ask.today))
        kept = set(connection.scalars(select(supervisions.c.id).where(kept_by(actor_of(ask)))))
        basis = _basis(connection, year)
    every = [Told(ask.here.language, one) for one in found]
    own = [one for one in every if one.row["id"] in kept]
    values = {
        "parts": {part: [one for one in every if _part(one) == part] for part in PARTS},
        "running": sum(one.running for one in found),
        "late": sum(bool(one.days_late) for one in found),
        "first": min(filter(_is_to_do, own), key=_urgency, default=None),
        "slowest": max(own, key=lambda one: one.it.days_late, default=None),
        "share": lambda day: share_of_year(day, year),
        "listed": ask.query.get("view") == "list",
    }
    known = {"year": year, "basis": basis, "every": every, "today": ask.today}
    return show(ask, "supervision/year.html", 200, **values | known)


def _year(ask: Ask) -> int:
    year = id_in(ask.query.get("year", ""))
    return year if year in YEARS else ask.today.year


def _of_year(year: int, today: date) -> ColumnElement[bool]:
    """This year also carries what earlier years have left open."""
    it, first = supervisions.c, date(year, 1, 1)
    lasting = (it.last_day >= first) | (it.closed_on >= first)
    lasting = lasting | it.closed_on.is_(None) if year <= today.year else lasting
    last = date(year, 12, 31)
    return ((it.first_day <= last) | (it.formed_on <= last)) & lasting


def _part(one: Told) -> str:
    return str(one.row["kind"]) if one.row["kind"] in PARTS else "committee"


def _is_to_do(one: Told) -> bool:
    return one.next is not None and not one.next.waiting


def _urgency(one: Told) -> date:
    """A conclusion that nobody works on yet comes before any paper."""
    return one.it.owed[1] if one.it.owed else date.max if one.it.tasks.total else date.min


def _basis(connection: Connection, year: int) -> str | None:
    return connection.scalar(select(programmes.c.basis).filter_by(id=year))


def edit(ask: Ask) -> Response:
    year = _year(ask)
    with ask.site.office.connect() as connection:
        stored = {"basis": _basis(connection, year)}
    form = ProgrammeForm(ask.here.language, ask.form or None, stored)

    def save(c: Change) -> bool:
        if _basis(c.connection, year) is None:
            c.insert(programmes, id=year, **form.data)
        else:
            c.update(programmes, year, **form.data)
        return True

    if ask.form and form.accepted():
        act_once(ask, save)
        return ask.go(f"{PATH}?year={year}")
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "supervision/programme.html", status, form=form, year=year)
