"""The lines of a sitting itself: who attended, the quorum, breaks, closed doors and its end."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import quorum_needed
from office.official.document import Style
from office.record.account import Part
from office.record.drafting.lines import Line, listed, unstopped

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.shapes import AttendanceRecord, SittingRecord
    from office.record.account import Account
    from office.record.drafting.lines import Wording

NAMED = tuple(kind for kind in AttendanceKind if kind is not AttendanceKind.PRESENT)
BREAKS = {"SittingSuspended": "suspended", "SittingResumed": "resumed"}


def events(account: Account, sitting: SittingRecord, step: str) -> tuple[int, ...]:
    """Return the events by which a sitting was "Opened" or "Closed"."""
    own = (one for one in account.happenings if one.sitting == sitting.id)
    return tuple(one.number for one in own if one.name == f"Sitting{step}")


def opening(account: Account, wording: Wording, sitting: SittingRecord) -> Iterator[Line]:
    key, opened, at = sitting.id, events(account, sitting, "Opened"), sitting.opened_at or ""
    title = wording.block("sitting", title=sitting.title, day=wording.day(at))
    yield Line(key=f"sitting:{key}", text=title, events=opened, style=Style.CENTRED)
    chair, needed = account.name_of(account.chairs.get(key)), quorum_needed(sitting.total)
    text = wording.block("sitting_opened", hour=wording.hour(at), chair=chair)
    yield Line(key=f"opened:{key}", text=text, events=opened)
    block = "quorum" if sitting.present >= needed else "no_quorum"
    text = wording.block(block, present=sitting.present, total=sitting.total, needed=needed)
    yield Line(key=f"quorum:{key}", text=text, events=opened, figures=True)
    yield from _attendance(account, wording, sitting, opened)
    for place, stretch in enumerate(sitting.private):
        hours = {"start": wording.hour(stretch.since), "end": "…"}
        hours |= {"end": wording.hour(stretch.until)} if stretch.until else {}
        block = "closed_apart" if account.part is Part.OPEN else "closed"
        yield Line(key=f"closed:{key}:{place}", text=wording.block(block, **hours), events=opened)


def _attendance(
    account: Account, wording: Wording, sitting: SittingRecord, opened: tuple[int, ...]
) -> Iterator[Line]:
    """Name everybody who was not simply there; the annex lists all."""
    delegates = [one.id for one in account.export.people if one.mandate]
    own = (one for one in account.happenings if one.sitting == sitting.id)
    entered = (*opened, *(one.number for one in own if one.name == "AttendanceRecorded"))
    counted = [
        one
        for one in sitting.attendance
        if one.person in delegates or one.kind is AttendanceKind.BEHALF
    ]
    named = {kind: [_named(account, one) for one in counted if one.kind is kind] for kind in NAMED}
    recorded = {one.person for one in counted}
    missing = [account.name_of(person) for person in delegates if person not in recorded]
    for kind, names in (*named.items(), ("unknown", missing)):
        if names:
            text = wording.block(f"attendance_{kind}", count=len(names), names=listed(names))
            yield Line(key=f"{kind}:{sitting.id}", text=text, events=entered, figures=True)


def _named(account: Account, entry: AttendanceRecord) -> str:
    name = account.name_of(entry.person)
    return f"{name} ({unstopped(entry.reason)})" if entry.reason.strip() else name


def interruptions(account: Account, wording: Wording) -> Iterator[Line]:
    """Return breaks and changes in the chair."""
    for one in account.happenings:
        if block := BREAKS.get(one.name):
            text = wording.block(block, hour=wording.hour(one.at))
            yield Line(key=f"break:{one.number}", text=text, events=(one.number,), item=one.item)
    for number, person in account.handovers.items():
        if (found := account.by_number.get(number)) and found.item not in account.secret:
            name, hour = account.name_of(person), wording.hour(found.at)
            text = wording.block("handed_over", name=name, hour=hour)
            yield Line(key=f"chair:{number}", text=text, events=(number,), item=found.item)


def closing(account: Account, wording: Wording, sitting: SittingRecord) -> Iterator[Line]:
    if sitting.closed_at:
        text = wording.block("sitting_closed", hour=wording.hour(sitting.closed_at))
        yield Line(key=f"ended:{sitting.id}", text=text, events=events(account, sitting, "Closed"))
