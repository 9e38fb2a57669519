"""Giving, changing and removing an appointment: a post in a unit, or a deputyship for a post."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from sqlalchemy import Connection, Table, select

from hub.clock import localtime
from office.kit.changes import Change
from office.kit.notices import notify
from office.kit.rights import Policy
from office.kit.rights.ability import Action, require_able
from office.kit.rights.actors import deputy_in_force, post_in_force
from office.kit.rights.departures import notices_of
from office.kit.rights.tables import deputy, post, unit
from office.units.forms import AppointmentForm, DeputyForm, PostForm
from office.units.permissions import KEEP, NAME_DEPUTY
from office.units.queries import row_of

Values = Mapping[Any, Any]


class Kind(NamedTuple):
    """`table` has a column named after `parent`; the policy is asked about the parent's row."""

    table: Table
    parent: Table
    form: type[AppointmentForm]
    policy: Policy


POST = Kind(post, unit, PostForm, KEEP)
DEPUTY = Kind(deputy, post, DeputyForm, NAME_DEPUTY)


def appoint(tx: Change, kind: Kind, values: Values) -> int:
    """Add an appointment and tell the person; at once by mail if it holds from today."""
    its_post = values if kind is POST else row_of(tx.connection, post, values["post"])
    first, last = values["first_day"], values.get("last_day")
    today = localtime(tx.now).date()
    if kind is DEPUTY:
        require_able(
            tx.connection, Action.WORK, values["person"], max(first, today), its_post["unit"]
        )
    id = int(tx.insert(kind.table, **values))
    holds = select(post.c.id).join(unit).where(post_in_force(today))
    if kind is DEPUTY:
        holds = holds.join(deputy, deputy.c.post == post.c.id).where(deputy_in_force(today))
    opens_unit = tx.connection.scalar(holds.where(kind.table.c.id == id))
    notify(
        tx.connection,
        values["person"],
        f"units.{kind.table.name}_given",
        tx.now,
        link=f"/office/units/{its_post['unit']}"
        if opens_unit
        else notices_of(tx, values["person"]),
        due=first,
        title=its_post["title"],
        unit=row_of(tx.connection, unit, its_post["unit"])["name"],
        days=" – ".join(f"{day:%d/%m/%Y}" for day in (first, last) if day),
    )
    return id


def remove(tx: Change, kind: Kind, id: int) -> None:
    """Delete an appointment; a post takes its deputies along."""
    if kind is POST:
        for entry in tx.connection.scalars(select(deputy.c.id).where(deputy.c.post == id)).all():
            tx.delete(deputy, entry)
    tx.delete(kind.table, id)


def notify_of_change(tx: Change, person: str, its_unit: Values) -> None:
    """Tell somebody that what they were given is no longer as they were told."""
    link = notices_of(tx, person)
    notify(tx.connection, person, "units.changed", tx.now, link=link, unit=its_unit["name"])


def unit_of(connection: Connection, kind: Kind, parent: Values) -> Values:
    """Return the unit in which an appointment under this parent is held."""
    return parent if kind is POST else row_of(connection, unit, parent["unit"])
