"""Works out the force of a provision on a day. It reads neither a database nor a clock."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from datetime import date, timedelta
from enum import IntEnum
from itertools import chain
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.record.life.calendars import Bounds, Calendar
from office.decisions.record.life.relation import (
    WHOLE,
    Limit,
    Reach,
    Relation,
    contains,
    limits_of,
    overlaps,
    own_days,
)
from office.decisions.record.life.rules import (
    AMENDS,
    ENDED,
    ENDS,
    IN_FORCE,
    OUTDATED,
    OWN_DATES,
    REPEALS,
    STARTS,
    SUSPENDS,
)
from office.decisions.record.resolutions.register import IssuedResolution
from office.papers.outgoing.operations import State
from office.sessions.documents.compare.clauses import Place

# The status that a relation gives to what it concerns wholly, and to what it concerns in part.
_EFFECTS = {
    AMENDS: ("amended", "amended"),
    "replaces": ("replaced", "partly_expired"),
    "annuls": ("annulled", "partly_expired"),
    SUSPENDS: ("suspended", "partly_suspended"),
}
_WEAKEST_FIRST = (
    "in_force",
    "amended",
    "partly_not_yet",
    "partly_lapsed",
    "partly_expired",
    "partly_suspended",
    "uncertain",
    "suspended",
    "period_ended",
    "not_yet",
    "expired",
    "unchecked",
    "lapsed",
    "replaced",
    "annulled",
    "void",
)
_RANKS = {status: rank for rank, status in enumerate(_WEAKEST_FIRST)}
_NOT_APPLIED = (*ENDED, "suspended", "period_ended", "lapsed")
_STOPPING = (*REPEALS, SUSPENDS)
_AMENDING_TITLE = re.compile(
    r"(?:(?:nghị quyết|quyết định|luật|về việc|về|v/v) )*(?:sửa đổi|bổ sung|điều chỉnh)", re.I
)
MAX_DEPTH = 30  # a longer chain is treated as a cycle


class History:
    """Acts by key, with the relations between them. An absent act has relations, but no entry."""

    def __init__(self, acts: Iterable[IssuedResolution], relations: Iterable[Relation]) -> None:
        self.acts = {act.key: act for act in acts}
        self.upon: dict[str, list[Relation]] = defaultdict(list)
        self.dates: dict[str, list[Relation]] = defaultdict(list)
        self.amendments: dict[str, list[Relation]] = defaultdict(list)  # by the amending act
        self.redated: dict[str, list[Relation]] = defaultdict(list)  # those that change its days
        # From when a closed sitting's resolution concerns an act. Nothing more of it is known here.
        self.privately_changed: dict[str, date] = {}
        for relation in relations:
            if relation.kind in OWN_DATES:
                self.dates[relation.source].append(relation)
            elif relation.private_since:
                self._add_private(relation.meant, relation.private_since)
            elif relation.kind in _EFFECTS and relation.by and relation.by.state == State.ISSUED:
                self._add(relation)

    def _add_private(self, keys: Iterable[str], since: date) -> None:
        for key in keys:
            self.privately_changed[key] = min(since, self.privately_changed.get(key, since))

    def is_privately_changed(self, key: str, day: date) -> bool:
        return key in self.privately_changed and self.privately_changed[key] <= day

    def _add(self, relation: Relation) -> None:
        """Index a relation under each act that it may concern, and an amendment by its source."""
        for key in relation.meant:
            self.upon[key].append(relation)
            if relation.redatings:
                self.redated[key].append(relation)
        if relation.kind == AMENDS and len(relation.meant) == 1:
            self.amendments[relation.source].append(relation)


class Lapse(NamedTuple):
    """Another act that no longer applies. `cause` is None if it ended by itself."""

    key: str
    number: str
    status: str
    cause: Relation | None


class Force(Struct, frozen=True):
    """The force of an act or provision on a day: one of `STATUSES`, with its reasons."""

    status: str
    changes: tuple[Relation, ...] = ()  # what other acts have done to it, the latest first
    doubts: tuple[Relation, ...] = ()  # what they may have done
    dates: tuple[Relation, ...] = ()  # the act's own dates for it, or for parts of it
    lapses: tuple[Lapse, ...] = ()  # the acts that it amends, if they do not apply
    starts: date | None = None  # if all of it is still to take effect
    places: tuple[Place, ...] = ()  # those of its act that these reasons name
    undone: tuple[Lapse, ...] = ()  # the acts that amended it, if they have ended since
    dates_doubted: bool = False  # its days, or those of what it amends, were changed unclearly
    groundless: bool = False  # a result that its act rests on was annulled or replaced
    privately_changed: bool = False  # by a resolution of a closed sitting

    @property
    def limits(self) -> list[Limit]:
        """The limits of time and place that belong beside its badge, or its lost ground."""
        if self.groundless:
            return [Limit("life.limit_groundless")]
        if self.dates_doubted or self.status not in (*IN_FORCE, "suspended"):
            return []
        # Only the latest new dates hold, and only the limits of what gives the status describe it.
        new_dates = next((change.new_dates for change in self.changes if change.new_dates), [])
        causes = (change for change in self.changes if self.status in _EFFECTS[change.kind])
        per_change = [limits_of(change.until, change.area) for change in causes]
        limits = list(chain.from_iterable(per_change)) if all(per_change) else []
        return list(dict.fromkeys([*limits, *new_dates]))


def force_of(
    history: History,
    key: str,
    day: date,
    place: Place = WHOLE,
    annex: int | None = None,
    *,
    without: Collection[str] = (),
) -> Force:
    """Return the force of an act on a day, or that of an annex, article, clause or point of it.

    `annex` is 0 for the act's own articles, and None if the place may be in either.
    `without` has the numbers of acts whose changes to this one are left out.
    """
    annex = annex if annex or place.article else None
    calculator = _ForceCalculator(history)

    def is_left_out(relation: Relation) -> bool:
        return bool(relation.by and relation.by.notation in without)

    force = calculator.force(key, day, place, annex, is_left_out)
    if not force.changes or force.status in OUTDATED:
        return force
    undone = {lapse.key: lapse for lapse in calculator.undone(force.changes, place, day)}
    return replace(force, undone=tuple(undone.values()))


def days_of(history: History, act: IssuedResolution, day: date) -> tuple[date, date | None]:
    """Return an act's first and last day as they stand on a day. A doubtful last day is None."""
    if act.key not in history.redated:
        return act.effective, act.expires
    shortest, longest = _ForceCalculator(history).bounds(act, day)
    first = shortest.first if shortest.first == longest.first else act.effective
    return first, shortest.last if shortest.last == longest.last != date.max else None


