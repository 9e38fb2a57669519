"""Orders the stored sessions by date, and works out people's roles across them."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from enum import IntEnum, auto
from functools import cached_property

from hub.meeting.base import SECOND
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.bodies import council_sessions
from hub.meeting.sitting.lapses import JOBS, LEADERS, NO_DEPARTURES, NO_ROLES, SIGNERS, Departures
from hub.meeting.sitting.membership import STAFF
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session_changes import DAY
from hub.meeting.sitting.terms import distinct_names
from hub.meeting.state.host_state import account_roles_in

RECENT_SECONDS = 3 * 24 * 3600  # after this, somebody has forgotten to close a session
MEMBERS = STAFF | {Role.DELEGATE, Role.PRESIDIUM, Role.PRESIDING}
UNDATED = "9999"  # sorts after every day of a term that has ended
AFTER_ITS_DATES = "T24:01"  # sorts after everything that is due today


class Timing(IntEnum):
    """Where a session stands in the calendar."""

    RUNNING = auto()
    UPCOMING = auto()
    OVERDUE = auto()
    CLOSED = auto()


class Schedule:
    """The sessions at one moment; `now` is the hall's local time.

    `current` is the session that the hall shows. `council` is the one whose list says who is on
    the council. `private` are the meetings with a host, which are never either of these.
    """

    def __init__(
        self, outlines: Mapping[int, Outline], now: datetime, departures: Departures = NO_DEPARTURES
    ) -> None:
        self.departures = departures
        self.outlines = {
            number: outline for number, outline in outlines.items() if not outline.deleted
        }
        self.deleted = outlines.keys() - self.outlines.keys()
        self.private = frozenset(number for number, entry in outlines.items() if entry.host)
        self.plenary = council_sessions(self.outlines)
        times = {number: _timing(outline, now) for number, outline in self.outlines.items()}
        self.timing = {number: timing for number, (timing, _) in times.items()}
        self.latest_first = sorted(times, key=self._date, reverse=True)
        ahead = [number for number in times if self.timing[number] <= Timing.UPCOMING]
        ahead.sort(key=lambda number: (times[number], number not in self.plenary, -number))
        past = [number for number in self.latest_first if self.timing[number] > Timing.UPCOMING]
        self.order = ahead + sorted(past, key=self.timing.__getitem__)
        self.current = next((number for number in self.order if number not in self.private), None)
        self.council = next((number for number in ahead + past if number in self.plenary), None)
        tomorrow = f"{now + timedelta(days=1):%Y-%m-%d}"
        self._today = {number for number in ahead if times[number][1] < tomorrow}
        self._left_open = {
            number
            for number in ahead
            if times[number][1].endswith(AFTER_ITS_DATES) and _sits(self.outlines[number])
        }
        self._now = now
        self._lapsed: dict[tuple[str, int, frozenset[Role]], frozenset[Role]] = {}
        in_force = self.plenary & {*ahead, self.council}
        self._in_force = [number for number in self.order if number in in_force]

    @cached_property
    def names(self) -> dict[int, str]:
        """The sessions' names, for wherever several terms can stand together."""
        return distinct_names(self.outlines)

    def council_roles(
        self, person: str, account_roles: frozenset[Role] = NO_ROLES
    ) -> frozenset[Role]:
        """Return the listed roles that count outside any one session.

        A newcomer has them from the first coming session that lists them. One that rests on a duty
        is among them only if `account_roles` has it.
        """
        number = self._council_list(person)
        if number is None:
            return NO_ROLES
        return self.outlines[number].roles[person] - self.unfounded(person, number, account_roles)

    def doubtful_roles(self) -> dict[str, frozenset[Role]]:
        """Return, by person, the roles that an older release's lists would otherwise still give."""
        found: dict[str, frozenset[Role]] = {}
        for number, outline in self.outlines.items():
            is_current = self.timing[number] < Timing.CLOSED or number == self.council
            for person, roles in outline.origins.doubtful.items() if is_current else ():
                found[person] = found.get(person, NO_ROLES) | roles
        return found

    def roles_in(
        self, person: str, number: int, account_roles: frozenset[Role] = NO_ROLES
    ) -> frozenset[Role]:
        """Return the roles that a person still has in one session, with their account's."""
        outline = self.outlines.get(number)
        if outline is None:
            return NO_ROLES if number in self.private else account_roles
        kept = self.listed_roles(person, number, account_roles)
        return kept | account_roles_in(outline.host, account_roles)

    def listed_roles(
        self, person: str, number: int, account_roles: frozenset[Role] = NO_ROLES
    ) -> frozenset[Role]:
        """Return the roles that a meeting's own list still gives a person."""
        listed = self.outlines[number].roles.get(person, NO_ROLES)
        return listed and listed - self.lapsed(person, number, account_roles)

    def knows_of(self, person: str, number: int, account_roles: frozenset[Role] = NO_ROLES) -> bool:
        """Say whether a person may learn that a meeting exists. A body's takes a role in it."""
        if number in self.private:
            return bool(self.roles_in(person, number, account_roles))
        return number in self.outlines

    def lapsed(
        self, person: str, number: int, account_roles: frozenset[Role] = NO_ROLES
    ) -> frozenset[Role]:
        """Return the roles that a meeting's list no longer gives a person, for any reason."""
        key = person, number, account_roles
        if key not in self._lapsed:  # each of a clerk's pages asks about hundreds of meetings
            outdated = self._outdated(*key) - account_roles
            self._lapsed[key] = outdated | self.ended(*key)
        return self._lapsed[key]

    def ended(
        self, person: str, number: int, account_roles: frozenset[Role] = NO_ROLES
    ) -> frozenset[Role]:
        """Return the roles in a meeting that have ended with a person's duty, post or mandate."""
        lost = self.unfounded(person, number, account_roles)
        return lost and lost - self._still_needed(person, number)

    def unfounded(
        self, person: str, number: int, account_roles: frozenset[Role]
    ) -> frozenset[Role]:
        """Like `ended`, but with the roles that a sitting or a session's papers still need."""
        return self._lost(person, number) - account_roles if number in self.outlines else NO_ROLES

    def _lost(self, person: str, number: int) -> frozenset[Role]:
        """Return the roles in a meeting whose source has ended, or is the person's account."""
        outline, departures = self.outlines[number], self.departures
        listed, day = outline.roles.get(person, NO_ROLES), first_day(outline) or UNDATED
        if outline.host:
            jobs = JOBS - self.council_roles(person)
            return jobs | departures.lost_in_body(person, outline.host, day)
        lost = departures.lost_as_delegate(person, listed, day)
        if lost and person in departures.outgoing and not self._is_superseded(number):
            lost -= SIGNERS  # they lead the council until the new one has elected its own
        by_duty = outline.origins.by_duty.get(person, NO_ROLES)
        return lost | by_duty | departures.lost_as_staff(person, outline.origins)

    def _still_needed(self, person: str, number: int) -> frozenset[Role]:
        """Return the roles that outlast their source, for a sitting or for signing."""
        outline, timing = self.outlines[number], self.timing[number]
        listed = outline.roles.get(person, NO_ROLES)
        chair = LEADERS if Role.PRESIDING in listed else NO_ROLES
        if timing is Timing.RUNNING:
            source = self._council_list(person) if outline.host else number
            doubtful = self.outlines[source].origins.doubtful if source else {}
            return chair | doubtful.get(person, NO_ROLES)
        if number != self._last_held:
            return NO_ROLES
        signs_minutes = timing is Timing.CLOSED and person not in self.departures.staff
        return chair | {Role.SECRETARY} if signs_minutes else chair

    def _council_list(self, person: str) -> int | None:
        """Return the session whose list says what a person is on the council."""
        return next((key for key in self._in_force if person in self.outlines[key].roles), None)

    def _is_superseded(self, number: int) -> bool:
        return number not in self._in_force and number != self._last_held

    def _outdated(
        self, person: str, number: int, account_roles: frozenset[Role]
    ) -> frozenset[Role]:
        """Return the roles that a session no longer gives a person because it is past."""
        timing = self.timing.get(number, Timing.CLOSED)
        if number in self.private or timing <= Timing.UPCOMING or number == self.council:
            return NO_ROLES
        now = self.council_roles(person, account_roles)
        if not now & MEMBERS and self._has_served(person):
            # The last session's papers need their signers, whoever is on the next list.
            return frozenset(Role) - (SIGNERS if number == self.last_held() else NO_ROLES)
        return NO_ROLES if timing is Timing.OVERDUE else frozenset(Role) - (MEMBERS - JOBS) - now

    def sessions_of(
        self, person: str, wanted: frozenset[Role], roles: frozenset[Role] = NO_ROLES
    ) -> Iterator[int]:
        """Yield the sessions in which a person has one of the wanted roles, the next one first."""
        return (
            value
            for value in self.order_for(person)
            if wanted & self.roles_in(person, value, roles)
        )

    def order_for(self, person: str) -> list[int]:
        """Return the order in which a person's screens choose a meeting if they name none.

        On its days the council comes first. A meeting that somebody only serves comes last.
        """

        def rank(number: int) -> int:
            outline = self.outlines[number]
            if outline.host is None:
                return 0 if number in self._today else 1
            serves = outline.roles.get(person, NO_ROLES) <= STAFF
            return (
                2 if serves or outline.host.instant or self.timing[number] > Timing.UPCOMING else 1
            )

        return sorted(self.order, key=rank) if self.private else self.order

    def is_today(self, number: int) -> bool:
        """Say whether a meeting is running or still due today."""
        return number in self._today

    def is_left_open(self, number: int) -> bool:
        """Say whether a meeting counts as today's only because an old sitting was never closed."""
        return number in self._left_open

    def is_due_within(self, number: int, days: int) -> bool:
        """Say whether a meeting has a date from today until so many days ahead."""
        first, last = (f"{self._now + timedelta(days=ahead):%Y-%m-%d}" for ahead in (0, days))
        return self.timing[number] <= Timing.UPCOMING and any(
            starts[:DAY] <= last and ends[:DAY] >= first
            for starts, ends in _spans(self.outlines[number])
        )

    def unopened_private(self) -> list[int]:
        """Return the bodies' meetings that have yet to open, the next one first."""
        private = (number for number in self.order if number in self.private)
        return [number for number in private if not self.outlines[number].begun]

    def last_held(self) -> int | None:
        """Return the council's latest session that has opened."""
        return self._last_held

    @cached_property
    def _last_held(self) -> int | None:
        begun = (number for number in self.latest_first if self.outlines[number].begun)
        return next((number for number in begun if number in self.plenary), None)

    def last_opened(self, numbers: Iterable[int]) -> int | None:
        """Return the one of these sessions that is running, else the one that sat last."""
        begun = (
            (self.timing[number] is Timing.RUNNING, _last_sat(outline), number)
            for number in numbers
            if (outline := self.outlines.get(number)) and outline.begun and not outline.host
        )
        return max(begun, default=(False, 0, 0))[2] or None

    def _has_served(self, person: str) -> bool:
        sessions = (self.outlines[number] for number in self.plenary)
        return any(
            outline.begun and MEMBERS & outline.roles.get(person, NO_ROLES) for outline in sessions
        )

    def _date(self, number: int) -> tuple[str, bool, bool, int]:
        outline = self.outlines[number]
        return first_day(outline), self.timing[number] < Timing.CLOSED, outline.begun, number


