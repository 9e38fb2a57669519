"""Decides which business is closed, and to whom. Exports and the office both ask here.

An item is closed once it was added, started, spoken on or voted on in a closed period, whichever of
the two began first. It opens when the council takes it up in public. One that was decided in
private opens only with a public vote on it. A heading is closed while one of its parts is.
"""

from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet

from msgspec import Struct

from hub.meeting.agenda.agenda_tree import BEGUN
from hub.meeting.base import HALL, SECOND
from hub.meeting.kinds import AttendanceKind
from hub.meeting.outside import without_any_closed_period, without_closed_periods
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import ATTENDING, REMOTE
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.state.host_state import Note
from hub.meeting.state.meeting import Item, Meeting, Stretch
from hub.meeting.state.privacy_state import ClosedPeriod, Matter
from hub.meeting.state.vote_state import Vote
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.drafts import drafts

type Periods = frozenset[int]  # indexes into `meeting.privacy.veils`

NEVER_SHUT_OUT = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK})
_VIEWERS = {
    Role.DELEGATE: ViewerKind.FLOOR,
    Role.INVITEE: ViewerKind.GUEST,
    Role.BEHALF: ViewerKind.GUEST,
    Role.ROOM_OPERATOR: ViewerKind.GUEST,
    Role.OBSERVER: ViewerKind.OBSERVER,
}
MOVING_ON = 60 * SECOND  # what a chair needs to leave the last public item


class ClosedTime(Struct, frozen=True):
    """A time in private, by the clock. What was issued then is closed, unless its item `opened`."""

    since: int
    until: int | None
    opened: frozenset[str]


class ClosedBusiness(Struct, frozen=True, kw_only=True):
    """What is kept from somebody who missed some closed periods."""

    items: dict[str, int] = {}  # each with the number of the last event before it was closed
    unnamed: frozenset[str] = frozenset()  # the items that an export does not even list
    times: tuple[ClosedTime, ...] = ()
    on_paper: frozenset[str] = frozenset()  # being heard now, so kept from everybody

    def covers(self, note: Note) -> bool:
        """Return whether a note was written on an item after that became closed."""
        return note.version > self.items.get(note.item, note.version)


def every_period(meeting: Meeting) -> Periods:
    """Return the periods that the public has missed."""
    return frozenset(range(len(meeting.privacy.veils)))


def missed_by(meeting: Meeting, person: str, roles: AbstractSet[Role] = frozenset()) -> Periods:
    """Return the closed periods that shut a person out, by their role and place at the time.

    `roles` are those that they hold now, such as a clerk who is not on the session's list.
    """
    if roles & NEVER_SHUT_OUT:
        return frozenset()
    veils = enumerate(meeting.privacy.veils)
    return frozenset(index for index, veil in veils if not _was_admitted(veil, person))


def as_known(meeting: Meeting, missed: Periods) -> Meeting:
    """Return the meeting as somebody knows it who missed these periods."""
    if missed == every_period(meeting):
        return without_any_closed_period(meeting)
    return without_closed_periods(meeting, missed)


def heard_now(meeting: Meeting) -> frozenset[str]:
    """Return the item that the hall deals with in private just now, and its headings."""
    item = meeting.rooms[HALL].item if sits_in_private(meeting) else None
    return frozenset(_with_headings(meeting, filter(None, (item,))))


def closed_business(meeting: Meeting, missed: Periods) -> ClosedBusiness:
    """Return what is kept from somebody who missed these periods."""
    veils = [meeting.privacy.veils[index] for index in sorted(missed)]
    aired = {
        matter: airing.number
        for airing in meeting.privacy.airings
        if not any(veil.covers(airing.number) for veil in veils)
        for matter in airing.matters
    }
    taken_up = {key for kind, key in aired if kind == "item" and key}
    unnamed = set(_left_in_closed_sittings(meeting, missed)) - taken_up
    items, times = dict.fromkeys(unnamed, 0), []
    for veil in veils:
        since = [matter for matter, number in aired.items() if number > veil.after.number]
        opened = {key for kind, key in since if kind == "item" and key}
        new = {key for key, item in veil.after.items.items() if _is_new(veil, item)} - opened
        closed = new | (_heard(meeting, veil) - opened) | _decided(meeting, veil, since)
        closed |= set(_with_headings(meeting, closed)) - opened
        unnamed |= new
        items = dict.fromkeys(closed, veil.before.number) | items
        if stretch := _stretch_of(meeting, veil):
            until = None if stretch.until is None else meeting.hours.of(stretch.until)
            known = frozenset(_with_headings(meeting, opened))
            times.append(ClosedTime(meeting.hours.of(stretch.since), until, known))
    unnamed -= set(_with_headings(meeting, taken_up - unnamed))
    for key in meeting.agenda:  # every parent stands before its parts
        item = meeting.items[key]
        if item.parent in unnamed and key not in taken_up:
            unnamed.add(key)
            items.setdefault(key, 0)
    return ClosedBusiness(
        items=items, unnamed=frozenset(unnamed), times=tuple(times), on_paper=heard_now(meeting)
    )