def effect_of(relation: Relation, place: Place = WHOLE, annex: int | None = None) -> str:
    """Return the status that a relation gives to a place if it acts; nothing if it gives none."""
    reach = relation.reach(place, annex) if relation.kind in _EFFECTS else Reach.NONE
    return _EFFECTS[relation.kind][reach is Reach.SOME] if reach else ""


class _Truth(IntEnum):
    """A three-valued answer, ordered so that `min` is "and" and `max` is "or"."""

    NO = -1
    MAYBE = 0
    YES = 1

    def negated(self) -> _Truth:
        return _Truth(-self)


class _Amendment(NamedTuple):
    """A provision that amends another act, and what has become of the amended text."""

    acting_place: Place
    lapses: tuple[Lapse, ...]
    doubts: tuple[Relation, ...]
    dates_doubted: bool


class _ForceCalculator:
    """Works out the force for one call of `force_of` or `days_of`, and caches its steps.

    A step that leads back to itself gets a provisional answer.
    """

    def __init__(self, history: History) -> None:
        self._history = history
        self._acted: dict[tuple[int, Place, date], _Truth] = {}
        self._amended: dict[str, list[_Amendment]] = {}
        self._bounds: dict[tuple[str, date], Bounds] = {}
        self._redated: dict[tuple[int, date], list[Relation]] = {}
        self._depth = 0

    def force(
        self,
        key: str,
        day: date,
        place: Place,
        annex: int | None,
        skip: Callable[[Relation], bool] | None = None,
    ) -> Force:
        """Return the force of a place on a day, without the relations that `skip` picks."""
        history = self._history
        act = history.acts.get(key)
        bounds = self.bounds(act, day) if act else None
        statuses, starts, dates, dates_doubted = _own_standing(act, bounds, day, place, annex)
        groundless = bool(act and act.groundless and act.state == State.ISSUED)
        private = history.is_privately_changed(key, day)
        statuses += ["uncertain"] if groundless or private else []
        if not (dates or key in history.upon or key in history.amendments):
            status = _strongest(statuses)
            return Force(status, starts=starts, groundless=groundless, privately_changed=private)
        changes, doubts = [], []
        for relation in history.upon.get(key, ()):
            effect = effect_of(relation, place, annex)
            if not effect or (skip and skip(relation)):
                continue
            acts = self._acts(relation, place, day)
            if acts is _Truth.YES and relation.is_settled:
                changes.append(relation)
                statuses.append(effect)
            elif acts is not _Truth.NO:
                doubts.append(relation)
        places = [named for reason in (*changes, *doubts, *dates) for named in reason.places]
        lapsed, amendments = self._lapsed(act, day, place, annex) if act else ("in_force", [])
        doubts += [doubt for amendment in amendments for doubt in amendment.doubts]
        dates_doubted |= any(
            amendment.dates_doubted and not amendment.lapses for amendment in amendments
        )
        certainty = "uncertain" if doubts or dates_doubted else "in_force"
        lapses = [lapse for amendment in amendments for lapse in amendment.lapses]
        amending_places = [
            amendment.acting_place for amendment in amendments if amendment.acting_place.article
        ]
        return Force(
            status=_strongest([*statuses, lapsed, certainty]),
            changes=tuple(sorted(changes, key=lambda relation: relation.since, reverse=True)),
            doubts=tuple({id(doubt): doubt for doubt in doubts}.values()),
            dates=dates,
            lapses=tuple({id(lapse.cause or lapse.key): lapse for lapse in lapses}.values()),
            starts=starts,
            places=(*places, *amending_places),
            dates_doubted=dates_doubted,
            groundless=groundless,
            privately_changed=private,
        )

    def bounds(self, act: IssuedResolution, day: date) -> Bounds:
        """Return an act's days after all that later acts have done to them by a day."""
        if known := self._bounds.get((act.key, day)):
            return known
        issued = Calendar.as_issued(act, self._history.dates.get(act.key, ()))
        bounds = self._bounds[act.key, day] = Bounds(issued, issued)
        changing = self._history.redated.get(act.key, []) if self._depth <= MAX_DEPTH else []
        self._depth += 1
        for relation in sorted(changing, key=lambda other: (other.since, other.id)):
            bounds = self._redate(bounds, relation, day)
        self._depth -= 1
        self._bounds[act.key, day] = bounds
        return bounds

    def _redate(self, bounds: Bounds, relation: Relation, day: date) -> Bounds:
        """Return the bounds after the changes of date that one relation has made by a day."""
        is_settled = relation.is_settled and not relation.area
        for change in relation.redatings:
            if (acts := self._acts(relation, change.at, day)) is _Truth.NO:
                continue
            # An amendment stays done, but few who repeal an extension mean it to last.
            later = {
                other.kind
                for acting_place in relation.acting_places(change.at)
                for other in self._history.upon.get(relation.source, ())
                if other.reach(acting_place, 0)
                and self._acts(other, acting_place, day) is not _Truth.NO
            }
            if AMENDS in later:
                bounds = bounds.in_doubt(change, relation.since)
            else:
                is_certain = is_settled and acts is _Truth.YES and not later
                bounds = bounds.after(change, relation.since, is_certain=is_certain)
        return bounds

    def _acts(self, relation: Relation, place: Place, day: date) -> _Truth:
        """Return whether a relation has taken effect on a place by a day, and still holds."""
        if relation.until and relation.until < day:
            return _Truth.NO
        answers = {
            max(
                self._acts_from(version, acting_place, day)
                for acting_place in relation.acting_places(place)
            )
            for version in self._as_redated(relation, day)
        }
        return answers.pop() if len(answers) == 1 else _Truth.MAYBE

    def _as_redated(self, relation: Relation, day: date) -> list[Relation]:
        """Return the versions of a relation that later changes to its own act's days allow.

        These are one for that act's shortest life and one for its longest, or the relation alone if
        those days were never changed.
        """
        if not (relation.by and relation.source in self._history.redated):
            return [relation]
        if (id(relation), day) not in self._redated:
            versions = [
                replace(
                    relation,
                    by=replace(relation.by, effective=calendar.first, expires=calendar.last),
                    source_dates=calendar.dates,
                )
                for calendar in self.bounds(relation.by, day)
            ]
            self._redated.setdefault((id(relation), day), versions)
        return self._redated[id(relation), day]

    def _acts_from(self, relation: Relation, acting_place: Place, day: date) -> _Truth:
        """Return whether a relation acts on a day through one provision of its own act."""
        days = [relation.day] if relation.day else relation.start_days(acting_place)
        if day < min(days):
            return _Truth.NO
        question = id(relation), acting_place, day
        if question in self._acted or self._depth > MAX_DEPTH:
            return self._acted.get(question, _Truth.MAYBE)
        self._acted[question] = _Truth.MAYBE
        self._depth += 1
        if relation.kind == SUSPENDS:  # it lasts only while its own provision applies
            is_over = _last_day(relation, acting_place) < day
            acts = _Truth.NO if is_over else self._stopped(relation, acting_place, day).negated()
        else:
            acts = self._took_effect(relation, acting_place, min(days), day)
        self._depth -= 1
        self._acted[question] = min(acts, _Truth.YES if day >= max(days) else _Truth.MAYBE)
        return self._acted[question]

    def _took_effect(
        self, relation: Relation, acting_place: Place, since: date, day: date
    ) -> _Truth:
        """Return whether the provision that makes a relation applied on any day from `since`.

        What it did then stays done.
        """
        start = min(relation.start_days(acting_place))
        if _last_day(relation, acting_place) < start:
            return _Truth.NO
        if (stopped := self._stopped(relation, acting_place, since)) is _Truth.NO:
            return _Truth.YES
        if self._stopped(relation, acting_place, since, REPEALS) is _Truth.YES:
            # It was in force, but was repealed before the day that it names: a lawyer must say.
            applied = (
                start < since and self._stopped(relation, acting_place, start) is not _Truth.YES
            )
            return _Truth.MAYBE if applied else _Truth.NO
        last = min(day, _last_day(relation, acting_place))
        later_days = (then for then in self._turning_days(relation.source) if since < then <= last)
        stopped_later = [self._stopped(relation, acting_place, then) for then in later_days]
        return min([stopped, *stopped_later]).negated()

    def _stopped(
        self, relation: Relation, acting_place: Place, day: date, kinds: Collection[str] = _STOPPING
    ) -> _Truth:
        """Return whether the provision that makes a relation is repealed or suspended."""
        stops = (
            self._acts(other, acting_place, day)
            for other in self._history.upon.get(relation.source, ())
            if other.kind in kinds and other.is_settled
            if other.reach(acting_place, 0) is Reach.ALL
        )
        return max(stops, default=_Truth.NO)

    def _turning_days(self, key: str) -> set[date]:
        """Return the days on which a suspension of an act can have ended."""
        days, seen, waiting = set(), {key}, [key]
        while waiting:
            for relation in self._history.upon.get(waiting.pop(), ()):
                ends = [dated.until for dated in (relation, *relation.source_dates)]
                ends.append(relation.by.expires if relation.by else None)
                ends += [dated.day for dated in relation.redatings]
                days |= {end + timedelta(days=1) for end in ends if end and end < date.max}
                days |= {relation.day or relation.since, *relation.start_days(WHOLE)}
                days |= {dated.day for dated in relation.source_dates if dated.day}
                days |= {dated.day for dated in relation.redatings if dated.day}
                waiting += {relation.source} - seen
                seen.add(relation.source)
        return days

    def _lapsed(
        self, act: IssuedResolution, day: date, place: Place, annex: int | None
    ) -> tuple[str, list[_Amendment]]:
        """Return whether a place of an amending act has lapsed, with the amendments behind that.

        The status is "lapsed", "partly_lapsed" or "in_force".
        """
        if not (every := self._amendments_by(act.key, day)):
            return "in_force", []
        only_amends = bool(_AMENDING_TITLE.match(act.title))
        if only_amends and all(amendment.lapses for amendment in every):
            return "lapsed", every
        here = [
            amendment
            for amendment in every
            if amendment.acting_place == WHOLE
            or (not annex and overlaps(amendment.acting_place, place))
        ]
        affected = [
            amendment
            for amendment in here
            if amendment.lapses or amendment.doubts or amendment.dates_doubted
        ]
        if only_amends and all(amendment.lapses or amendment.dates_doubted for amendment in every):
            affected = every  # all of it may have lapsed
        lapsed = [amendment for amendment in here if amendment.lapses]
        if not lapsed:
            return "in_force", affected
        is_known = all(amendment.acting_place.article for amendment in here)
        is_all = only_amends or any(contains(amendment.acting_place, place) for amendment in here)
        wholly = lapsed == here and is_known and is_all
        return "lapsed" if wholly else "partly_lapsed", affected

    def _amendments_by(self, key: str, day: date) -> list[_Amendment]:
        if key not in self._amended and self._depth <= MAX_DEPTH:
            self._amended[key] = []
            self._depth += 1
            made = self._history.amendments.get(key, ())
            self._amended[key] = [
                amendment for relation in made for amendment in self._amendments(relation, day)
            ]
            self._depth -= 1
        return self._amended.get(key, [])

    def _amendments(self, relation: Relation, day: date) -> Iterator[_Amendment]:
        """Yield each provision by which a relation amends, with the fate of the amended text."""
        key, annex = relation.meant[0], int(relation.in_annex) if relation.places else None

        def is_overruled(other: Relation) -> bool:
            """Return whether a change is the amending act's own, or an earlier partial repeal."""
            was_removed = other.part and other.kind in REPEALS and other.since < relation.since
            return bool(was_removed) or other.source == relation.source

        for place in relation.places or (WHOLE,):
            force = self.force(key, day, place, annex, is_overruled)
            doubts = tuple(
                doubt for doubt in force.doubts if effect_of(doubt, place) in _NOT_APPLIED
            )
            lapse = _lapse(key, relation.label, force, place)
            lapses = force.lapses if force.status == "lapsed" else (lapse,)
            for acting_place in relation.acting_places(place):
                is_early = (
                    force.status == "not_yet" and min(relation.start_days(acting_place)) <= day
                )
                has_lapsed = is_early or force.status in _NOT_APPLIED
                yield _Amendment(
                    acting_place, lapses if has_lapsed else (), doubts, force.dates_doubted
                )

    def undone(self, changes: Iterable[Relation], place: Place, day: date) -> Iterator[Lapse]:
        """Yield the amending acts whose provisions about a place have stopped applying."""
        for relation in (change for change in changes if change.kind == AMENDS):
            for acting_place in relation.acting_places(place):
                force = self.force(
                    relation.source, day, acting_place, 0 if acting_place.article else None
                )
                if relation.by and force.status in (*ENDED, "suspended"):
                    yield _lapse(relation.source, relation.by.notation, force, acting_place)
                    break


