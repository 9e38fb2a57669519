"""Collects all slices' calendar entries, filters them for a reader, and stores who sees them."""

from datetime import date

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import chunked
from db.reader import read_connection
from hub.catalogue import LANGUAGES
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.calendar_entries import CALENDAR_ENTRIES, Audience, CalendarEntry, CalendarQuery
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.registry import implementations_of
from office.kit.rights import actor_of
from office.planning.calendars.calendar_entries import is_invited
from office.planning.calendars.rules import wording_of
from office.planning.calendars.tables import AudienceChoice, choices


def query_for(request: PageRequest, first: date, last: date) -> CalendarQuery:
    return CalendarQuery(
        site=request.site,
        first=first,
        last=last,
        language=request.user.language,
        actor=actor_of(request),
        roles=request.user.roles_by_session(),
    )


def own_entries(query: CalendarQuery) -> list[CalendarEntry]:
    """Return the entries that the query's actor attends."""
    return [entry for entry in _collect(query) if entry.mine]


def invited_entries(query: CalendarQuery) -> list[CalendarEntry]:
    """Return the actor's own entries, and the meetings that they have declined."""
    return [entry for entry in _collect(query) if is_invited(entry)]


def council_entries(query: CalendarQuery) -> list[CalendarEntry]:
    """Return the entries that a delegate or an official of the council may know of."""
    return [
        entry
        for entry in _with_choices(query)
        if entry.mine or entry.readable or entry.audience >= Audience.COUNCIL
    ]


def shared_entries(site: Site, first: date, last: date, audience: Audience) -> list[CalendarEntry]:
    """Return the entries that are shared with an audience, for paper or the portal.

    The result does not depend on who asks. Cancelled entries are left out.
    """
    query = CalendarQuery(site=site, first=first, last=last, language=LANGUAGES[0])
    return [
        entry
        for entry in _with_choices(query)
        if entry.audience >= audience and not entry.cancelled
    ]


def choose_audience(tx: Change, entry: CalendarEntry, audience: Audience) -> None:
    """Store who may see an entry as it is worded now, in place of any earlier choice."""
    forget_choice(tx, entry.key)
    tx.insert(choices, entry=entry.key, audience=audience.value, wording=wording_of(entry))


def forget_choice(tx: Change, key: str) -> None:
    if choice := tx.connection.scalar(select(choices.c.id).filter_by(entry=key)):
        tx.delete(choices, choice)


def _collect(query: CalendarQuery) -> list[CalendarEntry]:
    """Return the entries of all active slices, in the order of their start."""
    hooks = implementations_of(CALENDAR_ENTRIES)
    connection = read_connection(query.site.office)
    entries = [entry for hook in hooks for entry in hook(connection, query)]
    return sorted(entries, key=lambda entry: (entry.starts, entry.key))


def _with_choices(query: CalendarQuery) -> list[CalendarEntry]:
    """Return all entries, each with the audience that was chosen for it.

    A choice that widens the audience holds only while the wording is the same. So these entries are
    always read in Vietnamese.
    """
    entries = {entry.key: entry for entry in _collect(replace(query, language=LANGUAGES[0]))}
    connection = read_connection(query.site.office)
    chosen = [
        choice
        for keys in chunked(list(entries))
        for choice in fetch_all(
            connection, AudienceChoice, select(choices).where(choices.c.entry.in_(keys))
        )
    ]
    for choice in chosen:
        entry = entries[choice.entry]
        is_same_wording = choice.wording == wording_of(entry)
        narrows = choice.audience < entry.audience
        holds = is_same_wording or narrows
        audience = Audience(choice.audience) if holds else entry.audience
        entries[choice.entry] = replace(entry, audience=audience, choice=choice.id)
    return list(entries.values())
