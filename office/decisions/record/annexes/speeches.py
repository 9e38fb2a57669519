"""Who spoke how often and how long, by person and by delegate group."""

from collections import defaultdict
from typing import NamedTuple

from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Chart,
    Section,
    number_rows,
)
from office.kit.formats import format_duration
from office.text.official.document import Table

BARS = 20


class SpeakingTime(NamedTuple):
    name: str
    turns: int
    seconds: int


def speaking(context: AnnexContext) -> AnnexContents | None:
    speeches: dict[str, list[int]] = defaultdict(list)
    for speech in context.account.export.speeches:
        if speech.spoken_ms is not None:
            speeches[speech.person].append(round(speech.spoken_ms / 1000))
    if not speeches:
        return None
    people = _summed({context.name(person): lengths for person, lengths in speeches.items()})
    delegates = (
        person.id
        for person in context.account.export.people
        if person.id in context.account.delegates and person.id in speeches
    )
    members = context.groups(delegates).items()
    groups = _summed(
        {name: [length for person in ids for length in speeches[person]] for name, ids in members}
    )
    sections, data = [], []
    for key, head, name, sums in (
        ("speakers", "name", "phat-bieu-theo-nguoi", people),
        ("speaking_groups", "group", "phat-bieu-theo-to", groups),
    ):
        if sums:
            data.append(context.data(name, key, f"number {head} turns seconds", number_rows(sums)))
            contents = (_chart(context, name, sums[:BARS]), _table(context, head, sums))
            sections.append(Section(data[-1].title, contents))
    press = (_chart(context, "", people[: BARS // 2]), _table(context, "name", people))
    title = context.translate("annexes.speaking")
    return AnnexContents("speaking", "phat-bieu", title, tuple(sections), tuple(data), press)


def _summed(lengths: dict[str, list[int]]) -> list[SpeakingTime]:
    """Return each name's number of speeches and total seconds, the longest first."""
    sums = (SpeakingTime(name, len(seconds), sum(seconds)) for name, seconds in lengths.items())
    return sorted(sums, key=lambda speaking_time: -speaking_time.seconds)


def _chart(context: AnnexContext, name: str, sums: list[SpeakingTime]) -> Chart:
    """Return a bar chart of speaking times. `name` is that of its picture file."""
    bars = tuple(
        (
            speaking_time.name,
            speaking_time.seconds,
            format_duration(context.language, speaking_time.seconds),
        )
        for speaking_time in sums
    )
    return Chart(name, context.translate("annexes.chart_of", count=len(bars)), bars)


def _table(context: AnnexContext, head: str, sums: list[SpeakingTime]) -> Table:
    """Return a numbered table of speaking times. `head` names the column of speakers."""
    rows = number_rows(
        (
            speaking_time.name,
            speaking_time.turns,
            format_duration(context.language, speaking_time.seconds),
        )
        for speaking_time in sums
    )
    return context.table(f"number {head} turns length", rows, (12, 90, 23, 40))
