"""Who attended which sitting, and why not."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import AttendanceKind
from office.official.document import Paragraph, Style, Table
from office.record.account import substitutes_at
from office.record.annexes.contents import Section, Subject, number_rows, when

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.shapes import AttendanceRecord, SittingRecord
    from office.record.annexes.contents import Row, Telling

    Entries = dict[str, AttendanceRecord | None]

UNKNOWN = "unknown"


def attendance(told: Telling) -> Subject | None:
    export = told.account.export
    sittings = [sitting for sitting in export.sittings if sitting.opened_at]
    sittings.sort(key=lambda sitting: sitting.opened_at or "")
    if not sittings:
        return None
    entries = [_entries(told, sitting) for sitting in sittings]
    listed = {person for own in entries for person in own}
    people = told.by_name(listed & told.account.delegates)
    people += told.by_name(listed - told.account.delegates)
    opened = number_rows(
        (sitting.title, when(sitting.opened_at), sitting.present, sitting.total)
        for sitting in sittings
    )
    figures = told.table("number sitting began present total", opened, (12, 70, 37, 23, 23))
    sections = (
        Section(told.say("annexes.by_sitting"), (figures,)),
        Section(
            told.say("annexes.by_delegate"), (_legend(told), _list(told, people, sittings, entries))
        ),
    )
    rows = (
        _row(told, sitting, person, own.get(person))
        for sitting, own in zip(sittings, entries, strict=True)
        for person in people
        if person in own
    )
    data = told.data("diem-danh", "attendance", "sitting name group attended at reason", rows)
    title = told.say("annexes.attendance")
    return Subject("attendance", "diem-danh", title, sections, (data,), (figures,))


def _legend(told: Telling) -> Paragraph:
    meanings = (
        f"{told.say(f'annexes.sign_{kind}')}: {told.say(f'annexes.attends_{kind}').lower()}"
        for kind in (*AttendanceKind, UNKNOWN)
    )
    return Paragraph(told.say("annexes.legend", signs="; ".join(meanings)), Style.BASIS)


def _entries(told: Telling, sitting: SittingRecord) -> Entries:
    """Return how each delegate of that sitting attended, and each substitute who came."""
    recorded = {entry.person: entry for entry in sitting.attendance}
    people = told.account.rolls[sitting.id].delegates | substitutes_at(sitting)
    return {person: recorded.get(person) for person in people}


def _list(
    told: Telling, people: list[str], sittings: list[SittingRecord], entries: list[Entries]
) -> Table:
    rows = []
    for number, person in enumerate(people, 1):
        signs = (
            told.say(f"annexes.sign_{_kind(own[person])}") if person in own else ""
            for own in entries
        )
        remarks = dict.fromkeys(
            remark
            for sitting, own in zip(sittings, entries, strict=True)
            for remark in _remarks(told, sitting, person, own.get(person))
        )
        rows.append((str(number), told.name(person), *signs, "; ".join(remarks)))
    places = map(str, range(1, len(entries) + 1))
    heads = (*told.heads("number name"), *places, *told.heads("reason"))
    return Table(heads, tuple(rows), (12, 52, *[10] * len(entries), 45))


def _row(told: Telling, sitting: SittingRecord, person: str, entry: AttendanceRecord | None) -> Row:
    kind = told.say(f"annexes.attends_{_kind(entry)}")
    at = when(entry.at) if entry else ""
    remarks = "; ".join(_remarks(told, sitting, person, entry))
    return (sitting.title, told.name(person), told.group(person), kind, at, remarks)


def _kind(entry: AttendanceRecord | None) -> str:
    return entry.kind if entry else UNKNOWN


def _remarks(
    told: Telling, sitting: SittingRecord, person: str, entry: AttendanceRecord | None
) -> Iterator[str]:
    if entry and (whom := told.account.represented_by(person, sitting.id)):
        yield told.say("annexes.stands_in", whom=whom)
    if entry and entry.reason:
        yield entry.reason
    for change in told.account.rolls[sitting.id].changes:
        if change.person == person:
            yield told.say(f"annexes.mandate_{change.kind}")