def _was_admitted(veil: ClosedPeriod, person: str) -> bool:
    """Return whether a person was on the list, in a role and a place that a period let in."""
    then = veil.after
    roles = then.roles_of(person) | veil.before.roles_of(person)
    if roles & NEVER_SHUT_OUT:
        return True
    if not {_VIEWERS[role] for role in roles if role in _VIEWERS} - veil.eyes:
        return False
    return ViewerKind.REMOTE not in veil.eyes or not _is_afar(then, person)


def _is_afar(meeting: Meeting, person: str) -> bool:
    """Return whether a person attended the last opened sitting from afar, or would have."""
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(person)
    if attendance is None or not (attendance.kind in ATTENDING or attendance.came):
        return meeting.rooms[meeting.people[person].room].kind == REMOTE
    is_online = AttendanceKind.ONLINE in (attendance.kind, attendance.came)
    return is_online or meeting.rooms[attendance.room].kind == REMOTE


def _with_headings(meeting: Meeting, items: Iterable[str]) -> Iterator[str]:
    """Yield these items and all that stand above them."""
    for item in items:
        key: str | None = item
        while key is not None:
            yield key
            key = meeting.items[key].parent if key in meeting.items else None


def _has_begun(item: Item) -> bool:
    return item.stage in BEGUN or item.used > 0


def _is_new(veil: ClosedPeriod, item: Item) -> bool:
    """Return whether an item was added, or started for the first time, in a period."""
    before = veil.before.items.get(item.id)
    return before is None or (_has_begun(item) and not _has_begun(before))


def _left_in_closed_sittings(meeting: Meeting, missed: Periods) -> Iterator[str]:
    """Yield the items that were never started, and belong to a wholly closed sitting."""
    outside = {meeting.privacy.veils[index].after.sitting for index in missed}
    is_public = missed == every_period(meeting)
    closed = {
        sitting.id
        for sitting in meeting.sittings.values()
        if sitting.closed and (is_public or sitting.id in outside)
        if all(stretch.since == sitting.opened_at for stretch in sitting.private)
    }
    unbegun = (item for item in meeting.items.values() if not _has_begun(item))
    yield from (item.id for item in unbegun if item.sitting in closed)


def _stretch_of(meeting: Meeting, veil: ClosedPeriod) -> Stretch | None:
    """Return a period's time in private. One that only finishes a closed vote has none."""
    key = veil.after.sitting or ""
    before, after = (len(then.sittings[key].private) for then in (veil.before, veil.after))
    if after > before or (after and sits_in_private(veil.before)):
        return meeting.sittings[key].private[after - 1]
    return None


def _heard(meeting: Meeting, veil: ClosedPeriod) -> set[str]:
    """Return the items that were debated in a period, unless the public saw them decided before."""
    heard = {
        key
        for airing in meeting.privacy.airings
        if veil.covers(airing.number)
        for kind, key in airing.matters
        if kind == "item" and key
    }
    if stretch := _stretch_of(meeting, veil):
        running = {room.item for room in veil.before.rooms.values() if room.item}
        heard |= {key for key in running if _went_on(veil, stretch, key, alone=not heard)}
    earlier = (vote for vote in veil.before.votes.values() if vote.result and not vote.annulled_at)
    return heard - _decided_by(meeting, earlier)


def _went_on(veil: ClosedPeriod, stretch: Stretch, key: str, *, alone: bool) -> bool:
    """Return whether an item that was under way as the doors closed was dealt with behind them.

    A debate may leave no event. So it also counts if most of its time was spent there, or if it
    ended there and nothing else was heard (`alone`).
    """
    notes = veil.after.notes.values()
    if any(note.item == key and veil.covers(note.version) for note in notes):
        return True
    if alone and all(room.item != key for room in veil.after.rooms.values()):
        return True
    in_public = _time_spent(veil.before.items[key], stretch.since)
    in_private = _time_spent(veil.after.items[key], veil.after.at) - in_public
    return in_private > max(in_public, MOVING_ON)


def _time_spent(item: Item, until: int) -> int:
    return item.used + (0 if item.started_at is None else until - item.started_at)


def _decided(meeting: Meeting, veil: ClosedPeriod, aired_since: list[Matter]) -> set[str]:
    """Return the items that were decided in a period, and not put to a public vote since."""
    votes, before = veil.after.votes.values(), veil.before.votes
    counted = (vote for vote in votes if vote.closed_at and veil.held(vote.id))
    private = (vote for vote in counted if not (vote.id in before and before[vote.id].result))
    public = (meeting.votes[key] for kind, key in aired_since if kind == "vote")
    return _decided_by(meeting, private) - _decided_by(meeting, public)


def _decided_by(meeting: Meeting, votes: Iterable[Vote]) -> set[str]:
    """Return the items that these votes decide as a whole. A ballot on people decides its own."""
    items: set[str] = set()
    for vote in votes:
        items.update((vote.item,) if vote.item and vote.is_standalone else drafts(meeting, vote))
    return items
