"""Puts the lines in order: the heading, then sitting by sitting and item by item, then the end."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.people import Role
from office.official.document import Style
from office.record.drafting import boxes, floor, sittings, votes
from office.record.drafting.lines import Line, Wording, listed, unstopped

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from hub.record.shapes import ItemRecord, PersonRecord, SittingRecord
    from office.record.account import Account, Happening
    from office.record.drafting.lines import Said

PLANNED = (1,)  # the event that holds the session's plan
STANDARD = Wording()


def draft(
    account: Account, wording: Wording = STANDARD, said: Mapping[str, Said] | None = None
) -> list[Line]:
    """Return the minutes as far as the journal goes; `said` are the words of its speeches."""
    held = [one for one in account.export.sittings if one.opened_at]
    held.sort(key=lambda one: one.opened_at or "")
    business = [
        *floor.lines(account, wording, said or {}),
        *boxes.lines(account, wording),
        *votes.lines(account, wording),
        *sittings.interruptions(account, wording),
    ]
    lines, begun = list(_heading(account, wording, held)), dict[str, bool]()
    for sitting, own in zip(held, _by_sitting(account, held, business), strict=True):
        lines += sittings.opening(account, wording, sitting)
        lines += _business(account, wording, sitting, own, begun)
        lines += sittings.closing(account, wording, sitting)
    return [*lines, *_ending(account, wording, held)]


def _heading(account: Account, wording: Wording, held: list[SittingRecord]) -> Iterator[Line]:
    session = account.export.session
    yield Line(key="part:who", text=wording.block("part_who"), events=PLANNED, style=Style.PART)
    if held and (opened := held[0].opened_at):
        when = {"hour": wording.hour(opened), "day": wording.day(opened)}
        text = wording.block("opening", session=session.name, **when)
        yield Line(key="opening", text=text, events=sittings.events(account, held[0], "Opened"))
    if session.venue:
        text = wording.block("venue", venue=unstopped(session.venue))
        yield Line(key="venue", text=text, events=PLANNED)
    for role, block in ((Role.PRESIDIUM, "presidium"), (Role.SECRETARY, "secretaries")):
        people = (one for one in account.export.people if role in one.roles)
        if names := listed(_with_post(one, wording.block(block)) for one in people):
            yield Line(key=block, text=wording.block(block, names=names), events=PLANNED)
    yield Line(key="part:what", text=wording.block("part_what"), events=PLANNED, style=Style.PART)


def _with_post(person: PersonRecord, line: str) -> str:
    """Leave out the part of a title that the line says anyway: "Thư ký kỳ họp"."""
    posts = (post.strip() for post in person.title.split(","))
    return ", ".join((person.name, *(post for post in posts if post not in line)))


def _by_sitting(account: Account, held: list[SittingRecord], lines: list[Line]) -> list[list[Line]]:
    """Give each line to the sitting that was opened last before it, or else to the first."""
    starts = [sittings.events(account, one, "Opened")[0] for one in held]
    shares: list[list[Line]] = [[] for _ in held]
    for line in lines if held else ():
        shares[max(0, sum(start <= line.events[0] for start in starts) - 1)].append(line)
    return shares


def _business(
    account: Account,
    wording: Wording,
    sitting: SittingRecord,
    own: list[Line],
    begun: dict[str, bool],
) -> Iterator[Line]:
    """Keep an item's lines together, though the groups' rooms work side by side.

    `begun` holds the items that have a heading so far, and whether each was also taken up.
    """
    steps = _steps(account, sitting)
    order = {item: found[0].number for item, found in steps.items() if _was_begun(account, item)}
    parts: dict[tuple[int, str], list[Line]] = {(at, item): [] for item, at in order.items()}
    for line in sorted(own, key=lambda line: line.events[0]):
        first = order.setdefault(line.item, line.events[0]) if line.item else line.events[0]
        parts.setdefault((first, line.item), []).append(line)
    for (number, item), lines in sorted(parts.items(), key=lambda part: part[0]):
        if item in account.items:
            found, again = account.items[item], begun.get(item, False)
            taken = again or (bool(steps[item]) and _was_begun(account, item))
            block = "item_again" if again else "item" if taken else "item_ahead"
            key = f"item:{item}:{sitting.id}" if item in begun else f"item:{item}"
            text = _title(account, wording, found, block)
            yield Line(key=key, text=text, events=(number,), style=Style.HEADING, item=item)
            yield from _taken_up(account, wording, found, steps[item], again=again)
            begun[item] = taken
        yield from lines


def _steps(account: Account, sitting: SittingRecord) -> dict[str, list[Happening]]:
    steps: dict[str, list[Happening]] = defaultdict(list)
    for one in account.happenings:
        if one.sitting == sitting.id and one.name in ("ItemStarted", "ItemFinished"):
            steps[one.item].append(one)
    return steps


def _was_begun(account: Account, item: str) -> bool:
    """An item that the chair began and took back has no start."""
    found = account.items.get(item)
    return found is not None and found.started_at is not None


def _title(account: Account, wording: Wording, item: ItemRecord, block: str) -> str:
    title = wording.word("record.secret_item") if item.id in account.secret else item.title
    return wording.block(block, place=account.places[item.id], title=title)


def _taken_up(
    account: Account, wording: Wording, item: ItemRecord, steps: list[Happening], *, again: bool
) -> Iterator[Line]:
    """Say when an item was dealt with, and what its kind's block says."""
    kept = {act.number for act in item.history}  # without what the chair took back
    steps = [one for one in steps if one.number in kept or item.id in account.secret]
    if not steps:
        return
    first, last = steps[0], steps[-1]
    over = last.name == "ItemFinished" and last is not first
    hours = {"start": wording.hour(first.at), "end": wording.hour(last.at)}
    block = "item_end" if last.name == "ItemFinished" else "item_start"
    if over:
        block = "item_at" if hours["start"] == hours["end"] else "item_times"
    events = (first.number, last.number) if over else (first.number,)
    line = Line(key="", text=wording.block(block, **hours), events=events, item=item.id)
    yield replace(line, key=f"times:{item.id}:{first.sitting}")
    if item.id in account.secret:
        yield replace(line, key=f"secret:{first.number}", text=wording.block("secret"))
    elif item.presenter and not again:
        text = wording.block(f"kind_{item.kind}", presenter=item.presenter, title=item.title)
        yield replace(line, key=f"presented:{item.id}", text=text, events=(first.number,))


