"""Hands over the periods in which a leaver was to stand in for a colleague."""

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby
from typing import NamedTuple

from sqlalchemy import Connection, Select, func, select

from hub.catalogue import text
from office.council.units import appointments
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights.ability import Action, can_act
from office.kit.rights.tables import absences, deputy, post
from office.kit.tabular.cells import format_value


class Deputyship(NamedTuple):
    """One post for which somebody stands in. An absence has one for each shared unit."""

    holder: str
    first_day: date
    last_day: date
    id: int
    post: int
    unit: int


def _deputyships(connection: Connection, departure: Departure) -> dict[str, list[Deputyship]]:
    """Return the leaver's coming deputyships, with those of one colleague and period together."""
    period = post.c.person, deputy.c.first_day, deputy.c.last_day
    query = select(*period, deputy.c.id, deputy.c.post, post.c.unit).join_from(deputy, post)
    query = query.where(deputy.c.person == departure.person, deputy.c.last_day >= departure.day)
    query = query.where(func.coalesce(post.c.last_day, departure.day) >= departure.day)
    rows = [Deputyship(*row) for row in connection.execute(query.order_by(*period, deputy.c.id))]
    groups = [list(group) for _, group in groupby(rows, lambda row: row[:3])]
    return {str(group[0].id): group for group in groups}


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    own_units = {held.unit for held in departure.after.posts}
    for id, group in _deputyships(connection, departure).items():
        first = group[0]
        members = (person for row in group for person in departure.members(row.unit))
        title = text(
            departure.request.user.language,
            "reminders.held_deputyship",
            name=departure.names.get(first.holder, first.holder),
            first=format_value(first.first_day),
            last=format_value(first.last_day),
        )
        yield Held(
            id=id,
            title=title,
            lost=own_units.isdisjoint(row.unit for row in group),
            receivers=[person for person in dict.fromkeys(members) if person != first.holder],
            otherwise="end",
        )


def _hand_over(tx: Change, departure: Departure, id: str, person: str = "") -> None:
    """Name another deputy for the same days, or with an empty `person` none."""
    group = _deputyships(tx.connection, departure)[id]
    for row in group:
        tx.delete(deputy, row.id)
        if person in departure.members(row.unit):
            named = appointments.NewDeputy(row.post, person, row.first_day, row.last_day)
            appointments.appoint(tx, named)
    for absence in _absences(tx.connection, group[0], departure.person):
        tx.update(absences, absence, deputy=person, deputy_name=departure.names.get(person, ""))


def _absences(connection: Connection, covered: Deputyship, person: str) -> Sequence[int]:
    """Return the ids of the absences for which a person holds this deputyship."""
    query = select(absences.c.id).filter_by(
        person=covered.holder, deputy=person, first_day=covered.first_day, last_day=covered.last_day
    )
    return connection.scalars(query).all()


def _unattended(day: date) -> Select[str]:
    """Select the people who are a present or coming deputy, but cannot work in that unit."""
    covered = post.alias()
    query = select(deputy.c.person).join_from(deputy, covered).where(deputy.c.last_day >= day)
    query = query.where(func.coalesce(covered.c.last_day, day) >= day)
    return query.where(~can_act(Action.WORK, deputy.c.person, day, covered.c.unit))


DEPUTYSHIPS = Holding(
    label="reminders.held_deputyships",
    find=_find,
    columns=[deputy.c.person, absences.c.deputy],
    hand_over=_hand_over,
    end=_hand_over,
    ending="reminders.held_no_deputy",
    unattended=_unattended,
)
