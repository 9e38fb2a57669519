"""What lies on the disk of a recorded sitting, as far as it has been made."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.media.clips import (
    ASKED,
    FILE,
    MADE,
    PLAN,
    PROGRESS,
    Made,
    Plan,
    Progress,
    Subject,
    folder_name,
)
from hub.meeting.state.meeting import Meeting
from office.record.recordings.rules import public_plan

if TYPE_CHECKING:
    from hub.settings import Settings

Kind = TypeVar("Kind")


class Shelf(Struct, frozen=True):
    """The folder of one recorded sitting."""

    folder: Path
    only: frozenset[str] | None = None  # beside a state secret: what may be shown, without endings
    public: Meeting | None = None  # a plan that an earlier release stored may name closed business

    @classmethod
    def of(cls, settings: Settings, meeting: int, sitting: str) -> Shelf:
        """Return where a sitting's recording lies, if there is one."""
        return cls(settings.recordings_dir / str(meeting) / folder_name(sitting))

    @property
    def is_there(self) -> bool:
        """Whether anything was recorded."""
        return self.folder.is_dir()

    @property
    def asked(self) -> bool:
        """Whether somebody has asked for it to be made, and it has not begun."""
        return (self.folder / MADE / ASKED).exists()

    @property
    def is_being_cut(self) -> bool:
        """Whether its clips have been asked for, or are half made."""
        progress = self.progress()
        return self.asked or (progress is not None and not progress.over)

    def plan(self) -> Plan | None:
        """Return what is made of it, once that has begun."""
        plan = read(self.folder / MADE / PLAN, Plan)
        if plan and self.public:
            plan = public_plan(plan, self.public)
        if plan is None or self.only is None:
            return plan
        return replace(plan, wanted=tuple(entry for entry in plan.wanted if self._shows(entry.id)))

    def progress(self) -> Progress | None:
        """Return how far that is."""
        progress = read(self.folder / MADE / PROGRESS, Progress)
        if progress is None or self.only is None:
            return progress
        films = tuple(film for film in progress.films if self._shows(film.file))
        problems = tuple(problem for problem in progress.problems if self._shows(problem.what))
        return replace(progress, films=films, problems=problems)

    def clip(self, name: str) -> Made | None:
        """Return what is known of one clip."""
        return read(self.folder / MADE / f"{name}.json", Made)

    def file(self, name: str) -> Path | None:
        """Return a file that may be handed out, if it is there."""
        file = self.folder / MADE / name
        return file if FILE.fullmatch(name) and self._shows(name) and file.is_file() else None

    def _shows(self, name: str) -> bool:
        stem = name.partition(".")[0]
        subject, _, key = stem.partition("-")
        if self.public and subject == Subject.VOTE and key not in self.public.votes:
            return False
        return self.only is None or stem in self.only

    def request_clips(self) -> None:
        """Ask the hub on this machine to make it, again if need be."""
        (self.folder / MADE).mkdir(mode=0o700, exist_ok=True)
        (self.folder / MADE / ASKED).touch(mode=0o600)


def read(file: Path, kind: type[Kind]) -> Kind | None:
    """Return what was written down, if it was and can be read."""
    try:
        return msgspec.json.decode(file.read_bytes(), type=kind)
    except (OSError, msgspec.MsgspecError):
        return None