def _ending(account: Account, wording: Wording, held: list[SittingRecord]) -> Iterator[Line]:
    ends = [one for one in account.happenings if one.name in ("SittingClosed", "SessionClosed")]
    over = account.export.session.stage is Stage.CLOSED or all(
        one.stage is Stage.CLOSED for one in account.export.sittings
    )
    if not (held and ends and over):
        return
    last, end = ends[-1], next(one for one in reversed(ends) if one.name == "SittingClosed")
    line = Line(key="part:end", text=wording.block("part_end"), events=(last.number,))
    yield replace(line, style=Style.PART)
    for item, block in _not_dealt_with(account):
        named = {"place": account.places[item.id], "title": unstopped(item.title)}
        text = wording.block(block, reason=unstopped(item.reason), **named)
        yield replace(line, key=f"left:{item.id}", text=text, item=item.id)
    head = account.export.head
    text = wording.block("journal", count=head.number, digest=head.digest)
    yield replace(line, key="journal", text=text, events=(head.number,), figures=True)
    text = wording.block("end", hour=wording.hour(end.at), day=wording.day(end.at))
    yield replace(line, key="end", text=text, events=(end.number,))


def _not_dealt_with(account: Account) -> Iterable[tuple[ItemRecord, str]]:
    for item in account.export.agenda:
        if item.id in account.secret:
            continue
        if item.stage is ItemStage.DROPPED:
            yield item, "item_dropped"
        elif item.left_open or (item.stage is ItemStage.PLANNED and not item.decided):
            yield item, "item_left"
