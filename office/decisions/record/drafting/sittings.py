"""The paragraphs of a sitting itself: attendance, the quorum, breaks, closed doors and its end."""

import re
from collections.abc import Iterator
from datetime import date

from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import quorum_needed
from hub.record.shapes import AttendanceRecord, SittingRecord
from office.decisions.record.account import Account, Part, substitutes_at, to_local_time
from office.decisions.record.drafting.losses import loss_paragraphs
from office.decisions.record.drafting.repeats import (
    handover_paragraph,
    handovers_during,
    visible_handovers,
)
from office.decisions.record.drafting.wording import DraftParagraph, Wording, join_clauses, sentence
from office.kit.text import capfirst
from office.text.official.document import Style

NAMED = tuple(kind for kind in AttendanceKind if kind is not AttendanceKind.PRESENT)
BREAKS = {"SittingSuspended": "suspended", "SittingResumed": "resumed"}
_DATE = re.compile(
    r"\(?(?:\bngày )?(?:\b\d{4}-\d\d-\d\d|\b(?P<day>\d\d?)(?: tháng | ?/ ?|[.-])(?P<month>\d\d?)"
    r"(?:(?: năm | ?/ ?|[.-])\d{2,4})?)\b\)?",
    re.IGNORECASE,
)
_BEFORE_DATE = re.compile(r"(^|sáng|chiều|tối|ngày)\W*$", re.IGNORECASE)


def undated(title: str, held: date) -> str:
    """Return a sitting's title without its planned day, since the minutes give the real one."""

    def without(match: re.Match[str]) -> str:
        """Return nothing for a match that is a date, and the match itself for other numbers."""
        same = (int(match["day"] or 0), int(match["month"] or 0)) == (held.day, held.month)
        spelled = re.search(r"(?i)ngày|tháng|\d{4}", match[0])
        return "" if same or spelled or _BEFORE_DATE.search(title[: match.start()]) else match[0]

    bare = _DATE.sub(without, title)
    if bare == title:
        return title
    bare = re.sub(r" +(?=[,:])", "", " ".join(bare.split())).replace(",,", ",").strip(" ,:-–")
    bare += ")" * (bare.count("(") - bare.count(")"))
    return "" if bare.lower() == "cả" else capfirst(bare)


def events(account: Account, sitting: SittingRecord, step: str) -> tuple[int, ...]:
    """Return the numbers of the events that opened or closed a sitting.

    `step` is "Opened" or "Closed".
    """
    sitting_events = (
        happening for happening in account.happenings if happening.sitting == sitting.id
    )
    return tuple(entry.number for entry in sitting_events if entry.name == f"Sitting{step}")


def opening(account: Account, wording: Wording, sitting: SittingRecord) -> Iterator[DraftParagraph]:
    """Yield a sitting's first paragraphs: its title, chair, quorum, attendance, closed periods."""
    key, opened, at = sitting.id, events(account, sitting, "Opened"), sitting.opened_at or ""
    name = undated(sitting.title, to_local_time(at).date()) or wording.word("record.sitting")
    title = wording.block("sitting", title=name, day=wording.day(at))
    yield DraftParagraph(key=f"sitting:{key}", text=title, events=opened, style=Style.CENTRED)
    chair = account.polite_name(account.chairs.get(key), wording.language)
    needed = quorum_needed(sitting.total)
    text = wording.block("sitting_opened", hour=wording.hour(at), chair=chair)
    yield DraftParagraph(key=f"opened:{key}", text=text, events=opened)
    block = "quorum" if sitting.present >= needed else "no_quorum"
    text = wording.block(block, present=sitting.present, total=sitting.total, needed=needed)
    yield DraftParagraph(key=f"quorum:{key}", text=text, events=opened, figures=True)
    if (roll := account.rolls[key]).suspended:
        names = join_clauses(
            account.polite_name(person, wording.language) for person in roll.suspended
        )
        word = (
            "record.suspended_counted" if roll.suspended_in_total else "record.suspended_left_out"
        )
        text = wording.word(word, names=names)
        yield DraftParagraph(key=f"suspended:{key}", text=text, events=opened, figures=True)
    yield from _attendance(account, wording, sitting, opened)
    yield from _mandate_changes(account, wording, sitting, opened)
    for place, stretch in enumerate(sitting.private):
        hours = {"start": wording.hour(stretch.since), "end": "…"}
        hours |= {"end": wording.hour(stretch.until)} if stretch.until else {}
        block = "closed_apart" if account.part is Part.OPEN else "closed"
        yield DraftParagraph(
            key=f"closed:{key}:{place}", text=wording.block(block, **hours), events=opened
        )


