"""Writes a session as one folder that needs nothing else, and reads such a folder back."""

from argparse import Namespace
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

import msgspec

from hub import progress
from hub.catalogue import text
from hub.errors import UserError
from hub.record import backups
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_office_settings,
    path,
    terminal_language,
)
from nghitruong.cli.export import audit_export, select_session_in
from nghitruong.cli.verify import place_of
from office.decisions.record.account import Part
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.database.engine import open_office

if TYPE_CHECKING:
    from office.decisions.record.archive.folder import Summary


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "archive", run), terminal_language()
    about = text(language, "archive.cli_session")
    parser.add_argument("session", type=int, metavar="SESSION", help=about)
    about = text(language, "archive.cli_out")
    parser.add_argument("--out", type=path, required=True, metavar="DIR", help=about)
    parser.add_argument("--whole", action="store_true", help=text(language, "archive.cli_whole"))


def run(arguments: Namespace) -> int:
    """Write beside the folder; it gets its name only when all is on the disk and on record."""
    place, out = place_of(arguments.data), arguments.out.resolve()
    try:
        number = select_session_in(place, arguments.session)
    finally:
        place.engine.dispose()
    try:
        if out.exists() and (not out.is_dir() or any(out.iterdir())):
            raise CommandError("archive.cli_taken", folder=arguments.out)
        if not out.parent.exists():
            raise CommandError("archive.cli_no_parent", folder=out.parent)
        with TemporaryDirectory(dir=out.parent, prefix=f".{out.name}.") as beside:
            summary = _write(arguments, number, Path(beside))
            with progress.step("progress.archive"):
                backups.sync_to_disk([*Path(beside).rglob("*"), Path(beside)])
            part = Part.WHOLE if summary.whole else Part.OPEN
            audit_export(arguments, number, archive=part, head=summary.head)
            Path(beside).replace(out)
        backups.sync_to_disk([out.parent])
    except OSError as wrong:
        raise CommandError("cli.not_written", file=arguments.out, reason=wrong) from wrong
    _tell(arguments, summary)
    return 0


def _write(arguments: Namespace, number: int, folder: Path) -> Summary:
    from office.decisions.record.archive.folder import write_archive  # slow to load

    settings, part = (
        load_office_settings(arguments.data),
        Part.WHOLE if arguments.whole else Part.OPEN,
    )
    office = open_office(settings.data_dir, settings.database_url)
    try:
        write = partial(write_archive, settings, office, (number, part), folder)
        with progress.step("progress.archive") as step:
            return call_with_profile(load_profile(office), write, step.update)
    except UserError as refused:
        raise CommandError(refused.reason, **refused.values) from refused
    finally:
        office.dispose()


def _tell(arguments: Namespace, summary: Summary) -> None:
    facts = msgspec.structs.asdict(summary) | {"folder": str(arguments.out)}
    if arguments.json:
        print(msgspec.json.encode(facts).decode())
        return
    drafts = [text(terminal_language(), "archive.cli_drafts", **facts)] if summary.drafts else []
    print(
        text(terminal_language(), "archive.cli_done", **facts), *summary.notices, *drafts, sep="\n"
    )


def is_archive(source: Path) -> bool:
    """Say so also of one that has lost its journal, so that the loss is named."""
    return any((source / name).is_file() for name in ("journal.jsonl", "counts.json"))


@contextmanager
def as_backup(archive: Path, target: Settings) -> Iterator[Path]:
    """Give an archive as a data folder. Its recordings follow once that has been restored."""
    from hub.settings import Settings
    from nghitruong.cli.import_record import ImportRecord
    from office.decisions.record.archive.recordings import put_back
    from office.decisions.record.archive.restore import unpack

    target.data_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
    with TemporaryDirectory(dir=target.data_dir, prefix=".unpacking-") as folder:
        empty = Settings(data_dir=Path(folder))
        try:
            with progress.step("progress.unpacking"):
                session = unpack(archive, empty)
        except UserError as refused:
            raise CommandError(refused.reason, **refused.values) from refused
        with ExitStack() as closing:
            ImportRecord(empty, closing).let_in(session)
        yield Path(folder)
    with progress.step("progress.copy_files"):
        put_back(archive, target.recordings_dir / str(session))
