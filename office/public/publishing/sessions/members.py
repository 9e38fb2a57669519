"""Brings the published delegates up to date with the roster."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from hashlib import sha256

from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.council.places.queries import gazetteer
from office.council.roster.queries import is_complete, roster_on
from office.council.roster.rules import Roster
from office.council.roster.tables import mandates
from office.council.roster.titles import shown_title
from office.kit.derived_columns import name_key, text_key
from office.kit.tabular.words import normalize_text
from office.public.publishing.sessions.shapes import Delegate, Session


def delegate_key(person: str) -> str:
    """Return a person's key in addresses. Their id names their account, so it is not shown."""
    return sha256(f"delegate {person}".encode()).hexdigest()[:10]


def public_roster(connection: Connection, latest: Session, day: date) -> Roster | None:
    """Return the roster that takes the place of the `latest` published session's roll.

    Return None if the day has no complete roster. A mandate that ended in that session stays ended,
    even before the roster is updated.
    """
    roster = roster_on(connection, day)
    if not (roster and is_complete(connection, roster, latest.term, len(latest.delegates))):
        return None
    left = {delegate.key for delegate in latest.delegates if not delegate.in_office}
    began = max([latest.starts, *(sitting.starts[:10] for sitting in latest.sittings[:1])])
    rows = connection.execute(select(mandates.c.person, mandates.c.first_day))
    left -= {delegate_key(person) for person, first in rows if began < str(first) <= str(day)}
    serving = (member for member in roster.delegates if delegate_key(member.person) not in left)
    return replace(roster, delegates=tuple(serving))


def by_roster(
    connection: Connection, published: Sequence[Delegate], roster: Roster
) -> list[Delegate]:
    """Return the roster's delegates with their published attendance, then the former ones."""
    former = {delegate.key: delegate for delegate in published}
    serving = []
    for member in sorted(
        roster.delegates, key=lambda seat: (text_key(seat.group), name_key(seat.name))
    ):
        delegate = Delegate(
            key=delegate_key(member.person),
            name=member.name,
            title=shown_title(member, roster.officers),
            group=member.group,
            constituency=(member.constituency,) if member.constituency else (),
        )
        known = former.pop(delegate.key, delegate)
        serving.append(replace(delegate, attended=known.attended, sittings=known.sittings))
    return [
        *with_communes(connection, serving, roster.day),
        *(replace(delegate, in_office=False) for delegate in former.values()),
    ]


def with_communes(
    connection: Connection, delegates: Iterable[Delegate], day: date
) -> Iterator[Delegate]:
    """Yield the delegates with their constituency set to the communes assigned to their group.

    A delegate whose group has no communes keeps the constituency that they had.
    """
    met: dict[str, list[str]] = {}
    for commune in sorted(
        gazetteer(connection).by_id.values(), key=lambda entry: text_key(entry.name)
    ):
        if commune.group_name and commune.exists(day):
            met.setdefault(normalize_text(commune.group_name), []).append(commune.title)
    return (
        replace(
            delegate,
            constituency=tuple(met.get(normalize_text(delegate.group), delegate.constituency)),
        )
        for delegate in delegates
    )
