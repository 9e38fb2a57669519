"""The page on which people enter their own absences, and the to-dos that warn of them."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Connection, Select, func, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks.reminders import leave
from office.casework.tasks.reminders.absence import A, Absence, Clash, clashes, stands_in
from office.casework.tasks.reminders.permissions import EVERYBODY, SET_DAYS, task_home
from office.casework.tasks.store import PATH as TASKS
from office.casework.tasks.tables import tasks
from office.council.units import appointments
from office.council.units.forms import DatedForm, OfferedField
from office.council.units.permissions import in_own_right
from office.council.units.queries import colleagues
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.formats import parse_id
from office.kit.forms import DateField, Field, Invalid
from office.kit.rendering import render
from office.kit.rights import Policy, actor_of, may, require
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import HeldPost, Unit, absences, deputy, unit
from office.kit.tabular.cells import format_value
from office.kit.today import Todo

PATH = f"{TASKS}/absences"
OWN = Policy(mine=EVERYBODY, owner_column="person", unit_column=None)
YEAR, AHEAD, LISTED = timedelta(days=366), timedelta(days=14), 50


class AbsenceForm(DatedForm):
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day", required=True)
    deputy = OfferedField("reminders.deputy", required=False)

    def __init__(self, connection: Connection, request: PageRequest) -> None:
        super().__init__(request.user.language, request.form or None)
        self._connection, self._request = connection, request
        for held in in_own_right(request).posts:
            more = colleagues(connection, request, {"unit": held.unit, "person": held.holder})
            self.deputy.choices = {**self.deputy.choices, **more}

    def validate_last_day(self, field: Field) -> None:
        super().validate_last_day(field)
        first, last = self.first_day.data or field.data, field.data
        if last < self._request.today:
            raise Invalid(field, "reminders.over_already")
        if last - first > YEAR:
            raise Invalid(field, "reminders.too_long")
        if row := leave.overlapping(self._connection, self._request.session.person, first, last):
            days = {"first": format_value(row.first_day), "last": format_value(row.last_day)}
            raise Invalid(field, "reminders.overlaps", "", **days)


def page(request: PageRequest) -> Response:
    """Show one's own and one's colleagues' absences, and the deadlines that fall into them."""
    actor, today = actor_of(request), request.today
    form = AbsenceForm(request.db, request)
    if request.form:
        form.accepted()
    near = people_in_units(
        request.db, unit.c.id.in_([entry.unit for entry in actor.posts]), request.now
    )
    coming = select(absences).where(A.person.in_([actor.person, *near]), A.last_day >= today)
    rows = fetch_all(request.db, Absence, coming.order_by(A.first_day, A.id))
    query = clashes(actor.person, today, today + YEAR).order_by(tasks.c.due, tasks.c.id)
    values = {
        "absences": [
            (
                absence,
                stands_in(request.db, absence, max(today, absence.first_day)),
                leave.overlapping(
                    request.db, absence.deputy, max(today, absence.first_day), absence.last_day
                ),
            )
            for absence in rows
        ],
        "clashes": fetch_all(request.db, Clash, query.limit(LISTED)),
        "done": get_action_summary(request.db, request, absences),
        "sets_days": any(may(actor, SET_DAYS, {"id": value}) for value in _units(request)),
    }
    mine = {"me": actor.person, "home": task_home(actor)}
    return render(request, "reminders/absences.html", form=form, **mine, **values)


def save(request: PageRequest) -> Response:
    def work(tx: Change) -> bool | None:
        if "undo" in request.form:
            _undo(tx, request.form["undo"])
        elif "remove" in request.form:
            chosen = select(absences).filter_by(id=parse_id(request.form["remove"]))
            absence = fetch_first(tx.connection, Absence, chosen)
            leave.remove(tx, require(actor_of(request), OWN, absence))
        elif (form := AbsenceForm(tx.connection, request)).accepted():
            names, person = accounts.names(request.site.auth), request.session.person
            deputy_name = names.get(form.deputy.data, "")
            leave.enter(tx, person=person, name=names[person], deputy_name=deputy_name, **form.data)
        else:
            return None
        return True

    done = "check" not in request.form and run_idempotent(request, work)
    return request.redirect(f"{PATH}?done={submission_key(request)}") if done else page(request)


@cached_sql
def _clashes_ahead(person: str, day: date) -> Select[*tuple[Any, ...]]:
    """Select the count and the first of the coming deadlines that fall into an absence.

    There is one row for the person's own absences, and one for those of others.
    """
    subquery = clashes(person, day, day + AHEAD).subquery()
    condition = subquery.c.absent == person
    sums = func.count(subquery.c.id.distinct()), func.min(subquery.c.due)
    return select(func.max(subquery.c.absent), *sums).group_by(condition)


def today(request: PageRequest) -> Iterator[Todo]:
    """Warn of deadlines of the next two weeks that fall into an absence."""
    person, language = request.session.person, request.user.language
    rows = request.db.execute(_clashes_ahead(person, request.today)).all()
    for absent, count, due in rows:
        key = "reminders.today_own" if absent == person else "reminders.today_given"
        action = text(language, "reminders.see_clashes")
        yield Todo(title=text(language, key, count=count), path=PATH, act=action, due=due)


def _units(request: PageRequest) -> list[int | None]:
    """Return the ids of the user's units, and None for the council itself."""
    return [None, *(entry.unit for entry in actor_of(request).posts)]


def _undo(tx: Change, action: str) -> None:
    """Undo the entry or removal of an absence, and notify the deputy whose rights change."""
    result = undoable_changes(tx.connection, action, tx.by.actor)
    if not result:
        raise UserError("data.undone")
    done = tx.undo(result[0])
    if done[-1].table != absences.name:
        raise NotFound
    for row in (
        revision.after or revision.before or {}
        for revision in done
        if revision.table == deputy.name
    ):
        leave.retire_appointment_notice(tx, row["person"], row["first_day"], row["last_day"])
        held = get_or_404(tx.connection, HeldPost, row["post"])
        appointments.notify_of_change(tx, row["person"], get_or_404(tx.connection, Unit, held.unit))
