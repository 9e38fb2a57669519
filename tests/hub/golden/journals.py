"""Reads and writes the golden journals (docs/contribute/testing.md).

A file holds a journal's rows, one JSON list a line, and beside it what every eye saw at the end.
Written files stay as they are: they are what a hub of that time left in its folder.
"""

import json
import random
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from db.journal import GENESIS, Chain, Entry, Row
from hub.meeting import views
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext, Event, Stamp
from hub.meeting.kinds import AttendanceKind, Mark
from hub.meeting.registry import decode_event, encode_event
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event, decide
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, START, plan

FOLDER = Path(__file__).parent
SEEN = (ViewerKind.CLERK, ViewerKind.HALL, ViewerKind.PUBLIC)


def _opening(chance: random.Random) -> list[Event]:
    """Plan a session, let most be there, and open its first sitting."""
    here = RecordAttendance(sitting="B1", people=DELEGATES[:79], kind=AttendanceKind.PRESENT)
    planned = plan(settings=Settings(secret_electronic=True), mark=chance.choice(tuple(Mark)))
    meeting, events = Meeting(), []
    asks = (HUB_ACTOR, PlanSession(plan=planned)), (CLERK, here), (CHAIR, OpenSitting(sitting="B1"))
    for who, command in asks:
        for event in decide(meeting, CommandContext(who, START), command)[1]:
            meeting = apply_event(meeting, event, Stamp(meeting.number + 1, START, who, "0" * 64))
            events.append(event)
    return events


def _recorded(
    chain: Chain, meeting: Meeting, actor: str, at: int, events: Iterable[Event]
) -> Meeting:
    for event in events:
        before = chain.head.digest.hex()
        number = chain.head.number + 1
        name, command = type(event).__name__, f"{number:032x}"
        chain.add(Entry(number, at, actor, command, name, encode_event(event)))
        meeting = apply_event(meeting, event, Stamp(number, at, actor, before))
    return meeting


def steps(lines: Iterable[list[Any]]) -> Iterator[tuple[Event, Meeting]]:
    """Return every event of a journal and the meeting after it, from its rows alone."""
    meeting, before = Meeting(), GENESIS.hex()
    for number, at, actor, _, _, body, _, digest in lines:
        event = decode_event(body.encode())
        meeting = apply_event(meeting, event, Stamp(number, at, actor, before))
        before = digest
        yield event, meeting


def replayed(lines: Iterable[list[Any]]) -> Meeting:
    """Return the meeting a journal leads to."""
    *_, (_, meeting) = steps(lines)
    return meeting


def pictures(meeting: Meeting) -> dict[str, Any]:
    """Return everything that each of some eyes sees of the hall, under `eyes part`."""
    return {
        f"{eyes} {name}": views.part_json(name, views.ViewContext(meeting, HALL, eyes))
        for eyes in SEEN
        for name in views.parts_for(eyes)
    }


def lines_of(path: Path) -> Iterator[list[Any]]:
    """Read the rows of a golden journal."""
    with path.open(encoding="utf-8") as journal:
        yield from map(json.loads, journal)


def keep(name: str, rows: Iterable[Row]) -> None:
    """Write a journal and what was seen; one that is there stays as it is."""
    if (FOLDER / f"{name}.jsonl").exists():
        sys.exit(f"{name} is there: it stays as it is")
    lines = [[*row[:5], row.body.decode(), row.salt.hex(), row.digest.hex()] for row in rows]
    text = "".join(json.dumps(line, ensure_ascii=False) + "\n" for line in lines)
    (FOLDER / f"{name}.jsonl").write_text(text, encoding="utf-8")
    seen = pictures(replayed(lines)).items()
    text = "".join(json.dumps(pair, ensure_ascii=False) + "\n" for pair in seen)
    (FOLDER / f"{name}.seen.jsonl").write_text(text, encoding="utf-8")
