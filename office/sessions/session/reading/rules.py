"""Checks that a session's records agree with each other, and reports each conflict at its row."""

import re
from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from itertools import pairwise
from typing import TYPE_CHECKING

from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from office.kit.tabular.rows import Row
from office.kit.tabular.words import COMMON, normalize_text, search_words
from office.sessions.session.reading.plan import (
    DelegateRole,
    PlannedDelegate,
    PlannedItem,
    PlannedPerson,
    PlannedSitting,
)

if TYPE_CHECKING:
    from office.sessions.session.reading.draft import Entries, SessionDraft


def check(draft: SessionDraft) -> None:
    for rule in _RULES:
        rule(draft)


def check_name_and_dates(draft: SessionDraft) -> None:
    row, session = draft.session_row, draft.session
    if not session.name and session.number is None:
        row.report("office.import.session_unnamed", "name")
    if session.start and session.end and session.end < session.start:
        row.report("office.import.ends_before_start", "end")


def check_not_empty(draft: SessionDraft) -> None:
    if not draft.agenda:
        draft.session_row.report("office.import.no_items")
    if not draft.delegates:
        draft.session_row.report("office.import.no_delegates")


def check_unique_ids(draft: SessionDraft) -> None:
    _report_duplicates(
        ((row, sitting.id, "id") for row, sitting in draft.sittings), "office.import.duplicate_id"
    )
    _report_duplicates(
        ((row, remote_room.id, "id") for row, remote_room in draft.rooms),
        "office.import.duplicate_id",
    )
    people = [(row, entry.id, "id") for row, entry in _everybody(draft)]
    _report_duplicates(people, "office.import.duplicate_id")
    seats = [(row, entry.seat, "seat") for row, entry in _everybody(draft)]
    _report_duplicates(seats, "office.import.duplicate_seat")


def _everybody(draft: SessionDraft) -> Entries[PlannedDelegate | PlannedPerson]:
    return [*draft.delegates, *draft.people]


def check_unique_numbers(draft: SessionDraft) -> None:
    drafts = ((row, str(resolution.no), "no") for row, resolution in draft.resolutions)
    _report_duplicates(drafts, "office.import.duplicate_number")
    groups = (
        (row, str(discussion_group.no), "no") for row, discussion_group in draft.discussion_groups
    )
    _report_duplicates(groups, "office.import.duplicate_number")
    issues = ((row, str(issue_group.no), "no") for row, issue_group in draft.issue_groups)
    _report_duplicates(issues, "office.import.duplicate_number")
    # Numbers may begin anew in each sitting or section; a dash is no number.
    orders = [(row, item.label, "order") for row, item in draft.agenda if item.label.isdigit()]
    anew = any(above[1] != "1" == below[1] for above, below in pairwise(orders))
    _report_duplicates([] if anew else orders, "office.import.order_twice")


def _report_duplicates(named: Iterable[tuple[Row, str, str]], key: str) -> None:
    """Report each row whose value an earlier row has. The entries are row, value and field."""
    first: dict[str, Row] = {}
    for row, name, field in named:
        if name and first.setdefault(name.casefold(), row) is not row:
            earlier = first[name.casefold()]
            row.report(key, field, value=name, sheet=earlier.sheet, row=earlier.number)


def check_sitting_hours(draft: SessionDraft) -> None:
    for row, sitting in draft.sittings:
        if sitting.start and sitting.end and sitting.end <= sitting.start:
            row.report("office.import.ends_before_start", "end")
        _check_within_session(row, sitting, draft)
    timed = [
        (row, entry) for row, entry in draft.sittings if entry.date and entry.start and entry.end
    ]
    timed.sort(key=lambda entry: (entry[1].date, entry[1].start))
    for (_, before), (row, after) in pairwise(timed):
        if before.date == after.date and _at(after.start) < _at(before.end):
            row.report("office.import.sittings_overlap", "start", other=before.id)


def _check_within_session(row: Row, sitting: PlannedSitting, draft: SessionDraft) -> None:
    start, end, day = draft.session.start, draft.session.end, sitting.date
    if not (start and end and day) or end < start or start <= day <= end:
        return
    swapped = date(day.year, day.day, day.month) if day.day <= 12 else day
    key = "date_swapped" if start <= swapped <= end else "date_outside"
    row.report(f"office.import.{key}", "date", value=day.strftime("%d/%m/%Y"))


def _at(hour: time | None) -> datetime:
    return datetime.combine(date(2000, 1, 1), hour or time())


def check_items_fit_sittings(draft: SessionDraft) -> None:
    items: dict[str, Entries[PlannedItem]] = {}
    for row, item in draft.agenda:
        items.setdefault(item.sitting, []).append((row, item))
    for row, sitting in draft.sittings:
        own = items.get(sitting.id, [])
        if not own:
            row.report("office.import.sitting_empty", "id", sitting=sitting.id)
        for item_row, item in own:
            _check_within_sitting(item_row, item, sitting)
        _check_not_overfull(row, sitting, [entry for _, entry in own])
    for own in items.values():
        _check_no_overlap(own)


def _check_within_sitting(row: Row, item: PlannedItem, sitting: PlannedSitting) -> None:
    if not (item.start and sitting.start and sitting.end):
        return
    until = _at(item.start) + timedelta(minutes=item.minutes)
    if item.start < sitting.start or until > _at(sitting.end):
        hours = f"{sitting.start:%H:%M}–{sitting.end:%H:%M}"
        row.report("office.import.item_outside", "start", value=f"{item.start:%H:%M}", hours=hours)


