"""Who attended which sitting. Only the whole record has the reasons."""

from collections.abc import Iterator

from hub.meeting.kinds import AttendanceKind
from hub.record.shapes import AttendanceRecord, SittingRecord
from office.decisions.record.account import substitutes_at
from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Section,
    TableRow,
    format_time,
    number_rows,
)
from office.text.official.document import Paragraph, Style, Table

type Entries = dict[str, AttendanceRecord | None]

UNKNOWN = "unknown"


def attendance(context: AnnexContext) -> AnnexContents | None:
    export = context.account.export
    sittings = [sitting for sitting in export.sittings if sitting.opened_at]
    sittings.sort(key=lambda sitting: sitting.opened_at or "")
    if not sittings:
        return None
    entries = [_entries(context, sitting) for sitting in sittings]
    listed = {person for of_sitting in entries for person in of_sitting}
    people = context.by_name(listed & context.account.delegates)
    people += context.by_name(listed - context.account.delegates)
    opened = number_rows(
        (sitting.title, format_time(sitting.opened_at), sitting.present, sitting.total)
        for sitting in sittings
    )
    figures = context.table("number sitting began present total", opened, (12, 70, 37, 23, 23))
    sections = (
        Section(context.translate("annexes.by_sitting"), (figures,)),
        Section(
            context.translate("annexes.by_delegate"),
            (_legend(context), _delegate_table(context, people, sittings, entries)),
        ),
    )
    rows = (
        _row(context, sitting, person, of_sitting.get(person))
        for sitting, of_sitting in zip(sittings, entries, strict=True)
        for person in people
        if person in of_sitting
    )
    data = context.data("diem-danh", "attendance", "sitting name group attended at remarks", rows)
    title = context.translate("annexes.attendance")
    return AnnexContents("attendance", "diem-danh", title, sections, (data,), (figures,))


def _legend(context: AnnexContext) -> Paragraph:
    t = context.translate
    meanings = (
        f"{t(f'annexes.sign_{kind}')}: {t(f'annexes.attends_{kind}').lower()}"
        for kind in (*AttendanceKind, UNKNOWN)
    )
    return Paragraph(t("annexes.legend", signs="; ".join(meanings)), Style.BASIS)


def _entries(context: AnnexContext, sitting: SittingRecord) -> Entries:
    recorded = {entry.person: entry for entry in sitting.attendance}
    people = context.account.rolls[sitting.id].delegates | substitutes_at(sitting)
    return {person: recorded.get(person) for person in people}


def _delegate_table(
    context: AnnexContext, people: list[str], sittings: list[SittingRecord], entries: list[Entries]
) -> Table:
    rows = []
    for number, person in enumerate(people, 1):
        signs = (
            context.translate(f"annexes.sign_{_kind(of_sitting[person])}")
            if person in of_sitting
            else ""
            for of_sitting in entries
        )
        remarks = dict.fromkeys(
            remark
            for sitting, of_sitting in zip(sittings, entries, strict=True)
            for remark in _remarks(context, sitting, person, of_sitting.get(person))
        )
        rows.append((str(number), context.name(person), *signs, "; ".join(remarks)))
    places = map(str, range(1, len(entries) + 1))
    heads = (*context.heads("number name"), *places, *context.heads("remarks"))
    return Table(heads, tuple(rows), (12, 52, *[10] * len(entries), 45))


def _row(
    context: AnnexContext, sitting: SittingRecord, person: str, entry: AttendanceRecord | None
) -> TableRow:
    kind = context.translate(f"annexes.attends_{_kind(entry)}")
    at = format_time(entry.at) if entry else ""
    remarks = "; ".join(_remarks(context, sitting, person, entry))
    return (sitting.title, context.name(person), context.group(person), kind, at, remarks)


def _kind(entry: AttendanceRecord | None) -> str:
    """Return how a person attended, or `UNKNOWN` if nothing was recorded."""
    return entry.kind if entry else UNKNOWN


def _remarks(
    context: AnnexContext, sitting: SittingRecord, person: str, entry: AttendanceRecord | None
) -> Iterator[str]:
    if entry and (whom := context.account.represented_by(person, sitting.id)):
        yield context.translate("annexes.stands_in", whom=whom)
    if entry and entry.reason:
        yield entry.reason
    for change in context.account.rolls[sitting.id].changes:
        if change.person == person:
            yield context.translate(f"annexes.mandate_{change.kind}")
