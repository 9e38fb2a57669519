"""Hands the coming reception days of a departing delegate over to another host."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Select, select

from office.casework.letters.reception import schedule
from office.casework.letters.reception.paths import SCHEDULE
from office.casework.letters.reception.tables import ReceptionDay, days
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights.ability import Action, can_act, find_unable
from office.kit.tabular.cells import format_value
from office.sessions.members.rules import roster_of
from office.sessions.session.membership.queries import council_on


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the coming reception days that the leaver hosts.

    Citizens may have booked a day, so it gets another host and is not cancelled.
    """
    query = select(days).filter_by(person=departure.person, cancelled=False)
    query = query.where(days.c.day > departure.request.today, days.c.day >= departure.day)
    coming = fetch_all(connection, ReceptionDay, query.order_by(days.c.day, days.c.id))
    if not coming:
        return
    roster = roster_of(council_on(connection, departure.request.site, departure.day))
    unable = find_unable(connection, departure.request.site, Action.SERVE, departure.day)
    leaders_first = sorted(roster, key=lambda delegate: not delegate.leads)
    serving = [delegate.id for delegate in leaders_first if delegate.id not in unable]
    staying = set(departure.staying)
    able = [person for person in serving if person in staying]
    for reception in coming:
        yield Held(
            id=str(reception.id),
            title=f"{format_value(reception.day)} · {reception.place}",
            path=f"{SCHEDULE}/{reception.id}",
            lost=departure.closing or departure.person not in serving,
            receivers=able,
            heir=departure.head(able) or next(iter(able), ""),
        )


def _hand_over(tx: Change, departure: Departure, id: str, person: str) -> None:
    council = council_on(tx.connection, departure.request.site, departure.day)
    schedule.amend(tx, int(id), person=person, host=schedule.host_named(council.people[person]))


def _unattended(day: date) -> Select[str]:
    """Select the hosts of the days after `day` who can no longer act on it."""
    coming = select(days.c.person).where(schedule.HELD, days.c.day > day)
    return coming.where(~can_act(Action.SERVE, days.c.person, day))


HOLDING = Holding(
    label="reception.title",
    find=_find,
    columns=[days.c.person],
    hand_over=_hand_over,
    unowned="reception.held_later",
    unattended=_unattended,
)
