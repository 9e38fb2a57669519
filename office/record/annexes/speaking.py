"""Who spoke how often and how long, by person and by delegate group."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, NamedTuple

from office.kit.written import length
from office.record.annexes.contents import Chart, Section, Subject, numbered

if TYPE_CHECKING:
    from office.official.document import Table
    from office.record.annexes.contents import Telling

BARS = 20


class Spoken(NamedTuple):
    name: str
    turns: int
    seconds: int


def speaking(told: Telling) -> Subject | None:
    speeches: dict[str, list[int]] = defaultdict(list)
    for one in told.account.export.speeches:
        if one.spoken_ms is not None:
            speeches[one.person].append(round(one.spoken_ms / 1000))
    if not speeches:
        return None
    people = _summed({told.name(person): own for person, own in speeches.items()})
    delegates = (one.id for one in told.account.export.people if one.mandate and one.id in speeches)
    members = told.groups(delegates).items()
    groups = _summed({name: [s for one in own for s in speeches[one]] for name, own in members})
    sections, data = [], []
    for key, head, name, sums in (
        ("speakers", "name", "phat-bieu-theo-nguoi", people),
        ("speaking_groups", "group", "phat-bieu-theo-to", groups),
    ):
        if sums:
            data.append(told.data(name, key, f"number {head} turns seconds", numbered(sums)))
            contents = (_chart(told, name, sums[:BARS]), _table(told, head, sums))
            sections.append(Section(data[-1].title, contents))
    press = (_chart(told, "", people[: BARS // 2]), _table(told, "name", people))
    title = told.say("annexes.speaking")
    return Subject("speaking", "phat-bieu", title, tuple(sections), tuple(data), press)


def _summed(lengths: dict[str, list[int]]) -> list[Spoken]:
    sums = (Spoken(name, len(own), sum(own)) for name, own in lengths.items())
    return sorted(sums, key=lambda one: -one.seconds)


def _chart(told: Telling, name: str, sums: list[Spoken]) -> Chart:
    bars = tuple((one.name, one.seconds, length(told.language, one.seconds)) for one in sums)
    return Chart(name, told.say("annexes.chart_of", count=len(bars)), bars)


def _table(told: Telling, head: str, sums: list[Spoken]) -> Table:
    rows = numbered((one.name, one.turns, length(told.language, one.seconds)) for one in sums)
    return told.table(f"number {head} turns length", rows, (12, 90, 23, 40))
