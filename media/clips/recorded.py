"""What the recorder has left in a sitting's folder: whose voices, which films, what is broken."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import msgspec
from msgspec import Struct

from hub.meeting.media.clips import Problem
from hub.meeting.people import Party
from media.clips.decoder import Unreadable, length_of
from media.clips.pieces import SourceFile

INDEX = "index.jsonl"
MAX_LINES = 100_000


class ListedParty(Struct, frozen=True):
    """The party of a file, as the recorder writes it."""

    person: str = ""
    room: str = ""


class ListedFile(Struct, frozen=True, kw_only=True):
    """One line of the recorder's list."""

    file: str
    kind: str
    began: int
    party: ListedParty | None = None

    @property
    def party_key(self) -> str:
        """The key of its party, if the line names one."""
        return Party(self.party.person, self.party.room).key if self.party else ""


class Recorded(NamedTuple):
    """What there is to work with, and what was not fit for use."""

    sources: tuple[SourceFile, ...]
    films: tuple[ListedFile, ...]
    problems: tuple[Problem, ...]


def recorded_in(folder: Path) -> Recorded:
    """Read a sitting's folder; what can't be used is named, and stops nothing else."""
    sources: list[SourceFile] = []
    films: list[ListedFile] = []
    problems: list[Problem] = []
    for line in listed_in(folder, problems):
        if line.kind == "stage":
            films.append(line)
            continue
        try:
            length = length_of(folder / line.file)
        except Unreadable:
            problems.append(Problem(line.file, "unreadable"))
            continue
        sources.append(
            SourceFile(file=line.file, voice=line.party_key, began=line.began, length=length)
        )
    return Recorded(tuple(sources), tuple(films), tuple(problems))


def listed_in(folder: Path, problems: list[Problem]) -> Iterator[ListedFile]:
    """Yield the list's lines; the last one may have been cut off by a crash."""
    try:
        written = (folder / INDEX).read_bytes().splitlines()[:MAX_LINES]
    except OSError:
        problems.append(Problem(INDEX, "no_index"))
        return
    for number, text in enumerate(written, 1):
        try:
            line = msgspec.json.decode(text, type=ListedFile)
        except msgspec.MsgspecError:
            problems.append(Problem(f"{INDEX}:{number}", "bad_line"))
            continue
        if not _plain(line.file) or line.kind not in ("voice", "stage"):
            problems.append(Problem(f"{INDEX}:{number}", "bad_line"))
        elif not (folder / line.file).is_file():
            problems.append(Problem(line.file, "missing"))
        else:
            yield line


def _plain(name: str) -> bool:
    return name not in ("", ".", "..") and "/" not in name and "\0" not in name
