"""Reads the folder of a recorded sitting, with the clips that have been cut so far."""

from pathlib import Path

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
from hub.settings import Settings
from office.decisions.record.recordings.rules import public_plan


class RecordingFolder(Struct, frozen=True):
    folder: Path
    only: frozenset[str] | None = None  # beside a state secret: what may be shown, without endings
    public: Meeting | None = None  # a plan that an earlier release stored may name closed business

    @classmethod
    def of(cls, settings: Settings, meeting: int, sitting: str) -> RecordingFolder:
        """Return the folder of a sitting's recording, which need not exist."""
        return cls(settings.recordings_dir / str(meeting) / folder_name(sitting))

    @property
    def is_there(self) -> bool:
        return self.folder.is_dir()

    @property
    def asked(self) -> bool:
        """Whether the cutting of its clips was requested and has not begun."""
        return (self.folder / MADE / ASKED).exists()

    @property
    def is_being_cut(self) -> bool:
        """Whether its clips have been asked for, or are half made."""
        progress = self.progress()
        return self.asked or (progress is not None and not progress.over)

    def plan(self) -> Plan | None:
        """Return the plan of its clips that may be shown, once the cutting has begun."""
        plan = read_json(self.folder / MADE / PLAN, Plan)
        if plan and self.public:
            plan = public_plan(plan, self.public)
        if plan is None or self.only is None:
            return plan
        return replace(plan, wanted=tuple(entry for entry in plan.wanted if self._shows(entry.id)))

    def progress(self) -> Progress | None:
        """Return how far the cutting is, without the films that may not be shown."""
        progress = read_json(self.folder / MADE / PROGRESS, Progress)
        if progress is None or self.only is None:
            return progress
        films = tuple(film for film in progress.films if self._shows(film.file))
        problems = tuple(problem for problem in progress.problems if self._shows(problem.what))
        return replace(progress, films=films, problems=problems)

    def clip(self, name: str) -> Made | None:
        """Return the length, waveform and problems of a clip that has been cut."""
        return read_json(self.folder / MADE / f"{name}.json", Made)

    def file(self, name: str) -> Path | None:
        """Return a file that may be handed out, if it is there."""
        file = self.folder / MADE / name
        return file if FILE.fullmatch(name) and self._shows(name) and file.is_file() else None

    def _shows(self, name: str) -> bool:
        """Return whether a file or clip may be shown: it is of no closed vote or secret item."""
        stem = name.partition(".")[0]
        subject, _, key = stem.partition("-")
        if self.public and subject == Subject.VOTE and key not in self.public.votes:
            return False
        return self.only is None or stem in self.only

    def request_clips(self) -> None:
        """Ask the hub on this machine to cut the clips, again if need be."""
        (self.folder / MADE).mkdir(mode=0o700, exist_ok=True)
        (self.folder / MADE / ASKED).touch(mode=0o600)


def unrecorded_in(clip: Path) -> int:
    """Return how many seconds of a clip's sound file were not recorded, or 0 if that is unknown."""
    made = read_json(clip.with_suffix(".json"), Made)
    return made.unrecorded if made else 0


def read_json[Kind](file: Path, kind: type[Kind]) -> Kind | None:
    """Decode a JSON file, or return None if it is missing or invalid."""
    try:
        return msgspec.json.decode(file.read_bytes(), type=kind)
    except OSError, msgspec.MsgspecError:
        return None
