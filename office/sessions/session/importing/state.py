"""The state of an import in progress: its files, the clerk's decisions and the last reading."""

import zlib
from collections import Counter
from collections.abc import Mapping, Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.sitting.outline import Outline
from office.kit.tabular.review import Decisions
from office.sessions.session.importing.placement import (
    NO_ROSTER,
    Placement,
    RosterDays,
    find_placement,
)
from office.sessions.session.matching.rules import Doubt
from office.sessions.session.reading import Source, open_source

MOST_FILES = 10


class File(Struct, frozen=True):
    """A file that was opened; its sheets stay packed, since only the child process needs them."""

    name: str
    source: bytes
    readable: bool


class ImportState(Struct, frozen=True, kw_only=True):
    """An import in progress.

    `decisions` are the clerk's answers and corrections, and `wanted` is the session that they chose
    to update. `placed` is the session as read, with its relation to the stored ones. `doubts` are
    the rows that may or may not be a known person, and `who` has the answers to them by row.
    `details` says whose name and dates are kept: "file" or "stored". `people_from` is the session
    chosen to supply the people.

    `placed` and `doubts` are slow to compute. `read_for` and `doubted_for` are fingerprints of the
    input from which they were computed.
    """

    files: tuple[File, ...]
    decisions: Decisions
    wanted: int | None
    placed: Placement
    read_for: str = ""
    doubts: tuple[Doubt, ...] = ()
    doubted_for: str = ""
    who: dict[str, str] = {}
    details: str = "file"
    people_from: int = 0
    convener: str | None = None  # as chosen in the preview; None until the clerk changes it


def read(
    files: tuple[File, ...],
    more: Sequence[tuple[str, bytes]],
    decisions: Decisions,
    stored: Mapping[int, Outline],
    wanted: int | None,
    people_from: int = 0,
    rosters: RosterDays = NO_ROSTER,
) -> tuple[tuple[File, ...], Placement]:
    """Open `more` files, and return all files with the session that is read from them.

    This runs in the child process.
    """
    files, sources = open_files(files, more)
    return files, find_placement(sources, decisions, stored, wanted, people_from, rosters)


def open_files(
    files: tuple[File, ...], more: Sequence[tuple[str, bytes]]
) -> tuple[tuple[File, ...], tuple[Source, ...]]:
    """Add more files, in place of any unreadable, and return all of them packed and opened."""
    files = tuple(file for file in files if file.readable or not more)
    sources = [msgspec.msgpack.decode(zlib.decompress(file.source), type=Source) for file in files]
    opened = [open_source(content, name) for name, content in more]
    packed = (
        File(source.name, zlib.compress(msgspec.msgpack.encode(source)), not source.problem)
        for source in opened
    )
    return (*files, *packed), (*sources, *opened)


def with_doubts[ImportStateT: ImportState](
    work: ImportStateT, doubts: tuple[Doubt, ...]
) -> ImportStateT:
    """Return the import with new doubts, and the earlier answers moved to the same people.

    This is needed because the ids of rows shift when a row above is dropped.
    """
    names = Counter(doubt.name for doubt in work.doubts) | Counter(doubt.name for doubt in doubts)

    def about(doubt: Doubt) -> str:
        """Return what identifies a doubt's person: the name, or for namesakes the description."""
        return doubt.name if names[doubt.name] == 1 else doubt.said

    given = {about(doubt): work.who[doubt.row] for doubt in work.doubts if doubt.row in work.who}
    who = {doubt.row: given[about(doubt)] for doubt in doubts if about(doubt) in given}
    return replace(work, doubts=doubts, who=who)