def _check_not_overfull(row: Row, sitting: PlannedSitting, items: list[PlannedItem]) -> None:
    if not (items and sitting.start and sitting.end):
        return
    alone = sum(item.minutes for item in items if not item.parallel)
    together = max((item.minutes for item in items if item.parallel), default=0)
    length = (_at(sitting.end) - _at(sitting.start)) // timedelta(minutes=1)
    if alone + together > length:
        row.report("office.import.sitting_overfull", "end", planned=alone + together, length=length)


def _check_no_overlap(items: Entries[PlannedItem]) -> None:
    timed = [(row, item) for row, item in items if item.start]
    for (_, before), (row, after) in pairwise(timed):
        until = _at(before.start) + timedelta(minutes=before.minutes)
        beside = (before.parallel and after.parallel) or after.parent == before.order
        if _at(after.start) < until and not beside:
            row.report("office.import.item_overlaps", "start", until=f"{until:%H:%M}")


def check_resolutions_voted(draft: SessionDraft) -> None:
    known = {entry.no for _, entry in draft.resolutions}
    voted: dict[int, Row] = {}
    for row, item in draft.agenda:
        no = item.resolution_no
        if no is None:
            continue
        if no not in known and "resolutions" in draft.stated:
            row.report("office.import.unknown_resolution", "resolution_no", value=no)
        if item.kind is ItemKind.VOTE and voted.setdefault(no, row) is not row:
            first = voted[no].number
            row.report("office.import.resolution_twice", "resolution_no", value=no, row=first)
    for row, resolution in draft.resolutions:
        if resolution.no not in voted:
            row.report("office.import.resolution_not_voted", "no", value=resolution.no)


def check_names(draft: SessionDraft) -> None:
    for row, person in _everybody(draft):
        if " " not in person.name and person.name:
            row.report("office.import.name_short", "name", value=person.name)
        if re.search(r"\d", person.name):
            row.report("office.import.name_digits", "name", value=person.name)
        if title := search_words(COMMON.honorific, person.name):
            row.report("office.import.name_honorific", "name", value=person.name[: title.end()])
    first: dict[tuple[str, int | None], Row] = {}
    for row, delegate in draft.delegates:
        earlier = first.setdefault((normalize_text(delegate.name), delegate.birth_year), row)
        if earlier is not row:
            row.report("office.import.same_name", "name", value=delegate.name, row=earlier.number)


def check_seats_and_groups(draft: SessionDraft) -> None:
    seated = any(delegate.seat for _, delegate in draft.delegates)
    known = {group.no for _, group in draft.discussion_groups}
    for row, delegate in draft.delegates:
        if seated and not delegate.seat:
            row.report("office.import.seat_missing", "seat")
        group = delegate.discussion_group
        if group is not None and group not in known:
            row.report("office.import.unknown_group", "discussion_group", value=group)


def check_delegate_groups(draft: SessionDraft) -> None:
    first: dict[int, int] = {}
    for row, group in draft.discussion_groups:
        for delegation in group.delegations:
            other = first.setdefault(delegation, group.no)
            if other != group.no:
                key = "office.import.delegation_twice"
                row.report(key, "delegations", value=delegation, other=other)


def check_single_chair(draft: SessionDraft) -> None:
    chairs = [row for row, delegate in draft.delegates if delegate.role is DelegateRole.CHAIR]
    if draft.delegates and not chairs:
        draft.session_row.report("office.import.no_chair")
    for row in chairs[1:]:
        row.report("office.import.two_chairs", "role_vi", row=chairs[0].number)


def check_substitutes(draft: SessionDraft) -> None:
    delegates = {delegate.id.casefold() for _, delegate in draft.delegates}
    for row, person in draft.people:
        if person.represents and person.represents.casefold() not in delegates:
            row.report("office.import.unknown_delegate", "represents", value=person.represents)
        if person.role is Role.BEHALF and not person.represents:
            row.report("office.import.missing", "represents")


def check_stated_totals(draft: SessionDraft) -> None:
    row, session = draft.session_row, draft.session
    _check_total(row, "delegates_total", session.delegates_total, len(draft.delegates))
    _check_total(row, "resolutions_adopted", session.resolutions_adopted, len(draft.resolutions))
    for group_row, group in draft.discussion_groups:
        here = sum(delegate.discussion_group == group.no for _, delegate in draft.delegates)
        _check_total(group_row, "members", group.members, here)


_DIFFER = {
    "delegates_total": "office.import.delegates_differ",
    "resolutions_adopted": "office.import.resolutions_differ",
    "members": "office.import.members_differ",
}


def _check_total(row: Row, field: str, stated: int | None, count: int) -> None:
    if stated is not None and stated != count:
        row.report(_DIFFER[field], field, stated=stated, count=count)


_RULES = (
    check_name_and_dates,
    check_not_empty,
    check_unique_ids,
    check_unique_numbers,
    check_sitting_hours,
    check_items_fit_sittings,
    check_resolutions_voted,
    check_names,
    check_seats_and_groups,
    check_delegate_groups,
    check_single_chair,
    check_substitutes,
    check_stated_totals,
)
