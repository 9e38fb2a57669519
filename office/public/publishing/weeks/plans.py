"""Reads when and where the entries of the weekly schedule take place now."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, Table, Text, cast, literal, select

from hub.catalogue import LANGUAGES, text
from office.casework.letters.reception.tables import days
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.tables import meetings
from office.kit.fingerprints import fingerprint_of
from office.kit.search.sources import joined
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.tables import visits
from office.planning.calendars.tables import choices, manual_entries
from office.public.publishing.tables import sitting_plans

OF_JOURNALS = choices.c.entry.startswith("session-") | choices.c.entry.startswith("meeting-")


class Plan(NamedTuple):
    """An entry's times as in the calendar, and fingerprints of its words."""

    starts: str  # empty if it is gone
    ends: str
    place: str
    title: str = ""  # empty if nobody types it
    attendees: str = ""


def plans(connection: Connection) -> dict[int, Plan | None]:
    """Return the plans by the choice that shared them, except what was deleted or cancelled.

    A sitting has None while it is as it was then.
    """
    noted = select(choices.c.id, *sitting_plans.c["starts", "ends", "place", "title"])
    noted = noted.outerjoin(sitting_plans, sitting_plans.c.choice == choices.c.id)
    sittings = {
        id: Plan(starts, *rest) if starts else None
        for id, starts, *rest in connection.execute(noted.where(OF_JOURNALS))
        if starts != ""
    }
    return sittings | dict(_in_registers(connection))


def _in_registers(connection: Connection) -> Iterator[tuple[int, Plan]]:
    """Yield the plans of added lines, days of reception, voters' meetings and field visits."""
    added = select(choices.c.id, *manual_entries.c["day", "starts", "last_day", "ends"])
    added = added.add_columns(*manual_entries.c["place", "title", "attendees"]).where(
        _shares("line", manual_entries)
    )
    for id, day, starts, last_day, ends, *words in connection.execute(added):
        yield id, Plan(_at(day, starts), _at(last_day or day, ends), *map(fingerprint_of, words))

    held = select(choices.c.id, *days.c["day", "starts", "ends", "place"])
    held = held.where(_shares("reception", days), ~days.c.cancelled)
    for id, day, starts, ends, place in connection.execute(held):
        yield id, Plan(_at(day, starts), _at(day, ends), fingerprint_of(place))

    met = select(choices.c.id, *meetings.c["day", "hour", "ends", "online", "venue", "place"])
    met = met.where(_shares("voter-meeting", meetings), meetings.c.state != Stage.CANCELLED)
    for id, day, starts, ends, online, venue, commune in connection.execute(met):
        place = joined(text(LANGUAGES[0], "meetings.online") if online else "", venue) or commune
        yield id, Plan(_at(day, starts), _at(day, ends), fingerprint_of(place))

    visited = select(choices.c.id, *visits.c["day", "departure", "place"])
    visited = visited.where(_shares("visit", visits), visits.c.state != State.CANCELLED)
    for id, day, departure, place in connection.execute(visited):
        yield id, Plan(_at(day, departure), "", fingerprint_of(place))


def _shares(kind: str, table: Table) -> ColumnElement[bool]:
    return choices.c.entry == literal(f"{kind}-") + cast(table.c.id, Text)


def _at(day: date, hour: str) -> str:
    return f"{day}T{hour}" if hour else str(day)
