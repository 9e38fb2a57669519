"""Takes documents in from this machine's disk, whether or not a hub is serving the folder."""

import sys
from argparse import Namespace
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from threading import Event, Thread
from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import Engine

from hub import progress
from hub.catalogue import text
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_office_settings,
    path,
    terminal_language,
)
from nghitruong.cli.export import select_session
from nghitruong.cli.import_record import ImportRecord
from office.kit.priority import lower_priority

if TYPE_CHECKING:
    from office.sessions.documents.intake.guessing.items import Point
    from office.sessions.documents.intake.unattended import Result, UnattendedImport

SOME_FAILED = 1
FIRST_SESSION = 1  # the number that a new record gives
LOOK_SECONDS = 0.5
YES = ("c", "co", "có", "y", "yes")


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "documents", run)

    def add(name: str, **more: Any) -> None:
        key = name.strip("-").replace("-", "_")
        parser.add_argument(name, help=text(terminal_language(), f"cli.documents_{key}"), **more)

    add("act", choices=("import",))
    add("paths", type=path, nargs="+", metavar="PATH")
    add("--no-secrets", action="store_true")
    add("--session", type=int, metavar="N")
    add("--item", type=int, metavar="N")
    add("--review", action="store_true")
    add("--issue", action="store_true")


def run(arguments: Namespace) -> int:
    """Say what became of each file; 1 if any could not be read. Asked again, it adds nothing."""
    from office.kit.database.engine import open_office
    from office.sessions.documents.intake.agenda import store_agenda
    from office.sessions.documents.intake.operations import Delivery
    from office.sessions.documents.intake.unattended import UnattendedImport

    settings, files = load_office_settings(arguments.data), _files(arguments.paths)
    known = _agenda(settings, arguments)
    session, points = known or (FIRST_SESSION, [])
    delivery = Delivery(session=session, item=_item(points, arguments.item))
    if not (arguments.no_secrets or _declared(len(files), arguments.issue)):
        raise CommandError("cli.documents_undeclared")
    if not known:
        _begin_record(settings)
    lower_priority()
    office = open_office(settings.data_dir, settings.database_url)
    try:
        store_agenda(office, session, points)
        intake = UnattendedImport(office, settings, delivery)
        with _working(office, settings) as stopped:
            _read(intake, files, stopped)
        return _finish(intake, arguments)
    finally:
        office.dispose()


def _files(paths: list[Path]) -> list[tuple[Path, str]]:
    from office.sessions.documents.intake.unattended import files_under

    for entry in paths:
        try:
            entry.stat()
        except OSError as wrong:
            raise CommandError("cli.no_file", file=entry, reason=wrong) from wrong
    if results := files_under(paths):
        return results
    raise CommandError("cli.documents_none")


def _agenda(settings: Settings, arguments: Namespace) -> tuple[int, list[Point]] | None:
    """Return the session and its items; None if there is none yet and none is needed."""
    from office.sessions.documents.intake.agenda import points_of

    with ExitStack() as closing:
        record = ImportRecord(settings, closing)
        if not (known := sorted(record.outlines())):
            if arguments.issue or (arguments.session, arguments.item) != (None, None):
                raise CommandError("cli.documents_no_session", data=settings.data_dir)
            return None
        session = select_session(known, arguments.session)
        meeting = record.meeting(session)
    return session, points_of(meeting) if meeting else []


def _begin_record(settings: Settings) -> None:
    """Make no session: the journal would keep it for good. The drafts wait for the first one."""
    with ExitStack() as closing:
        ImportRecord(settings, closing).begin()
    _tell("cli.documents_before_session", data=settings.data_dir)


def _item(points: list[Point], number: int | None) -> str:
    item = next((point.id for point in points if point.number == number), "")
    if number is not None and not item:
        raise CommandError("cli.documents_no_item", number=number)
    return item


def _declared(count: int, issuing: bool) -> bool:
    if not (sys.stdin and sys.stdin.isatty()):
        # A script can't be asked. It may file drafts, but nothing leaves the office unasked.
        if not issuing:
            _tell("cli.documents_implied")
        return not issuing
    _tell("cli.documents_declare", count=count)
    return sys.stdin.readline().strip().lower() in YES


@contextmanager
def _working(office: Engine, settings: Settings) -> Iterator[Event]:
    """Be a worker for the documents meanwhile; a hub's own may share the work."""
    from office.kit.jobs.worker import Worker
    from office.kit.registry import secrecy_slices
    from office.sessions.documents.intake.auto_file import SORT
    from office.sessions.documents.pipeline.slice import SLICE

    secrecy_slices()  # or indexing the first page would import them under the write lock
    worker = Worker(office, settings, [*SLICE.jobs, SORT])
    serving = Thread(target=worker.serve)
    serving.start()
    try:
        yield worker.stopping
    finally:
        worker.stopping.set()
        serving.join()


def _read(intake: UnattendedImport, files: list[tuple[Path, str]], stopped: Event) -> None:
    from hub.errors import UserError

    try:
        for number, (file, message) in enumerate(files, 1):
            with progress.step("progress.reading"):
                intake.hand_in(number, file, message)
            _tell("cli.documents_taken", done=number, total=len(files))
    except UserError as error:  # the store is full or away
        raise CommandError(error.reason, **error.values) from error
    with progress.step("progress.opening") as step:
        _wait_until_read(intake, stopped, step)


def _wait_until_read(intake: UnattendedImport, stopped: Event, step: progress.Step) -> None:
    said = None
    while said is None or said[0] < said[1]:
        if stopped.wait(LOOK_SECONDS):
            raise CommandError("jobs.too_slow")
        if (now := intake.progress()) != said:
            _tell("cli.documents_read", done=now[0], total=now[1])
        said = now
        step.update(*intake.page_progress())
        step.key = "progress.pages" if step.total else "progress.opening"


def _finish(intake: UnattendedImport, arguments: Namespace) -> int:
    with progress.step("progress.filing"):
        if not arguments.review:
            intake.accept()
        if arguments.issue:
            intake.issue()
    results: list[Result] = list(intake.results(terminal_language()))
    if arguments.json:
        print(msgspec.json.encode(results).decode())
    else:
        print(*(f"{result.file}: {result.message}" for result in results), sep="\n")
    failed = sum(result.outcome in ("failed", "erased") for result in results)
    waiting = sum(result.outcome == "review" for result in results)
    _tell("cli.documents_done", total=len(results), waiting=waiting, failed=failed)
    return SOME_FAILED if failed else 0


@progress.paused()
def _tell(key: str, **values: object) -> None:
    print(text(terminal_language(), key, **values), file=sys.stderr, flush=True)
