"""An import that a clerk is working on: the files, her decisions, and what came of them last."""

from __future__ import annotations

import zlib
from collections import Counter
from typing import TYPE_CHECKING

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from office.kit.tables.review import Decisions
from office.session.importing.placing import Placed, placed
from office.session.matching.rules import Doubt
from office.session.reading import Source, open_source

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from hub.meeting.sitting.outline import Outline

MOST_FILES = 10


class File(Struct, frozen=True):
    """A file that was opened; its sheets stay packed, since only the child process needs them."""

    name: str
    source: bytes
    readable: bool


class Work(Struct, frozen=True, kw_only=True):
    """`placed` and `doubts` take long to find; the marks say what they were found for."""

    files: tuple[File, ...]
    decisions: Decisions
    wanted: int | None
    placed: Placed
    read_for: str = ""
    doubts: tuple[Doubt, ...] = ()
    doubted_for: str = ""
    who: dict[str, str] = {}
    details: str = "file"


def read(
    files: tuple[File, ...],
    more: Sequence[tuple[str, bytes]],
    decisions: Decisions,
    stored: Mapping[int, Outline],
    wanted: int | None,
) -> tuple[tuple[File, ...], Placed]:
    """Open more files, in place of any unreadable, and read all; this runs in the child process."""
    files = tuple(one for one in files if one.readable or not more)
    kept = [msgspec.msgpack.decode(zlib.decompress(one.source), type=Source) for one in files]
    opened = [open_source(content, name) for name, content in more]
    packed = (
        File(one.name, zlib.compress(msgspec.msgpack.encode(one)), not one.problem)
        for one in opened
    )
    return (*files, *packed), placed((*kept, *opened), decisions, stored, wanted)


def with_doubts(work: Work, doubts: tuple[Doubt, ...]) -> Work:
    """Let answers follow their people: the ids of rows shift when one above is dropped."""
    names = Counter(one.name for one in work.doubts) | Counter(one.name for one in doubts)

    def about(doubt: Doubt) -> str:
        return doubt.name if names[doubt.name] == 1 else doubt.said

    given = {about(one): work.who[one.row] for one in work.doubts if one.row in work.who}
    who = {one.row: given[about(one)] for one in doubts if about(one) in given}
    return replace(work, doubts=doubts, who=who)
