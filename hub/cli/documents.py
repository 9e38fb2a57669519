"""Takes documents in from this machine's disk, whether or not a hub is serving the folder."""

from __future__ import annotations

import sys
from contextlib import ExitStack, contextmanager
from threading import Thread
from typing import TYPE_CHECKING, Any

import msgspec

from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.export import chosen
from hub.cli.import_record import ImportRecord
from office.kit.priority import lower_priority

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator
    from pathlib import Path
    from threading import Event

    from sqlalchemy import Engine

    from hub.cli import Subparsers
    from hub.settings import Settings
    from office.documents.intake.guessing.items import Point
    from office.documents.intake.unattended import Result, Unattended

SOME_FAILED = 1
FIRST_SESSION = 1  # the number that a new record gives
LOOK_SECONDS = 0.5
YES = ("c", "co", "có", "y", "yes")


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "documents", run)

    def add(name: str, **more: Any) -> None:
        key = name.strip("-").replace("-", "_")
        parser.add_argument(name, help=text(spoken_language(), f"cli.documents_{key}"), **more)

    add("act", choices=("import",))
    add("paths", type=path, nargs="+", metavar="PATH")
    add("--no-secrets", action="store_true")
    add("--session", type=int, metavar="N")
    add("--item", type=int, metavar="N")
    add("--review", action="store_true")
    add("--issue", action="store_true")


def run(arguments: Namespace) -> int:
    """Say what became of each file; 1 if any could not be read. Asked again, it adds nothing."""
    from office.documents.intake.admitting import Delivery
    from office.documents.intake.agenda import leave_agenda
    from office.documents.intake.unattended import Unattended
    from office.kit.database.engine import open_office

    settings, files = settings_in(arguments.data), _files(arguments.paths)
    known = _agenda(settings, arguments)
    session, points = known or (FIRST_SESSION, [])
    delivery = Delivery(session=session, item=_item(points, arguments.item))
    if not (arguments.no_secrets or _declared(len(files), arguments.issue)):
        raise Stopped("cli.documents_undeclared")
    if not known:
        _begin_record(settings)
    lower_priority()
    office = open_office(settings.data_dir, settings.database_url)
    try:
        leave_agenda(office, session, points)
        intake = Unattended(office, settings, delivery)
        with _working(office, settings) as stopped:
            _read(intake, files, stopped)
        return _finish(intake, arguments)
    finally:
        office.dispose()


def _files(paths: list[Path]) -> list[tuple[Path, str]]:
    from office.documents.intake.unattended import files_under

    for one in paths:
        try:
            one.stat()
        except OSError as wrong:
            raise Stopped("cli.no_file", file=one, reason=wrong) from wrong
    if found := files_under(paths):
        return found
    raise Stopped("cli.documents_none")


def _agenda(settings: Settings, arguments: Namespace) -> tuple[int, list[Point]] | None:
    """Return the session and its items; None if there is none yet and none is needed."""
    from office.documents.intake.agenda import points_of

    with ExitStack() as closing:
        record = ImportRecord(settings, closing)
        if not (known := sorted(record.outlines())):
            if arguments.issue or (arguments.session, arguments.item) != (None, None):
                raise Stopped("cli.documents_no_session", data=settings.data_dir)
            return None
        session = chosen(known, arguments.session)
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
        raise Stopped("cli.documents_no_item", number=number)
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
    from office.documents.intake.sorting import SORT
    from office.documents.pipeline.slice import SLICE
    from office.kit.jobs.worker import Worker

    worker = Worker(office, settings, [*SLICE.jobs, SORT])
    serving = Thread(target=worker.serve)
    serving.start()
    try:
        yield worker.stopping
    finally:
        worker.stopping.set()
        serving.join()


def _read(intake: Unattended, files: list[tuple[Path, str]], stopped: Event) -> None:
    from hub.meeting.base import Refused

    try:
        for number, (file, told) in enumerate(files, 1):
            intake.hand_in(number, file, told)
            _tell("cli.documents_taken", done=number, total=len(files))
    except Refused as refusal:  # the store is full or away
        raise Stopped(refusal.reason, **refusal.values) from refusal
    said = None
    while said is None or said[0] < said[1]:
        if stopped.wait(LOOK_SECONDS):
            raise Stopped("jobs.too_slow")
        if (now := intake.progress()) != said:
            _tell("cli.documents_read", done=now[0], total=now[1])
        said = now


def _finish(intake: Unattended, arguments: Namespace) -> int:
    if not arguments.review:
        intake.accept()
    if arguments.issue:
        intake.issue()
    results: list[Result] = list(intake.results(spoken_language()))
    if arguments.json:
        print(msgspec.json.encode(results).decode())
    else:
        print(*(f"{one.file}: {one.message}" for one in results), sep="\n")
    failed = sum(one.outcome in ("failed", "erased") for one in results)
    waiting = sum(one.outcome == "review" for one in results)
    _tell("cli.documents_done", total=len(results), waiting=waiting, failed=failed)
    return SOME_FAILED if failed else 0


def _tell(key: str, **values: object) -> None:
    print(text(spoken_language(), key, **values), file=sys.stderr, flush=True)
