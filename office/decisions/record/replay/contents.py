"""An index of a journal's events, items and speeches. It knows nothing of who may see what."""

from collections import defaultdict
from typing import NamedTuple

import msgspec

from hub.record.replay import Step
from office.decisions.record.account_builder import happening_of
from office.decisions.record.replay.secrecy import WORDY, words_in


class Entry(NamedTuple):
    """An event in the index. `room` is empty if it concerns all rooms."""

    number: int
    name: str
    category: str  # the folder of its rule
    room: str
    person: str
    item: str
    vote: str
    sitting: str


class Stretch(NamedTuple):
    """An item or a speech in a room, from one event to another; `last` is 0 while it lasts."""

    room: str
    item: str
    first: int
    last: int = 0


class Contents:
    def __init__(self) -> None:
        self.entries: list[Entry] = []
        self.stretches: dict[str, list[Stretch]] = {"item": [], "speech": []}
        self.words: defaultdict[str, set[str]] = defaultdict(set)  # ever written, by item
        self._lasting: dict[tuple[str, str], tuple[str, int]] = {}

    def see(self, step: Step) -> None:
        entry = _entry(step)
        self.entries.append(entry)
        if entry.item and not WORDY.isdisjoint(step.event.__struct_fields__):
            self.words[entry.item].update(words_in(msgspec.to_builtins(step.event, str_keys=True)))
        if step.before.items is not step.after.items:
            self._see_items(step)
        if step.before.rooms is not step.after.rooms:
            self._see_rooms(step)

    def _see_items(self, step: Step) -> None:
        for key, item in step.after.items.items():
            if step.before.items.get(key) is not item:
                self.words[key].update((item.title, item.resolution, item.reason))

    def _see_rooms(self, step: Step) -> None:
        for room in step.after.rooms.values():
            begun = Stretch(room.id, room.item or "", step.stamp.number)
            self._follow("item", room.item, begun)
            self._follow("speech", room.speech.id if room.speech else None, begun)

    def _follow(self, kind: str, now: str | None, begun: Stretch) -> None:
        """End a room's stretch of this kind and start `begun`, if the id `now` is new."""
        stretches = self.stretches[kind]
        was, place = self._lasting.get((kind, begun.room), (None, 0))
        if was == now:
            return
        if was is not None:
            stretches[place] = stretches[place]._replace(last=begun.first)
            del self._lasting[kind, begun.room]
        if now is not None:
            self._lasting[kind, begun.room] = now, len(stretches)
            stretches.append(begun)


def _entry(step: Step) -> Entry:
    """Return an event's entry in the index. Its `category` is the package that defines it."""
    event, happening = step.event, happening_of(step)
    vote = step.after.votes.get(happening.vote)
    person = getattr(event, "person", "")
    # Where somebody checks in says nothing of whose business it is.
    room = "" if hasattr(event, "sitting") else getattr(event, "room", "")
    return Entry(
        number=happening.number,
        name=happening.name,
        category=type(event).__module__.split(".")[2],
        room=vote.room if vote else room,
        person=person if isinstance(person, str) else "",
        item=happening.item,
        vote=happening.vote,
        sitting=happening.sitting,
    )
