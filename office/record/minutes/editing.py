"""Changes, inserts and deletes lines, each with its reason, and takes such a change back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import to_builtins
from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.tables import paper_items
from office.record.minutes.rules import mark, plain, tidy
from office.record.minutes.tables import edits

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.changes import Change
    from office.record.drafting import Line
    from office.record.minutes.records import Minutes
    from office.record.minutes.rules import Entry
    from office.record.minutes.word import Wish

LINE_LETTERS, REASON_LETTERS = 100_000, 500


def keep(c: Change, minutes: Minutes, wishes: Iterable[Wish], reason: str) -> None:
    """Make all the changes or none. `minutes` is read inside the same change."""
    _require_unlocked(c, minutes)
    if not (reason := _within(tidy(reason), REASON_LETTERS)):
        raise Refused("minutes.reason_needed")
    known = {one.line.key: one for one in minutes.entries}
    places = {key: one.line for key, one in known.items()}
    for wish in wishes:
        entry, place = known.get(wish.key), places.get(wish.key) or places.get(wish.after)
        if place is None:
            raise Refused("minutes.line_gone")
        if place.item in minutes.account.secret:
            raise Refused("minutes.on_paper")
        if entry and entry.seen not in (wish.seen, mark(wish.paragraph)):
            raise Refused("minutes.colleague")
        _store(c, minutes, wish, entry, _placed(wish, entry, place) | {"reason": reason})
        places[wish.key] = place


def _placed(wish: Wish, entry: Entry | None, place: Line) -> dict[str, object]:
    after = entry.hand.after if entry and entry.hand and entry.pending else wish.after
    original = entry.source if entry and entry.pending else entry.line.text if entry else ""
    return {"after": after, "item": place.item, "event": place.events[0], "original": original}


def _store(
    c: Change, minutes: Minutes, wish: Wish, entry: Entry | None, values: dict[str, object]
) -> None:
    """A line that reads again as it began is no change any more."""
    paragraph = plain(wish.paragraph)
    base = next((one.line for one in minutes.base if one.line.key == wish.key), None)
    holds = mark(paragraph) != mark(base.paragraph) if base else bool(paragraph.text)
    if not (holds or (entry and entry.pending)):
        raise Refused("minutes.unchanged" if entry else "minutes.text_needed")
    words = {"text": _within(paragraph.text, LINE_LETTERS), "bold": list(paragraph.bold)}
    words |= {"runs": to_builtins(paragraph.runs), "inset": to_builtins(paragraph.inset)}
    values |= words | {"style": paragraph.style, "author": c.by.actor, "at": c.now, "holds": holds}
    own = _own(minutes, wish.key)
    if id := c.connection.scalar(select(edits.c.id).filter_by(**own)):
        c.update(edits, id, **values)
    else:
        c.insert(edits, **own, **values)


def take_back(c: Change, minutes: Minutes, key: str, seen: str) -> None:
    _require_unlocked(c, minutes)
    entry = next((one for one in minutes.entries if one.line.key == key and one.pending), None)
    if entry is None:
        return  # pressed twice, or a colleague was quicker
    if entry.seen != seen:
        raise Refused("minutes.colleague")
    id = c.connection.execute(select(edits.c.id).filter_by(**_own(minutes, key))).scalar_one()
    c.update(edits, id, holds=False)


def require_same_secrets(c: Change, minutes: Minutes) -> None:
    """An item may have been marked secret since the account was read."""
    marked = select(paper_items.c.item).filter_by(session=minutes.account.session)
    if not minutes.account.secret.issuperset(c.connection.scalars(marked)):
        raise Refused("changed_meanwhile")


def _require_unlocked(c: Change, minutes: Minutes) -> None:
    require_same_secrets(c, minutes)
    if minutes.course.under_way:
        raise Refused("minutes.locked")


def _own(minutes: Minutes, key: str) -> dict[str, object]:
    return {"session": minutes.account.session, "layer": minutes.layer, "key": key}


def _within(typed: str, limit: int) -> str:
    if len(typed) > limit:
        raise Refused("parts.too_long", count=len(typed), limit=limit)
    return typed
