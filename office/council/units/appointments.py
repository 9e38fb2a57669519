"""Giving, changing and removing an appointment: a post in a unit, or a deputyship for a post."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, Table, select

from hub.clock import localtime
from hub.errors import UserError
from office.council.units.forms import AppointmentForm, DeputyForm, PostForm
from office.council.units.permissions import KEEP, NAME_DEPUTY
from office.council.units.queries import get_by_id
from office.council.units.tables import DeputyAppointment
from office.kit.changes import Change, history
from office.kit.notices import notify
from office.kit.notices.mail import is_outdated
from office.kit.notices.tables import Notice
from office.kit.notices.withdrawal import delete_unread
from office.kit.rights import Policy
from office.kit.rights.ability import Action, require_able
from office.kit.rights.actors import deputy_in_force, has_needed_mandate, post_in_force
from office.kit.rights.departures import notices_of
from office.kit.rights.tables import HeldPost, Unit, deputy, post, unit

Appointment = HeldPost | DeputyAppointment


class AppointmentKind(NamedTuple):
    """A kind of appointment, and the parent to which it belongs: a unit or a post.

    Its table has a column named after the parent's table. The policy is checked on the parent.
    """

    table: Table
    parent: Table
    form: type[AppointmentForm]
    policy: Policy


POST = AppointmentKind(post, unit, PostForm, KEEP)
DEPUTY = AppointmentKind(deputy, post, DeputyForm, NAME_DEPUTY)


class NewPost(NamedTuple):
    unit: int
    person: str
    title: str
    rank: str
    first_day: date
    last_day: date | None = None


class NewDeputy(NamedTuple):
    post: int
    person: str
    first_day: date
    last_day: date


def appoint(tx: Change, new: NewPost | NewDeputy) -> int:
    """Add an appointment, notify the person, and return its id.

    The notice is mailed at once if the appointment holds from today.
    """
    first, last = new.first_day, new.last_day
    today = localtime(tx.now).date()
    if isinstance(new, NewPost):
        kind, unit_id, title = POST, new.unit, new.title
    else:
        held = get_by_id(tx.connection, HeldPost, new.post)
        kind, unit_id, title = DEPUTY, held.unit, held.title
        require_able(tx.connection, Action.WORK, new.person, max(first, today), unit_id)
    id = int(tx.insert(kind.table, **new._asdict()))
    if kind is POST:
        _require_mandate(tx.connection, id, max(first, min(today, last or today)))
    holds = select(post.c.id).join(unit).where(post_in_force(today))
    if kind is DEPUTY:
        holds = holds.join(deputy, deputy.c.post == post.c.id).where(deputy_in_force(today))
    opens_unit = tx.connection.scalar(holds.where(kind.table.c.id == id))
    notify(
        tx.connection,
        new.person,
        f"units.{kind.table.name}_given",
        tx.now,
        link=f"/office/units/{unit_id}" if opens_unit else notices_of(tx, new.person),
        due=first,
        title=title,
        unit=get_by_id(tx.connection, Unit, unit_id).name,
        days=format_days(first, last),
    )
    return id


def format_days(first: date, last: date | None) -> str:
    return " – ".join(f"{day:%d/%m/%Y}" for day in (first, last) if day)


def _require_mandate(connection: Connection, id: int, day: date) -> None:
    """Refuse a post in one of the council's bodies whose holder is no delegate on a day."""
    query = select(post.c.id).filter_by(id=id).where(has_needed_mandate(post.c.person, day))
    if connection.scalar(query) is None:
        raise UserError("units.needs_mandate", day=f"{day:%d/%m/%Y}")


def remove(tx: Change, kind: AppointmentKind, id: int) -> None:
    """Delete an appointment; a post takes its deputies along."""
    if kind is POST:
        for entry in tx.connection.scalars(select(deputy.c.id).where(deputy.c.post == id)).all():
            remove(tx, DEPUTY, entry)
    people = tx.connection.scalars(select(kind.table.c.person).filter_by(id=id)).all()
    given_at = min((logged.at for logged in history(tx.connection, kind.table, id)), default=tx.now)
    tx.delete(kind.table, id)
    for person in people:
        drop_void_notices(tx, person, given_at)


def drop_void_notices(tx: Change, person: str, since: int) -> None:
    """Delete somebody's unread notices of appointments that they no longer have.

    Those of work that is no longer theirs go too, if they came at the time `since` or later.
    """
    kinds = {f"units.{kind.table.name}_given": kind for kind in (POST, DEPUTY)}

    def is_void(notice: Notice) -> bool:
        if kind := kinds.get(notice.key):
            told = notice.facts["title"], notice.facts["unit"], notice.facts["days"]
            return told not in _appointments_of(tx.connection, kind, person)
        is_work = notice.at >= since and notice.link.startswith("/office/")
        return is_work and is_outdated(tx.connection, notice, tx.now)

    delete_unread(tx.connection, person, is_void)


def _appointments_of(
    connection: Connection, kind: AppointmentKind, person: str
) -> set[tuple[str, str, str]]:
    query = select(post.c.title, unit.c.name, *kind.table.c["first_day", "last_day"])
    query = query.select_from(post.join(unit) if kind is POST else deputy.join(post).join(unit))
    rows = connection.execute(query.where(kind.table.c.person == person))
    return {(title, name, format_days(first, last)) for title, name, first, last in rows}


def notify_of_change(tx: Change, person: str, its_unit: Unit) -> None:
    drop_void_notices(tx, person, tx.now)
    link = notices_of(tx, person)
    notify(tx.connection, person, "units.changed", tx.now, link=link, unit=its_unit.name)


def unit_of(connection: Connection, parent: Unit | HeldPost) -> Unit:
    return parent if isinstance(parent, Unit) else get_by_id(connection, Unit, parent.unit)
