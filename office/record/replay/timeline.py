"""The events around a moment, where its keys lead, and the scrubber below it."""

from __future__ import annotations

from bisect import bisect_left
from itertools import groupby
from typing import TYPE_CHECKING

from hub.meeting.base import SECOND
from office.record.replay.shapes import Block, Line, Scrubber
from office.record.telling import BALLOTS, OF_THE_SITTING

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from hub.meeting.state.meeting import Sitting
    from office.record.replay.contents import Entry
    from office.record.replay.reel import Reel
    from office.record.replay.sight import Sight

AROUND = 12  # lines before the moment, and after it
CROWDS = BALLOTS | {"CheckedIn", "NoticeShown"}  # a row of them is one line, and names nobody
RESULTS = frozenset({"ResultDeclared", "SheetDeclared"})
BUSINESS = frozenset({"agenda", "speaking", "votes"})
FORGOTTEN = 4 * 3600 * SECOND
NAMES_NOBODY = frozenset({"CallMade"})


class Timeline:
    """What a visitor may know of the events in one room."""

    def __init__(self, sight: Sight, room: str) -> None:
        self._sight, self._reel, self._room = sight, sight.reel, room
        here = (one for one in sight.reel.contents.entries if one.room in ("", room))
        self._told = [one for one in here if sight.tells(one)]
        self._rows = list(_rows(self._told))

    def last_result(self) -> int:
        return max(self._numbers(RESULTS), default=0)

    def lines(self, number: int) -> tuple[Line, ...]:
        place = bisect_left(self._rows, number, key=lambda row: row[0].number)
        rows = self._rows[max(0, place - AROUND) : place + AROUND + 1]
        return tuple(
            Line(one.number, self._reel.hour_of(one.number), _kind(one), self._about(one), count)
            for one, count in rows
        )

    def steps(self, number: int) -> dict[str, int]:
        ways = {
            "event": [one.number for one, _ in self._rows],
            "item": self._numbers({"ItemStarted"}),
            "vote": self._numbers(RESULTS),
        }
        steps = {}
        for name, numbers in ways.items():
            steps[f"previous_{name}"] = max((one for one in numbers if one < number), default=0)
            steps[f"next_{name}"] = min((one for one in numbers if one > number), default=0)
        return steps

    def scrubber(self, hour: int) -> Scrubber:
        held = sittings_of(self._sight)
        whole = self._block(1, 0)
        shown = min(held, key=lambda one: max(one.since - hour, hour - one.until), default=whole)
        return Scrubber(
            sittings=held,
            shown=shown,
            items=_within(shown, self._stretches("item")),
            speeches=_within(shown, self._stretches("speech")),
            votes=_within(shown, self._results()),
        )

    def _numbers(self, names: Iterable[str]) -> list[int]:
        return [one.number for one in self._told if one.name in names]

    def _about(self, entry: Entry) -> str:
        end = self._sight.end
        if entry.name in CROWDS | NAMES_NOBODY:
            return ""
        if entry.name in OF_THE_SITTING:
            return end.sittings[entry.sitting].title if entry.sitting in end.sittings else ""
        if entry.vote:
            return self._sight.vote_title(entry.vote)
        if entry.person in end.people:
            return end.people[entry.person].name
        if entry.name.startswith("Item") and entry.name != "ItemInserted":
            place = self._sight.place_of(entry.item)
            return f"{place}. {self._sight.item_title(entry.item)}".removeprefix(". ")
        return ""

    def _block(self, first: int, last: int, title: str = "", mark: str = "") -> Block:
        since, until = (self._reel.hour_of(one or self._reel.head.number) for one in (first, last))
        return Block(first, since, max(since, until), title, mark)

    def _stretches(self, kind: str) -> Iterator[Block]:
        sight = self._sight
        for one in self._reel.contents.stretches[kind]:
            if one.room != self._room or sight.veiled(one.first):
                continue
            if kind == "item":
                named = sight.item_title(one.item), sight.place_of(one.item)
                yield self._block(one.first, one.last, *named)
            elif one.item not in sight.secrets.items:
                yield self._block(one.first, one.last)

    def _results(self) -> Iterator[Block]:
        for one in self._told:
            if one.name in RESULTS and (vote := self._sight.end.votes.get(one.vote)):
                mark = "back" if vote.result and not vote.result.passed else "done"
                mark = "stop" if vote.annulled_at else mark
                yield self._block(one.number, one.number, self._sight.vote_title(vote.id), mark)


def sittings_of(sight: Sight) -> tuple[Block, ...]:
    """Return the sittings that were opened; one under way lasts until the last event."""
    reel, opened, last = sight.reel, {}, {}
    for entry in reel.contents.entries:
        if entry.name == "SittingOpened":
            opened[entry.sitting] = last[entry.sitting] = entry.number
        elif entry.subject in BUSINESS and entry.sitting == next(reversed(opened), None):
            last[entry.sitting] = entry.number
    return tuple(
        _sitting(reel, reel.end.sittings[key], number, last[key]) for key, number in opened.items()
    )


def _sitting(reel: Reel, sitting: Sitting, opened: int, last: int) -> Block:
    since, busy = reel.hour_of(opened), reel.hour_of(last)
    ended = reel.end.hours.of(sitting.closed_at or reel.end.at)
    # One that nobody closed that evening would squeeze its business into a corner.
    until = busy if ended - busy > FORGOTTEN else ended
    return Block(opened, since, max(until, since + SECOND), sitting.title)


def _rows(told: Iterable[Entry]) -> Iterator[tuple[Entry, int]]:
    for _, same in groupby(told, lambda one: one.name if one.name in CROWDS else one.number):
        row = list(same)
        yield row[-1], len(row)


def _kind(entry: Entry) -> str:
    return f"{entry.subject} {entry.name}"


def _within(shown: Block, blocks: Iterable[Block]) -> tuple[Block, ...]:
    return tuple(one for one in blocks if one.since <= shown.until and shown.since <= one.until)