def _attendance(
    account: Account, wording: Wording, sitting: SittingRecord, opened: tuple[int, ...]
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs that name everybody who was not simply present. The annex lists all."""
    delegates = [key for key in account.people if key in account.rolls[sitting.id].delegates]
    sitting_events = (
        happening for happening in account.happenings if happening.sitting == sitting.id
    )
    entered = (
        *opened,
        *(entry.number for entry in sitting_events if entry.name == "AttendanceRecorded"),
    )
    substitutes = substitutes_at(sitting)
    counted = [
        attendance
        for attendance in sitting.attendance
        if attendance.person in delegates or attendance.person in substitutes
    ]
    named = {
        kind: [
            _attendee(account, wording, sitting, attendance)
            for attendance in counted
            if attendance.kind is kind
        ]
        for kind in NAMED
    }
    recorded = {attendance.person for attendance in counted}
    missing = [
        account.polite_name(person, wording.language)
        for person in delegates
        if person not in recorded
    ]
    for kind, names in (*named.items(), ("unknown", missing)):
        if names:
            text = wording.block(f"attendance_{kind}", count=len(names), names=join_clauses(names))
            yield DraftParagraph(
                key=f"{kind}:{sitting.id}", text=text, events=entered, figures=True
            )


def _attendee(
    account: Account, wording: Wording, sitting: SittingRecord, entry: AttendanceRecord
) -> str:
    """Return a person's name, with whom they stood in for. Minutes never say why."""
    name = account.polite_name(entry.person, wording.language)
    if whom := account.represented_by(entry.person, sitting.id):
        return wording.word("record.stands_in", name=name, whom=whom)
    return name


def _mandate_changes(
    account: Account, wording: Wording, sitting: SittingRecord, opened: tuple[int, ...]
) -> Iterator[DraftParagraph]:
    """Yield a paragraph for each change of mandate, with the new total of delegates.

    The time of a change that was made in private is left out.
    """
    for change in account.rolls[sitting.id].changes:
        key = f"record.mandate_{change.kind}"
        text = wording.word(key, name=account.distinct_name(change.person), total=change.total)
        events = opened
        if event := account.by_number.get(change.number):
            when = {"hour": wording.hour(event.at), "day": wording.day(event.at)}
            text = wording.word("record.mandate_from", change=text, **when)
            events = (*opened, change.number)
        yield DraftParagraph(key=f"mandate:{change.number}", text=text, events=events, figures=True)


def interruptions(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    """Yield the paragraphs on lost data, breaks, reopened items and handovers outside votes."""
    yield from loss_paragraphs(account, wording)
    for entry in account.happenings:
        if block := BREAKS.get(entry.name):
            text = wording.block(block, hour=wording.hour(entry.at))
            yield DraftParagraph(
                key=f"break:{entry.number}", text=text, events=(entry.number,), item=entry.item
            )
    for number, reason in account.reopenings.items():
        entry = account.by_number[number]
        named = {"hour": wording.hour(entry.at), "place": account.places[entry.item]}
        why = sentence(reason or wording.word("record.no_reason"))
        text = wording.block("item_reopened", reason=why, **named)
        yield DraftParagraph(key=f"reopened:{number}", text=text, events=(number,), item=entry.item)
    in_votes = {
        number
        for vote in account.votes
        for number in handovers_during(account, account.steps_of[vote])
    }
    for number in visible_handovers(account):
        if number not in in_votes:
            yield handover_paragraph(account, wording, number)


def closing(account: Account, wording: Wording, sitting: SittingRecord) -> Iterator[DraftParagraph]:
    if sitting.closed_at:
        text = wording.block("sitting_closed", hour=wording.hour(sitting.closed_at))
        yield DraftParagraph(
            key=f"ended:{sitting.id}", text=text, events=events(account, sitting, "Closed")
        )
