"""Corrects the delegates' keys in published sessions after a mix-up of two people.

The roster, the council's register of delegates, may have taken two people for one. A parting
separates them from a certain day on, and rejoining undoes it.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.council.roster.partings import list_partings
from office.council.roster.tables import mandates
from office.public.publishing.sessions.members import delegate_key
from office.public.publishing.sessions.shapes import Delegate, Session


class KeyChange(NamedTuple):
    """In the sessions from `first_day` and before `end`, the key `old` means `new`."""

    old: str
    new: str
    first_day: date
    end: date = date.max


def key_changes(connection: Connection) -> list[KeyChange]:
    """Return the changes of key that the roster's partings cause, in the order to apply them."""
    partings = list_partings(connection)
    if not partings:
        return []
    begun = select(mandates.c.person, mandates.c.first_day)
    rows = connection.execute(
        begun.where(mandates.c.person.in_(parting.earlier for parting in partings))
    ).all()
    changes = []
    for parting in partings:
        earlier, later = delegate_key(parting.earlier), delegate_key(parting.later)
        if parting.rejoined:
            changes.append(KeyChange(later, earlier, date.min))
            continue
        # The earlier person may be elected again.
        days = (day for person, day in rows if person == parting.earlier)
        end = min((day for day in days if day > parting.day), default=date.max)
        changes.append(KeyChange(earlier, later, parting.day, end))
    return changes


def with_key_changes(session: Session, day: date, changes: Iterable[KeyChange]) -> Session:
    """Return a session of a day under the keys that its delegates have now."""
    for change in changes:
        if change.first_day <= day < change.end and change.old in session.delegate_by_key:
            session = _rekeyed(session, change.old, change.new)
    return session


def _rekeyed(session: Session, old: str, new: str) -> Session:
    def key(value: str) -> str:
        return new if value == old else value

    def keyed(values: Mapping[str, str]) -> dict[str, str]:
        return {key(delegate): value for delegate, value in values.items()}

    roll: dict[str, Delegate] = {}
    for delegate in session.delegates:
        entry = replace(delegate, key=key(delegate.key))
        if other := roll.get(entry.key):  # the id was corrected while the session sat
            sittings = max(entry.sittings, other.sittings, entry.attended + other.attended)
            sittings = min(sittings, len(session.sittings))
            attended = min(entry.attended + other.attended, sittings)
            in_office = entry.in_office or other.in_office
            entry = replace(entry, attended=attended, sittings=sittings, in_office=in_office)
        roll[entry.key] = entry
    votes = (
        replace(
            vote,
            names=vote.names and keyed(vote.names),
            unreached_names=keyed(vote.unreached_names),
        )
        for vote in session.votes
    )
    return replace(
        session,
        delegates=tuple(roll.values()),
        votes=tuple(votes),
        speeches=tuple(
            replace(speech, delegate=key(speech.delegate)) for speech in session.speeches
        ),
        questions=tuple(
            replace(question, delegate=key(question.delegate)) for question in session.questions
        ),
    )
