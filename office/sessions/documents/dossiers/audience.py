"""Finds whom a version was issued to, and which of them have opened it."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sqlalchemy import Connection, func, select

from hub.meeting.people import Group, Person
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.meeting import Meeting
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    Folder,
    awaits_vote,
    recipients_by_document,
)
from office.sessions.documents.tables import openings


class Reach(NamedTuple):
    opened: int
    people: int

    @property
    def unopened(self) -> int:
        return self.people - self.opened


def audience_of(connection: Connection, meeting: Meeting, version: DossierVersion) -> list[Person]:
    named = (
        set() if version.to_all else recipients_by_document(connection, [version])[version.document]
    )
    return [
        person
        for person in meeting.people.values()
        if (person.mandate if version.to_all else person.id in named)
    ]


def openers_of(connection: Connection, version: int) -> set[str]:
    return set(connection.scalars(select(openings.c.person).filter_by(version=version)))


def reach_of(
    connection: Connection, meeting: Meeting, versions: Sequence[DossierVersion]
) -> dict[int, Reach]:
    """Count the readers and openers of many versions at once.

    Every page of the office asks this for "Việc hôm nay".
    """
    delegates = [person.id for person in meeting.people.values() if person.mandate]
    for_all = [version.id for version in versions if version.to_all]
    counted = select(openings.c.version, func.count()).group_by(openings.c.version)
    query = counted.where(openings.c.version.in_(for_all), openings.c.person.in_(delegates))
    opened: dict[int, int] = dict(connection.execute(query).all())
    reach = {id: Reach(opened.get(id, 0), len(delegates)) for id in for_all}
    for version in versions:
        if not version.to_all:
            people = {person.id for person in audience_of(connection, meeting, version)}
            reach[version.id] = Reach(len(people & openers_of(connection, version.id)), len(people))
    return reach


def before_votes(meeting: Meeting, folders: Iterable[Folder]) -> list[DossierVersion]:
    firsts = (
        next((document.issued for document in folder.documents if document.issued), None)
        for folder in folders
        if folder.documents and awaits_vote(meeting, folder)
    )
    return [version for version in firsts if version]


def by_group(meeting: Meeting, people: Iterable[Person]) -> list[tuple[Group | None, list[Person]]]:
    members: dict[Group | None, list[Person]] = {
        group: [] for group in (*meeting.groups.values(), None)
    }
    for person in sorted(people, key=lambda entry: sort_key(entry.name)):
        members[meeting.groups.get(person.group or "")].append(person)
    return [(group, in_group) for group, in_group in members.items() if in_group]
