"""Who spoke how often and how long, by person and by delegate group."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, NamedTuple

from office.kit.formats import format_duration
from office.record.annexes.contents import Chart, Section, Subject, number_rows

if TYPE_CHECKING:
    from office.official.document import Table
    from office.record.annexes.contents import Telling

BARS = 20


class SpeakingTime(NamedTuple):
    name: str
    turns: int
    seconds: int


def speaking(told: Telling) -> Subject | None:
    speeches: dict[str, list[int]] = defaultdict(list)
    for speech in told.account.export.speeches:
        if speech.spoken_ms is not None:
            speeches[speech.person].append(round(speech.spoken_ms / 1000))
    if not speeches:
        return None
    people = _summed({told.name(person): own for person, own in speeches.items()})
    delegates = (
        person.id
        for person in told.account.export.people
        if person.id in told.account.delegates and person.id in speeches
    )
    members = told.groups(delegates).items()
    groups = _summed({name: [s for value in own for s in speeches[value]] for name, own in members})
    sections, data = [], []
    for key, head, name, sums in (
        ("speakers", "name", "phat-bieu-theo-nguoi", people),
        ("speaking_groups", "group", "phat-bieu-theo-to", groups),
    ):
        if sums:
            data.append(told.data(name, key, f"number {head} turns seconds", number_rows(sums)))
            contents = (_chart(told, name, sums[:BARS]), _table(told, head, sums))
            sections.append(Section(data[-1].title, contents))
    press = (_chart(told, "", people[: BARS // 2]), _table(told, "name", people))
    title = told.say("annexes.speaking")
    return Subject("speaking", "phat-bieu", title, tuple(sections), tuple(data), press)


def _summed(lengths: dict[str, list[int]]) -> list[SpeakingTime]:
    sums = (SpeakingTime(name, len(own), sum(own)) for name, own in lengths.items())
    return sorted(sums, key=lambda speaking_time: -speaking_time.seconds)


def _chart(told: Telling, name: str, sums: list[SpeakingTime]) -> Chart:
    bars = tuple(
        (
            speaking_time.name,
            speaking_time.seconds,
            format_duration(told.language, speaking_time.seconds),
        )
        for speaking_time in sums
    )
    return Chart(name, told.say("annexes.chart_of", count=len(bars)), bars)


def _table(told: Telling, head: str, sums: list[SpeakingTime]) -> Table:
    rows = number_rows(
        (
            speaking_time.name,
            speaking_time.turns,
            format_duration(told.language, speaking_time.seconds),
        )
        for speaking_time in sums
    )
    return told.table(f"number {head} turns length", rows, (12, 90, 23, 40))
