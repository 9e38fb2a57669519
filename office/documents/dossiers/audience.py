"""Whom a version was issued to, and which of them have opened it."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from hub.meeting.sitting.names import sort_key
from office.documents.dossiers.folders import awaits_vote, recipients_by_document
from office.documents.tables import openings

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from sqlalchemy import Connection

    from hub.meeting.people import Group, Person
    from hub.meeting.state.meeting import Meeting
    from office.documents.dossiers.folders import Folder, Version


class Reach(NamedTuple):
    opened: int
    people: int

    @property
    def unopened(self) -> int:
        return self.people - self.opened


def audience_of(connection: Connection, meeting: Meeting, row: Version) -> list[Person]:
    """Return who should open a version: the delegates in office, or those who were named."""
    named = set() if row.to_all else recipients_by_document(connection, [row])[row.document]
    return [
        person
        for person in meeting.people.values()
        if (person.mandate if row.to_all else person.id in named)
    ]


def openers_of(connection: Connection, version: int) -> set[str]:
    return set(connection.scalars(select(openings.c.person).filter_by(version=version)))


def reach_of(connection: Connection, meeting: Meeting, rows: Sequence[Version]) -> dict[int, Reach]:
    """Count for many versions at once; every page of the office does so for "Việc hôm nay"."""
    delegates = [person.id for person in meeting.people.values() if person.mandate]
    for_all = [row.id for row in rows if row.to_all]
    counted = select(openings.c.version, func.count()).group_by(openings.c.version)
    query = counted.where(openings.c.version.in_(for_all), openings.c.person.in_(delegates))
    opened: dict[int, int] = dict(connection.execute(query).all())
    reach = {id: Reach(opened.get(id, 0), len(delegates)) for id in for_all}
    for row in rows:
        if not row.to_all:
            people = {person.id for person in audience_of(connection, meeting, row)}
            reach[row.id] = Reach(len(people & openers_of(connection, row.id)), len(people))
    return reach


def before_votes(meeting: Meeting, folders: Iterable[Folder]) -> list[Version]:
    """Return what delegates have yet to vote on: the first issued paper of each such item."""
    firsts = (
        next((paper.issued for paper in folder.papers if paper.issued), None)
        for folder in folders
        if folder.papers and awaits_vote(meeting, folder)
    )
    return [row for row in firsts if row]


def by_group(meeting: Meeting, people: Iterable[Person]) -> list[tuple[Group | None, list[Person]]]:
    """Return people by their delegate group, and last those who have none."""
    members: dict[Group | None, list[Person]] = {
        group: [] for group in (*meeting.groups.values(), None)
    }
    for person in sorted(people, key=lambda entry: sort_key(entry.name)):
        members[meeting.groups.get(person.group or "")].append(person)
    return [(group, own) for group, own in members.items() if own]
