"""Who attended which sitting, and why not."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import AttendanceKind
from office.official.document import Paragraph, Style, Table
from office.record.annexes.contents import Section, Subject, numbered, when

if TYPE_CHECKING:
    from hub.record.shapes import AttendanceRecord, SittingRecord
    from office.record.annexes.contents import Row, Telling

    Entries = list[dict[str, AttendanceRecord]]

UNKNOWN = "unknown"


def attendance(told: Telling) -> Subject | None:
    export = told.account.export
    held = [one for one in export.sittings if one.opened_at]
    held.sort(key=lambda one: one.opened_at or "")
    if not held:
        return None
    entries = [{one.person: one for one in sitting.attendance} for sitting in held]
    stand_ins = {e.person for s in held for e in s.attendance if e.kind is AttendanceKind.BEHALF}
    people = told.by_name(one.id for one in export.people if one.mandate)
    people += told.by_name(stand_ins.difference(people))
    opened = numbered((one.title, when(one.opened_at), one.present, one.total) for one in held)
    figures = told.table("number sitting began present total", opened, (12, 70, 37, 23, 23))
    sections = (
        Section(told.say("annexes.by_sitting"), (figures,)),
        Section(told.say("annexes.by_delegate"), (_legend(told), _list(told, people, entries))),
    )
    rows = (
        _row(told, sitting, person, own.get(person))
        for sitting, own in zip(held, entries, strict=True)
        for person in people
        if person in own or person not in stand_ins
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


def _list(told: Telling, people: list[str], entries: Entries) -> Table:
    rows = []
    for number, person in enumerate(people, 1):
        own = [one.get(person) for one in entries]
        signs = (told.say(f"annexes.sign_{one.kind if one else UNKNOWN}") for one in own)
        reasons = dict.fromkeys(one.reason for one in own if one and one.reason)
        rows.append((str(number), told.name(person), *signs, "; ".join(reasons)))
    sittings = map(str, range(1, len(entries) + 1))
    heads = (*told.heads("number name"), *sittings, *told.heads("reason"))
    return Table(heads, tuple(rows), (12, 52, *[10] * len(entries), 45))


def _row(told: Telling, sitting: SittingRecord, person: str, entry: AttendanceRecord | None) -> Row:
    kind = told.say(f"annexes.attends_{entry.kind if entry else UNKNOWN}")
    noted = (when(entry.at), entry.reason) if entry else ("", "")
    return (sitting.title, told.name(person), told.group(person), kind, *noted)
