"""Reads a data folder without changing it, whether a hub serves it or it is a copy."""

import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection, Engine, LargeBinary, Table, Text, cast, func, inspect, select
from sqlalchemy.exc import DBAPIError

from db import journal
from db.box import counted_ballot, sealed_ballot
from db.box_keys import BoxName, KeyFolder, wrapped_names
from db.box_lines import counted_line, read_lines
from db.verifiable_tables import encrypted_ballot
from hub import progress
from hub.record.boxes import Box
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import check_tables, check_version
from hub.record.proof import VerifiedSession, verify_journal
from hub.record.replay import Step, VerificationError

type See = Callable[[Step], None]

LEFT_BEHIND = frozenset({"sealed_left", "key_left"})
BURNING_SECONDS = 2.0  # a serving hub burns what an annulled vote leaves within this time


class RecordLocation(NamedTuple):
    """Where a record lies."""

    engine: Engine
    keys: Path


def verify_sessions(place: RecordLocation, *, thorough: bool = False) -> dict[int, VerifiedSession]:
    """Prove every session, and that all else in the record can be read; raise Misfit.

    NotReadable is raised for what this version can't judge.
    """
    try:
        with place.engine.connect() as connection:
            check_version(connection)
        proven = {number: _settled(place, number, thorough=thorough) for number in sessions(place)}
        with progress.step("progress.database"), place.engine.connect() as connection:
            check_tables(connection, place.keys.parent)
        return proven
    finally:
        place.engine.dispose()


def _settled(place: RecordLocation, number: int, *, thorough: bool) -> VerifiedSession:
    """Prove a session; what a vote leaves behind may just be being burnt, so look again."""
    try:
        return verify_session(place, number, thorough=thorough)
    except VerificationError as misfit:
        if misfit.what not in LEFT_BEHIND:
            raise
    time.sleep(BURNING_SECONDS)
    return verify_session(place, number, thorough=thorough)


def sessions(place: RecordLocation) -> list[int]:
    """Return the numbers of the sessions that have a journal or a box."""
    with place.engine.connect() as connection:
        result = set(journal.meetings(connection))
        for table in filter(
            partial(_has, connection),
            (sealed_ballot, counted_ballot, counted_line, encrypted_ballot),
        ):
            result |= set(connection.scalars(select(table.c.meeting).distinct()))
    return sorted(result)


def _has(connection: Connection, table: Table) -> bool:
    """Say whether a record has this table; one of an older version may not have it yet."""
    return inspect(connection).has_table(table.name)


def verify_session(
    place: RecordLocation, number: int, see: See = lambda _: None, *, thorough: bool = False
) -> VerifiedSession:
    """Prove one session as it stands at one moment; raise Misfit."""
    total = _count_events(place, number)
    before = votes_with_keys(place, number)
    with progress.step("progress.journal"), place.engine.connect() as connection:
        boxes = boxes_of(connection, number)
        # A key that a hub makes or burns while we read belongs to another moment than the rows.
        for vote in before & votes_with_keys(place, number):
            boxes[vote] = boxes.get(vote, Box())._replace(key=True)
        rows = readable(journal.read(connection, number), place.keys.parent)
        rows = progress.track("progress.events", rows, total, session=number)
        try:
            return verify_journal(rows, boxes, see, thorough=thorough)
        except VerificationError as misfit:
            misfit.session = number
            raise


def _count_events(place: RecordLocation, number: int) -> int:
    """Return 0 if the file is damaged: the proof then names the event."""
    query = select(func.count()).where(journal.event.c.meeting == number)
    with suppress(DBAPIError), place.engine.connect() as connection:
        return connection.execute(query).scalar_one()
    return 0


def votes_with_keys(place: RecordLocation, number: int) -> set[str]:
    """Return the votes whose box has a key in the folder."""
    with place.engine.connect() as connection:
        names = wrapped_names(connection) | KeyFolder(place.keys).names()
    return {name.vote for name in names if name.meeting == number}


def boxes_of(connection: Connection, number: int) -> dict[str, Box]:
    """Return what the database holds of the secret boxes of a session."""
    boxes = _encrypted(connection, number) if _has(connection, encrypted_ballot) else {}
    if not _has(connection, sealed_ballot):
        return boxes
    counted = select(counted_ballot).where(counted_ballot.c.meeting == number)
    for row in connection.execute(counted.order_by(counted_ballot.c.random)):
        box = boxes.get(row.vote, Box())
        boxes[row.vote] = box._replace(counted=(*box.counted, (row.random, row.choice)))
    apart = select(counted_line.c.vote).where(counted_line.c.meeting == number).distinct()
    for vote in connection.scalars(apart).all() if _has(connection, counted_line) else ():
        lines = tuple(read_lines(connection, BoxName(number, vote)))
        boxes[vote] = boxes.get(vote, Box())._replace(lines=lines)
    sealed = select(sealed_ballot.c.vote, func.count()).where(sealed_ballot.c.meeting == number)
    for vote, amount in connection.execute(sealed.group_by(sealed_ballot.c.vote)):
        boxes[vote] = boxes.get(vote, Box())._replace(sealed=amount)
    return boxes


def _encrypted(connection: Connection, number: int) -> dict[str, Box]:
    result: dict[str, list[tuple[str, bytes]]] = {}
    # SQLite lets text stand where bytes belong; it is then a false ballot like any other.
    at = encrypted_ballot.c
    rows = select(at.vote, cast(at.tracker, Text), cast(at.ballot, LargeBinary))
    for vote, tracker, ballot in connection.execute(rows.where(at.meeting == number)):
        result.setdefault(vote, []).append((tracker, ballot))
    return {vote: Box(encrypted=tuple(sorted(stored))) for vote, stored in result.items()}


def readable(rows: Iterator[journal.Row], data: Path) -> Iterator[journal.Row]:
    """Yield the rows; raise Misfit where the file itself is damaged, not where a server is away."""
    last = 0
    try:
        for row in rows:
            yield row
            last = row.number
    except DBAPIError as failure:
        if classify_failure(failure, data) is not ReadFailure.DAMAGED:
            raise
        raise VerificationError(last + 1, "unreadable") from failure
