"""Split counted sheets into unlinkable lines, one per person on the sheet.

Thirty persons at three levels give 3^30 patterns, so a complete sheet could identify its voter.
Validity is therefore checked in memory, and each line is stored under its own random key.
"""

import hashlib
import secrets
from collections.abc import Sequence
from itertools import groupby
from operator import attrgetter, itemgetter
from typing import Any, NamedTuple

from sqlalchemy import Column, Connection, Integer, LargeBinary, Table, Text, insert, select

from db.box_keys import BoxName
from db.tables import live
from hub.meeting.personnel.sheets import LineTally, Sheet, SheetMark, judged, line_of

RANDOM_BYTES = 16
INVALID = -1  # the line number of invalid ballots; elsewhere, an empty mark is not counted

counted_line = Table(
    "counted_line",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("vote", Text, primary_key=True),
    Column("line", Integer, primary_key=True, autoincrement=False),
    Column("random", LargeBinary, primary_key=True),
    Column("mark", Text, nullable=False),
    sqlite_with_rowid=False,
)


class SheetCount(NamedTuple):
    """The tally of a box of sheets. `proof` is the digest of its lines in stored order."""

    valid: int
    invalid: int
    lines: tuple[LineTally, ...]
    proof: str

    @property
    def ballots(self) -> int:
        """The number of ballots."""
        return self.valid + self.invalid


class CountedLine(NamedTuple):
    """One line of one ballot, with no link to the ballot's other lines."""

    line: int
    random: bytes
    mark: str


def write_lines(
    connection: Connection, name: BoxName, sheet: Sheet, ballots: Sequence[str]
) -> None:
    """Validate complete ballots, and store only their separate lines."""
    rows: list[dict[str, Any]] = []
    for marks in ballots:
        valid_marks = judged(sheet, marks)
        lines = (
            [(INVALID, "")]
            if valid_marks is None
            else enumerate(mark or "" for mark in valid_marks)
        )
        rows.extend(
            {
                "meeting": name.meeting,
                "vote": name.vote,
                "line": line,
                "random": secrets.token_bytes(RANDOM_BYTES),
                "mark": str(mark),
            }
            for line, mark in lines
        )
    if rows:
        rows.sort(key=itemgetter("line", "random"))
        connection.execute(insert(counted_line), rows)


def read_lines(connection: Connection, name: BoxName) -> list[CountedLine]:
    """Return the lines of an opened box, person by person, in the order of their random keys."""
    columns = counted_line.c
    query = select(columns.line, columns.random, columns.mark).where(
        columns.meeting == name.meeting, columns.vote == name.vote
    )
    return [
        CountedLine(*row)
        for row in connection.execute(query.order_by(columns.line, columns.random))
    ]


def count_lines(sheet: Sheet, lines: Sequence[CountedLine]) -> SheetCount:
    """Count the lines of an opened box; ValueError when they don't belong to this sheet."""
    digest = hashlib.sha256(b"lines:")
    columns: dict[int, list[SheetMark | None]] = {}
    for line, group in groupby(lines, attrgetter("line")):
        rows = list(group)
        for row in rows:
            digest.update(line.to_bytes(2, "big", signed=True) + row.random + row.mark.encode())
        columns[line] = [SheetMark(row.mark) if row.mark else None for row in rows]
    invalid = len(columns.pop(INVALID, ()))
    heights = {len(column) for column in columns.values()} or {0}
    if len(heights) > 1 or (columns and sorted(columns) != list(range(len(sheet.lines)))):
        raise ValueError
    tallies = tuple(line_of(sheet, columns.get(row, [])) for row in range(len(sheet.lines)))
    return SheetCount(heights.pop(), invalid, tallies, digest.hexdigest())
