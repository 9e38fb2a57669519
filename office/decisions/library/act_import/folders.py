"""Imports files from this machine's disk."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Literal

from msgspec import Struct
from sqlalchemy import Engine

from hub import progress
from hub.auth.audit import ActingUser
from hub.catalogue import terminal_language, text
from hub.catalogue.errors import describe_os_error
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings
from hub.vote_signal import wait_for_vote
from office.decisions.library.act_import.operations import import_file
from office.decisions.library.act_import.rules import OTHER_TYPE, SERVER_ERRORS, unpack
from office.decisions.library.adding import Outcome
from office.decisions.library.review import name_acts
from office.kit.files.file_types import detect_type
from office.sessions.documents.intake.archives import UploadedFile, size_refusal


class Result(Struct, frozen=True):
    """What became of a file. `path` includes its folders and archives."""

    file: str
    path: str
    outcome: Literal["imported", "duplicate", "differs", "skipped", "failed"]
    key: str | None = None
    message: str = ""


def import_files(
    office: Engine, settings: Settings, files: Sequence[tuple[Path, str]]
) -> Iterator[Result]:
    """Import each path under its name, and yield a result for every file in it.

    The import pauses while a vote is open.
    """
    with progress.step("progress.reading", len(files)) as step:
        for path, name in files:
            for index, member in enumerate(_open(settings, path, name)):
                step.total = 0 if index else step.total  # an archive's total is unknown
                wait_for_vote(settings.data_dir)
                yield _import(office, settings, member)
                step.advance()


def _open(settings: Settings, path: Path, name: str) -> Iterator[UploadedFile]:
    """Yield a file, or each file of an archive. One that cannot be read carries its error."""
    try:
        size = path.stat().st_size
        file = path.open("rb")
    except OSError as error:
        why = describe_os_error(terminal_language(), error)
        yield UploadedFile("", name, 0, UserError("intake.unopened", why=why))
        return
    with file:
        refusal = None if detect_type(file) == "zip" else size_refusal(settings, size)
        yield from unpack(settings, UploadedFile("", name, size, refusal or file))


def _import(office: Engine, settings: Settings, member: UploadedFile) -> Result:
    """Import one file and describe the outcome. Only an error of the server is raised."""
    if isinstance(member.content, UserError):
        return _refused(member, member.content)
    user = ActingUser(HUB_ACTOR, "")
    try:
        key, outcome = import_file(office, settings, user, member.content, member.name)
    except UserError as error:
        if error.reason in SERVER_ERRORS:
            raise
        return _refused(member, error)
    if outcome == Outcome.IMPORTED:
        return Result(member.name, member.path, "imported", key)
    with office.connect() as connection:
        act = name_acts(connection, [key]).get(key, "")
    message = text(terminal_language(), f"act_import.file_{outcome}", act=act)
    if outcome == Outcome.DIFFERS:
        return Result(member.name, member.path, "differs", key, message)
    return Result(member.name, member.path, "duplicate", key, message)


def _refused(member: UploadedFile, error: UserError) -> Result:
    """Return the result of a file that was not imported. One of another type is only skipped."""
    message = text(terminal_language(), error.reason, **error.values)
    is_other = error.reason == OTHER_TYPE
    return Result(member.name, member.path, "skipped" if is_other else "failed", message=message)