class _Standing(NamedTuple):
    """What an act itself says of a place. The fields are as in `Force`."""

    statuses: list[str]
    starts: date | None = None
    dates: tuple[Relation, ...] = ()
    dates_doubted: bool = False


def _own_standing(
    act: IssuedResolution | None, bounds: Bounds | None, day: date, place: Place, annex: int | None
) -> _Standing:
    """Return what an act's own state and dates say of a place on a day.

    Only what holds in both its shortest and its longest life counts. The rest is uncertain.
    """
    if act is None or bounds is None:
        return _Standing(["uncertain"])
    short = long = _by_calendar(bounds.shortest, day, place, annex)
    if bounds.longest is not bounds.shortest:
        long = _by_calendar(bounds.longest, day, place, annex)
    is_doubted = short.statuses != long.statuses
    statuses = ["void" if act.state == State.ANNULLED else "in_force"]
    if act.checked and act.doubted:
        statuses.append("uncertain")  # the words in question may qualify its own days
    else:
        statuses += [status for status in short.statuses if status in long.statuses]
    if not act.checked:
        statuses.append("unchecked")
    dates = tuple(part_date for part_date in short.dates if part_date in long.dates)
    return _Standing(
        statuses, short.starts if short.starts == long.starts else None, dates, is_doubted
    )


