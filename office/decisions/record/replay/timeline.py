"""The replay page's list of events, where its previous and next buttons lead, and its scrubber."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from itertools import groupby

from hub.meeting.base import SECOND
from hub.meeting.kinds import ResultStatus
from hub.meeting.state.meeting import Sitting
from hub.meeting.votes.effective_results import results_of
from office.decisions.record.account_builder import BALLOTS, OF_THE_SITTING
from office.decisions.record.replay.checkpoints import ReplayedJournal
from office.decisions.record.replay.contents import Entry
from office.decisions.record.replay.shapes import Block, EventRow, Scrubber
from office.decisions.record.replay.visibility import Visibility

AROUND = 12  # lines before the moment, and after it
GROUPED_EVENTS = BALLOTS | {
    "CheckedIn",
    "NoticeShown",
}  # a row of them is one line, and names nobody
RESULTS = frozenset({"ResultDeclared", "SheetDeclared"})
BUSINESS = frozenset({"agenda", "speaking", "votes"})
MAX_IDLE = 4 * 3600 * SECOND
NAMES_NOBODY = frozenset({"CallMade"})


class Timeline:
    def __init__(self, visibility: Visibility, room: str) -> None:
        self._visibility, self._replay, self._room = visibility, visibility.replay, room
        here = (entry for entry in visibility.replay.contents.entries if entry.room in ("", room))
        self._visible = [entry for entry in here if visibility.may_list(entry)]
        self._rows = list(_rows(self._visible))

    def last_result(self) -> int:
        return max(self._numbers(RESULTS), default=0)

    def rows(self, number: int) -> tuple[EventRow, ...]:
        place = bisect_left(self._rows, number, key=lambda row: row[0].number)
        rows = self._rows[max(0, place - AROUND) : place + AROUND + 1]
        return tuple(
            EventRow(
                entry.number,
                self._replay.hour_of(entry.number),
                _kind(entry),
                self._about(entry),
                count,
            )
            for entry, count in rows
        )

    def steps(self, number: int) -> dict[str, int]:
        """Return the previous and the next event, item and result; 0 where there is none."""
        ways = {
            "event": [entry.number for entry, _ in self._rows],
            "item": self._numbers({"ItemStarted"}),
            "vote": self._numbers(RESULTS),
        }
        steps = {}
        for name, numbers in ways.items():
            steps[f"previous_{name}"] = max(
                (value for value in numbers if value < number), default=0
            )
            steps[f"next_{name}"] = min((value for value in numbers if value > number), default=0)
        return steps

    def scrubber(self, hour: int) -> Scrubber:
        blocks = sittings_of(self._visibility)
        whole = self._block(1, 0)
        shown = min(
            blocks, key=lambda block: max(block.since - hour, hour - block.until), default=whole
        )
        return Scrubber(
            sittings=blocks,
            shown=shown,
            items=_within(shown, self._stretches("item")),
            speeches=_within(shown, self._stretches("speech")),
            votes=_within(shown, self._results()),
        )

    def _numbers(self, names: Iterable[str]) -> list[int]:
        return [entry.number for entry in self._visible if entry.name in names]

    def _about(self, entry: Entry) -> str:
        """Return what an event concerns: a sitting, vote, person or item; else nothing."""
        end = self._visibility.end
        if entry.name in GROUPED_EVENTS | NAMES_NOBODY:
            return ""
        if entry.name in OF_THE_SITTING:
            return end.sittings[entry.sitting].title if entry.sitting in end.sittings else ""
        if entry.vote:
            return self._visibility.vote_title(entry.vote)
        if entry.person in end.people:
            return end.people[entry.person].name
        if entry.name.startswith("Item") and entry.name != "ItemInserted":
            place = self._visibility.place_of(entry.item)
            return f"{place}. {self._visibility.item_title(entry.item)}".removeprefix(". ")
        return ""

    def _block(self, first: int, last: int, title: str = "", mark: str = "") -> Block:
        """Return the block between two events. A `last` of 0 means the latest event."""
        since, until = (
            self._replay.hour_of(value or self._replay.head.number) for value in (first, last)
        )
        return Block(first, since, max(since, until), title, mark)

    def _stretches(self, kind: str) -> Iterator[Block]:
        visibility = self._visibility
        for stretch in self._replay.contents.stretches[kind]:
            if stretch.room != self._room or visibility.is_closed_at(stretch.first):
                continue
            if kind == "item":
                named = visibility.item_title(stretch.item), visibility.place_of(stretch.item)
                yield self._block(stretch.first, stretch.last, *named)
            elif stretch.item not in visibility.secrets.items:
                yield self._block(stretch.first, stretch.last)

    def _results(self) -> Iterator[Block]:
        status = results_of(self._visibility.end).status
        for entry in self._visible:
            if entry.name in RESULTS and (vote := self._visibility.end.votes.get(entry.vote)):
                mark = "back" if vote.result and not vote.result.passed else "done"
                void = status.get(vote.id) in (ResultStatus.ANNULLED, ResultStatus.REPLACED)
                mark = "stop" if void else mark
                yield self._block(
                    entry.number, entry.number, self._visibility.vote_title(vote.id), mark
                )


def sittings_of(visibility: Visibility) -> tuple[Block, ...]:
    """Return the sittings that were opened; one under way lasts until the last event."""
    replay, opened, last = visibility.replay, {}, {}
    for entry in replay.contents.entries:
        if entry.name == "SittingOpened":
            opened[entry.sitting] = last[entry.sitting] = entry.number
        elif entry.category in BUSINESS and entry.sitting == next(reversed(opened), None):
            last[entry.sitting] = entry.number
    return tuple(
        _sitting(replay, replay.end.sittings[key], number, last[key])
        for key, number in opened.items()
    )


def _sitting(replay: ReplayedJournal, sitting: Sitting, opened: int, last: int) -> Block:
    """Return a sitting's block. `last` is its last event of business."""
    since, busy = replay.hour_of(opened), replay.hour_of(last)
    ended = replay.end.hours.of(sitting.closed_at or replay.end.at)
    # One that nobody closed that evening would squeeze its business into a corner.
    until = busy if ended - busy > MAX_IDLE else ended
    return Block(opened, since, max(until, since + SECOND), sitting.title)


def _rows(entries: Iterable[Entry]) -> Iterator[tuple[Entry, int]]:
    """Yield the list's rows, each as its last event and how many events it stands for."""
    for _, same in groupby(
        entries, lambda entry: entry.name if entry.name in GROUPED_EVENTS else entry.number
    ):
        row = list(same)
        yield row[-1], len(row)


def _kind(entry: Entry) -> str:
    """Return an event's category and name, separated by a space."""
    return f"{entry.category} {entry.name}"


def _within(shown: Block, blocks: Iterable[Block]) -> tuple[Block, ...]:
    return tuple(
        block for block in blocks if block.since <= shown.until and shown.since <= block.until
    )