def first_day(outline: Outline) -> str:
    """Return a session's first day as ISO text, or nothing if it has no date."""
    days = (sitting.starts[:DAY] for sitting in outline.timetable if sitting.starts)
    return min(days, default=outline.session.starts)


def _sits(outline: Outline) -> bool:
    return any(sitting.stage is Stage.OPEN for sitting in outline.timetable)


def _last_sat(outline: Outline) -> int:
    return max(
        (sitting.closed_at or sitting.opened_at or 0 for sitting in outline.timetable), default=0
    )


def _timing(outline: Outline, now: datetime) -> tuple[Timing, str]:
    """Return how a session stands, with the time by which upcoming sessions are sorted."""
    if outline.session.stage is Stage.CLOSED or not (outline.roles or outline.session.name):
        return Timing.CLOSED, ""  # a damaged journal has an empty outline
    sits = _sits(outline)
    recent = now.timestamp() - _last_sat(outline) / SECOND < RECENT_SECONDS
    if sits and recent:
        return Timing.RUNNING, ""
    today, minute, spans = f"{now:%Y-%m-%d}", f"{now:%Y-%m-%dT%H:%M}", _spans(outline)
    times = [starts for starts, ends in spans if ends >= minute[: len(ends)]]
    if any(ends[:DAY] == today for _, ends in spans):
        times.append(f"{today}T24:00")  # late, so after today's meetings that are still to come
    if sits or (recent and not times):
        times.append(today + AFTER_ITS_DATES)
    if not (spans or outline.begun):
        times.append("undated")  # sorts after every date
    return (Timing.UPCOMING, min(times)) if times else (Timing.OVERDUE, "")


def _spans(outline: Outline) -> list[tuple[str, str]]:
    """Return the times still to be sat. A session's own days count if no sitting lies in them."""
    first, last = outline.session.starts, outline.session.ends or outline.session.starts
    dated = [sitting for sitting in outline.timetable if sitting.starts]
    left = (sitting for sitting in dated if sitting.stage is not Stage.CLOSED)
    spans = [(sitting.starts, sitting.ends or sitting.starts[:DAY]) for sitting in left]
    if first and not any(first <= sitting.starts[:DAY] <= last for sitting in dated):
        spans.append((first, last))
    return spans