def _by_calendar(calendar: Calendar, day: date, place: Place, annex: int | None) -> _Standing:
    """Return whether a place is not yet or no longer in force on a day, by one calendar."""
    dates = tuple(part_date for part_date in calendar.dates if part_date.reach(place, annex))
    first = own_days(dates, STARTS, calendar.first, place, annex)
    last = own_days(dates, ENDS, calendar.last, place, annex)
    statuses = []
    if day < max(first):
        statuses.append("not_yet" if day < min(first) else "partly_not_yet")
    if min(last) < day:
        statuses.append("expired" if max(last) < day else "partly_expired")
    if calendar.period_end < day:
        statuses.append("period_ended")
    return _Standing(statuses, min(first) if day < min(first) else None, dates)


def _lapse(key: str, number: str, force: Force, place: Place) -> Lapse:
    causes = (change for change in force.changes if effect_of(change, place) == force.status)
    return Lapse(key, number, force.status, next(causes, None))


def _last_day(relation: Relation, acting_place: Place) -> date:
    """Return the last day that the acting act gives to one of its own provisions."""
    usual = (relation.by and relation.by.expires) or date.max
    return own_days(relation.source_dates, ENDS, usual, acting_place, 0)[0]


def _strongest(statuses: Iterable[str]) -> str:
    return max(statuses, key=_RANKS.__getitem__)
