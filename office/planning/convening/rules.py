"""A convening notice's content, the masking of its secret items, and their documents' state."""

import re
from collections.abc import Iterable, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.kinds import ItemStage
from hub.meeting.outside import UNNAMED, without_any_closed_period
from hub.meeting.people import Person
from hub.meeting.sitting.closed_business import heard_now
from hub.meeting.state.meeting import Meeting

# The programme's columns in millimetres, by how many it has: number, item and presenter.
COLUMN_WIDTHS = {1: (165,), 2: (15, 150), 3: (15, 100, 50)}


class AgendaEntry(Struct, frozen=True, kw_only=True):
    """An agenda item under the number that the hall's screens give it."""

    item: str
    number: int
    sitting: str = ""
    title: str = ""
    presenter: str = ""
    parent: str | None = None
    secret: bool = False


class Event(Struct, frozen=True, kw_only=True):
    """A sitting; times are ISO texts in the hall's zone, with or without an hour."""

    id: str
    title: str
    starts: str
    ends: str

    @property
    def day(self) -> date:
        return date.fromisoformat(self.starts[:10])


class Details(Struct, frozen=True, kw_only=True):
    """What the clerk adds to the session's own facts."""

    day: date
    answer_by: date
    number: str = ""
    place: str = ""
    signer_post: str = ""
    signer: str = ""
    note: str = ""


class Wording(Struct, frozen=True):
    """A notice that the clerk has reworded. `text` has placeholders for name and programme."""

    title: str
    text: str
    recipients: tuple[str, ...]


class Summons(Struct, frozen=True, kw_only=True):
    """The content of a notice that is the same for all delegates.

    If it differs from the one that was sent, the notice has changed.
    """

    council: str
    session: str
    venue: str
    mark: str  # of a rehearsal or demonstration
    details: Details
    events: tuple[Event, ...]
    lines: tuple[AgendaEntry, ...]
    template: str | None = None
    wording: Wording | None = None  # takes the template's place

    @property
    def first_day(self) -> date:
        return self.events[0].day

    @property
    def last_day(self) -> date:
        return date.fromisoformat(max(max(event.starts, event.ends) for event in self.events)[:10])

    @property
    def blanks(self) -> list[str]:
        return blanks_in(self.venue, self.details.place, self.details.signer)

    def masked(self, secret: Iterable[str | None]) -> Summons:
        """Return the notice with these items masked.

        If that hides anything new, the clerk's wording is dropped too, since it may name them.
        """
        entries = _masked(self.lines, secret)
        return self if entries == self.lines else replace(self, lines=entries, wording=None)

    def by_event(self) -> list[tuple[Event | None, list[AgendaEntry]]]:
        """Return each sitting with its items, and last those of no dated sitting."""
        dated = {event.id for event in self.events}
        rest = [entry for entry in self.lines if entry.sitting not in dated]
        sittings = [
            (event, [entry for entry in self.lines if entry.sitting == event.id])
            for event in self.events
        ]
        return [*sittings, (None, rest)] if rest else [*sittings]


def blanks_in(venue: str, place: str, signer: str) -> list[str]:
    """Return the names of the fields that are empty or hold only dots."""
    fields = {"venue": venue, "place": place, "signer": signer}
    return [name for name, value in fields.items() if not any(map(str.isalnum, value))]


def signer_fields(person: Person) -> dict[str, str]:
    """Return a signer's name and post. An empty post stands for the council's chair."""
    return {"signer": person.name, "signer_post": post_of(person.title)}


def post_of(title: str) -> str:
    """Return "Phó Chủ tịch" for a vice-chair's title, and otherwise an empty post."""
    return "Phó Chủ tịch" if re.search(r"(?i)phó chủ tịch|\bPCT\b", title) else ""


def agenda_entries(meeting: Meeting, on_paper: Iterable[str]) -> tuple[AgendaEntry, ...]:
    """Return the agenda for use outside the hall: no dropped items, and secret ones masked."""
    known = without_any_closed_period(meeting).items
    unnamed = (key for key, item in known.items() if item.title == UNNAMED)
    entries = (
        AgendaEntry(
            item=item.id,
            number=number,
            sitting=item.sitting,
            title=item.title,
            presenter=item.presenter,
            parent=item.parent,
        )
        for number, item in enumerate((known[key] for key in meeting.agenda), 1)
        if item.stage is not ItemStage.DROPPED
    )
    return _masked(entries, (*on_paper, *unnamed, *heard_now(meeting)))


def events_of(meeting: Meeting) -> tuple[Event, ...]:
    """Return the sittings that have a date; without any, the session's own days."""
    session = meeting.session
    dated = [
        Event(id=sitting.id, title=sitting.title, starts=sitting.starts, ends=sitting.ends)
        for sitting in meeting.sittings.values()
        if sitting.starts
    ]
    if not dated and session.starts:
        return (Event(id="session", title="", starts=session.starts, ends=session.ends),)
    return tuple(sorted(dated, key=lambda event: event.starts))


def opening_of(events: Sequence[Event]) -> str:
    """Return when the first of a session's sittings starts, or "" if it has none."""
    return events[0].starts if events else ""


def cancelled_by(now: Sequence[Event], earlier: Iterable[Event]) -> list[Event]:
    """Return the `earlier` events that are not among those of `now`, for calendars to cancel."""
    kept = {event.id for event in now}
    return [event for event in earlier if event.id not in kept]


def readiness(
    entry: AgendaEntry,
    issued: int,
    total: int,
    days_late: int | None,
    *,
    lacks: bool,
    partial: bool = False,
) -> str:
    """Return the state of an item's documents. All but `ready` and `none` need attention.

    `issued` of its `total` documents are sent, `lacks` says that a required one is missing, and
    `partial` that one reached only some delegates. `days_late` is None once the session has begun:
    from then on the dossiers report what is missing.
    """
    if entry.secret:
        return "secret"
    if partial:
        return "partial"
    if issued == total and (days_late is None or not lacks):
        return "ready" if total and not lacks else "none"
    if days_late is not None and days_late > 0:
        return "late"
    return "unissued" if issued < total else "missing"


def _masked(
    entries: Iterable[AgendaEntry], secret: Iterable[str | None]
) -> tuple[AgendaEntry, ...]:
    """Leave only number and sitting of each secret item, and of its parts."""
    hidden = set(secret) - {None}
    return tuple(
        AgendaEntry(item=entry.item, number=entry.number, sitting=entry.sitting, secret=True)
        if hidden & {entry.item, entry.parent}
        else entry
        for entry in entries
    )
