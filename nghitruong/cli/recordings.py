"""Cuts recorded sittings into their speeches and votes, by the times of the journal."""

import json
from argparse import Namespace
from collections.abc import Callable, Iterable
from pathlib import Path

from db import journal
from db.journal import Row
from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.meeting.media.clips import MADE, Plan, Progress, folder_name
from hub.meeting.state.meeting import Meeting
from hub.progress import Step, paused, step, track
from hub.record.folder import RecordLocation, readable
from hub.record.replay import VerificationError, replay
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    terminal_language,
)
from nghitruong.cli.export import select_session_in
from nghitruong.cli.verify import place_of, report_mismatch
from office.decisions.record.recordings.rules import AudioTimeline, plan_of
from office.kit.priority import lower_priority


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "recordings", run)
    language = terminal_language()
    parser.add_argument("act", choices=("make",), help=text(language, "cli.recordings_act"))
    parser.add_argument("--session", type=int, metavar="N", help=text(language, "cli.session"))
    about = text(language, "cli.recordings_sitting")
    parser.add_argument("--sitting", metavar="ID", help=about)


def run(arguments: Namespace) -> int:
    """Make what is not made yet; interrupted, it goes on where it was when it is asked again."""
    lower_priority()
    place, settings = place_of(arguments.data), load_settings(arguments.data)
    number = 0
    try:
        number = select_session_in(place, arguments.session)
        plans = plans_of(place, number, arguments.sitting)
    except VerificationError as misfit:
        return report_mismatch(number, misfit, as_json=arguments.json)
    folders = {entry.sitting: settings.recordings_dir / str(number) / folder_name(entry.sitting)
               for entry in plans}  # fmt: skip
    recorded = [entry for entry in plans if folders[entry.sitting].is_dir()]
    if not recorded:
        raise CommandError("cli.recordings_none", folder=settings.recordings_dir / str(number))
    for plan in recorded:
        with step("progress.recordings", sitting=plan.sitting) as cutting:
            tell = progress_printer(plan.sitting, cutting, as_json=arguments.json)
            make(folders[plan.sitting], plan, settings.loudness, tell)
    return 0


def plans_of(place: RecordLocation, number: int, sitting: str | None) -> list[Plan]:
    """Return what is to be made of the sittings that are over, or of the one that is named."""
    with place.engine.connect() as connection:
        meeting, heard = _read(
            readable(journal.read(connection, number), place.keys.parent), sitting
        )
    over = [
        audio_timeline
        for audio_timeline in heard
        if meeting.sittings[audio_timeline.sitting].stage is Stage.CLOSED
    ]
    if sitting is not None and not over:
        raise CommandError("cli.recordings_not_over", sitting=sitting)
    return [plan_of(meeting, number, audio_timeline) for audio_timeline in over]


def _read(rows: Iterable[Row], sitting: str | None) -> tuple[Meeting, list[AudioTimeline]]:
    """Read a journal once, for all its sittings."""
    meeting, heard = Meeting(), dict[str, AudioTimeline]()
    for replayed in track("progress.journal", replay(rows)):
        meeting = replayed.after
        for name in meeting.sittings:
            if sitting in (None, name):
                heard.setdefault(name, AudioTimeline(name)).see(replayed)
    return meeting, list(heard.values())


def make(folder: Path, plan: Plan, loudness: float, tell: Callable[[Progress], None]) -> None:
    """Make one sitting; Stopped when somebody else does, or the disk takes nothing."""
    from media.clips.builder import ClipBuilder
    from media.clips.workspace import Busy  # loaded for this alone: it brings FFmpeg with it

    try:
        ClipBuilder(folder, plan, loudness, tell).make()
    except Busy as busy:
        raise CommandError("cli.recordings_busy", sitting=plan.sitting) from busy
    except OSError as full:
        raise CommandError("cli.recordings_full", folder=folder / MADE, reason=full) from full


def progress_printer(sitting: str, cutting: Step, *, as_json: bool) -> Callable[[Progress], None]:
    """Return what prints how far it is, a line for each step."""

    @paused()
    def tell(progress: Progress) -> None:
        cutting.update(progress.done, progress.total)
        problems = len(progress.problems)
        said = {"sitting": sitting, "done": progress.done, "total": progress.total}
        if as_json:
            print(json.dumps(said | {"step": progress.step, "problems": problems}), flush=True)
            return
        key = "cli.recordings_made" if progress.over else "cli.recordings_step"
        print(text(terminal_language(), key, **said, problems=problems), flush=True)

    return tell
