"""Where a session that was read belongs among the stored ones, and what it must take from them."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.sitting.names import fold
from hub.meeting.sitting.session import Plan
from office.session.reading import Reading, read_sources
from office.session.reading.commands import plan_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from hub.meeting.sitting.outline import Outline
    from hub.meeting.state.meeting import Session
    from office.kit.tables.review import Decisions
    from office.session.reading import Source

SEPARATE = 0  # wanted in place of a session's number: a session of its own


class Placed(Struct, frozen=True):
    """What was read, and the numbers of the sessions it has to do with; 0 is none."""

    reading: Reading
    plan: Plan
    target: int = 0  # is updated
    begun: int = 0  # is the same session, but can't be updated any more
    lender: int = 0  # gives its people
    supplied: tuple[str, ...] = ()


def placed(
    sources: tuple[Source, ...],
    decisions: Decisions,
    stored: Mapping[int, Outline],
    wanted: int | None,
) -> Placed:
    """Read the files; unless another place is `wanted` they update the session they are of."""
    reading = read_sources(sources, decisions)
    plan = plan_of(reading.plan)
    same = [number for number, one in stored.items() if is_same(one.session, plan.session)]
    waiting = max((number for number in same if not stored[number].begun), default=0)
    target = waiting if wanted is None else wanted
    begun = max(same, default=0) if wanted is None and not target else 0
    lender = _lender(stored, target) if plan.items and not reading.plan.delegates else 0
    supplied = _lacking(reading, stored.get(target)) + (("delegates",) if lender else ())
    if supplied:
        reading = read_sources(sources, decisions, frozenset(supplied))
    return Placed(reading, plan, target, begun, lender, supplied)


def is_same(one: Session, other: Session) -> bool:
    """Say whether two are one session: by council, term and number, else by name.

    Every term has its third session, so a name counts only where nothing speaks against it.
    """
    pairs = [
        (_words(getattr(one, key)), _words(getattr(other, key)))
        for key in ("council", "term", "number")
    ]
    if any(ours not in theirs and theirs not in ours for ours, theirs in pairs):
        return False
    numbered = all(ours.strip() and theirs.strip() for ours, theirs in pairs)
    return numbered or (bool(one.name) and _words(one.name) == _words(other.name))


def _words(text: str) -> str:
    """Return the words between spaces, so that `X` is found in `X (2021-2026)` but not in `XI`."""
    words = re.findall(r"\w+", fold(text).replace("hoi dong nhan dan", "hdnd"))
    return " ".join(("", *(word.lstrip("0") for word in words), ""))


def _lender(stored: Mapping[int, Outline], target: int) -> int:
    peopled = [number for number, one in stored.items() if one.delegates]
    return target if target in peopled else max(peopled, default=0)


def _lacking(reading: Reading, target: Outline | None) -> tuple[str, ...]:
    read = reading.plan
    if target is None:
        return ()
    if read.delegates and not read.agenda:
        return ("agenda", "session")
    return () if read.session.name else ("session",)
