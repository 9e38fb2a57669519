"""Writes a session as one folder that needs nothing else, and reads such a folder back."""

from __future__ import annotations

import sys
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

import msgspec

from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.export import chosen, note_given_out
from hub.cli.verify import place_of
from hub.meeting.base import Refused
from hub.record import backups
from hub.record.folder import sessions
from office.kit.database.engine import open_office
from office.record.account import Part

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator

    from hub.cli import Subparsers
    from hub.settings import Settings
    from office.record.archive.folder import Summary


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "archive", run), spoken_language()
    about = text(language, "archive.cli_session")
    parser.add_argument("session", type=int, metavar="SESSION", help=about)
    about = text(language, "archive.cli_out")
    parser.add_argument("--out", type=path, required=True, metavar="DIR", help=about)
    parser.add_argument("--whole", action="store_true", help=text(language, "archive.cli_whole"))


def run(arguments: Namespace) -> int:
    """Write beside the folder; it gets its name only when all is on the disk and on record."""
    place, out = place_of(arguments.data), arguments.out.resolve()
    try:
        number = chosen(sessions(place), arguments.session)
    finally:
        place.engine.dispose()
    try:
        if out.exists() and (not out.is_dir() or any(out.iterdir())):
            raise Stopped("archive.cli_taken", folder=arguments.out)
        if not out.parent.exists():
            raise Stopped("archive.cli_no_parent", folder=out.parent)
        with TemporaryDirectory(dir=out.parent, prefix=f".{out.name}.") as beside:
            made = _write(arguments, number, Path(beside))
            backups.settle([*Path(beside).rglob("*"), Path(beside)])
            part = Part.WHOLE if made.whole else Part.OPEN
            note_given_out(arguments, number, archive=part, head=made.head)
            Path(beside).replace(out)
        backups.settle([out.parent])
    except OSError as wrong:
        raise Stopped("cli.not_written", file=arguments.out, reason=wrong) from wrong
    _tell(arguments, made)
    return 0


def _write(arguments: Namespace, number: int, folder: Path) -> Summary:
    from office.record.archive.folder import write_archive  # slow to load

    settings, part = settings_in(arguments.data), Part.WHOLE if arguments.whole else Part.OPEN
    office = open_office(settings.data_dir, settings.database_url)
    try:
        return write_archive(settings, office, (number, part), folder, _progress)
    except Refused as refused:
        raise Stopped(refused.reason, **refused.values) from refused
    finally:
        office.dispose()


def _progress(done: int, total: int) -> None:
    if sys.stderr.isatty():
        said = text(spoken_language(), "archive.cli_progress", done=done + 1, total=total)
        print(said, end="\r" if done + 1 < total else "\n", file=sys.stderr)


def _tell(arguments: Namespace, made: Summary) -> None:
    facts = msgspec.structs.asdict(made) | {"folder": str(arguments.out)}
    if arguments.json:
        print(msgspec.json.encode(facts).decode())
        return
    drafts = [text(spoken_language(), "archive.cli_drafts", **facts)] if made.drafts else []
    print(text(spoken_language(), "archive.cli_done", **facts), *made.notices, *drafts, sep="\n")


def is_archive(source: Path) -> bool:
    """Say so also of one that has lost its journal, so that the loss is named."""
    return any((source / name).is_file() for name in ("journal.jsonl", "counts.json"))


@contextmanager
def as_backup(archive: Path, target: Settings) -> Iterator[Path]:
    """Give an archive as a data folder. Its recordings follow once that has been restored."""
    from hub.cli.import_record import ImportRecord
    from hub.settings import Settings
    from office.record.archive.recordings import put_back
    from office.record.archive.restoring import unpack

    target.data_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
    with TemporaryDirectory(dir=target.data_dir, prefix=".unpacking-") as folder:
        empty = Settings(data_dir=Path(folder))
        try:
            session = unpack(archive, empty)
        except Refused as refused:
            raise Stopped(refused.reason, **refused.values) from refused
        with ExitStack() as closing:
            ImportRecord(empty, closing).let_in(session)
        yield Path(folder)
    put_back(archive, target.recordings_dir / str(session))
