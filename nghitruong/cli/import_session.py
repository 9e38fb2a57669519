"""Brings in a session that the office prepared as files, or updates it from corrected ones."""

import json
import sys
from argparse import Namespace
from contextlib import ExitStack
from pathlib import Path

from hub import progress
from hub.catalogue import text
from hub.clock import Clock
from hub.errors import UserError
from hub.web.rendering import error_message
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_office_settings,
    path,
    terminal_language,
)
from nghitruong.cli.import_people import add_answers, with_known_ids
from nghitruong.cli.import_questions import accept, print_questions
from nghitruong.cli.import_record import ImportRecord
from nghitruong.cli.import_report import print_changes, print_message, print_problems, print_summary
from office.kit.preview.rules import layouts_to_save
from office.kit.tabular.review import Decisions
from office.sessions.session.importing.defaults import complete_plan
from office.sessions.session.importing.differences import changes_nothing
from office.sessions.session.importing.placement import SEPARATE, Placement, find_placement
from office.sessions.session.membership.plans import off_roster
from office.sessions.session.reading import Source, open_source

MAX_BYTES = 32 * 1024 * 1024


def add_parser(subparsers: Subparsers) -> None:
    def about(name: str) -> str:
        return text(terminal_language(), f"cli.import_about_{name}")

    parser = command_parser(subparsers, "import", run)
    parser.add_argument("files", type=path, nargs="+", metavar="FILE", help=about("files"))
    parser.add_argument("--accept", action="store_true", help=about("accept"))
    parser.add_argument(
        "--answer", action="append", default=[], metavar="ID=VALUE", help=about("answer")
    )
    parser.add_argument("--forget", action="store_true", help=about("forget"))
    where = parser.add_mutually_exclusive_group()
    where.add_argument("--session", type=int, metavar="N", help=about("session"))
    where.add_argument("--separate", action="store_true", help=about("separate"))
    parser.add_argument("--people-from", type=int, metavar="N", help=about("people_from"))
    add_answers(parser)


def run(arguments: Namespace) -> int:
    """Read the files, say what is odd about them, and store the session whole or not at all."""
    sources = tuple(map(_opened, arguments.files))
    answers = dict(pair.rpartition("=")[::2] for pair in arguments.answer)
    with ExitStack() as closing:
        record = ImportRecord(load_office_settings(arguments.data), closing)
        decisions = Decisions(answers=answers, layouts={} if arguments.forget else record.layouts())
        try:
            placement = _looked_over(record, sources, decisions, arguments)
            payload = _stored(record, placement, arguments)
        except UserError as error:
            raise CommandError(
                "cli.refused", reason=error_message(terminal_language(), error)
            ) from error
        if arguments.forget:
            record.memory().forget({table.signature for table in placement.reading.review.tables})
        record.memory().keep(layouts_to_save(placement.reading.review, decisions), Clock().now())
    print(json.dumps(payload) if arguments.json else payload["session"])
    return 0


def _opened(file: Path) -> Source:
    """Return a file, or standard input; one too large is not read to its end."""
    try:
        if str(file) == "-":
            return open_source(sys.stdin.buffer.read(MAX_BYTES + 1) if sys.stdin else b"", "stdin")
        with file.open("rb") as opened:
            return open_source(opened.read(MAX_BYTES + 1), file.name)
    except OSError as wrong:
        raise CommandError("cli.no_file", file=file, reason=wrong) from wrong


def _looked_over(
    record: ImportRecord, sources: tuple[Source, ...], decisions: Decisions, arguments: Namespace
) -> Placement:
    stored, number = record.outlines(), arguments.session
    for named in (number, arguments.people_from):
        if named is not None and named not in stored:
            raise CommandError("cli.no_session", session=named)
    if number and stored[number].begun:
        raise UserError("session_begun")
    wanted = SEPARATE if arguments.separate else number
    with progress.step("progress.reading"):
        placement = find_placement(
            sources, decisions, stored, wanted, arguments.people_from or 0, record.roster_days
        )
    print_problems(placement.reading)
    unanswered = print_questions(placement, stored, decisions.answers)
    if not placement.reading.acceptable:
        if stored and placement.plan.people and not (placement.plan.items or placement.target):
            print_message("cli.import_list_alone")
        raise CommandError("cli.import_refused", file=", ".join(map(str, arguments.files)))
    accept(unanswered, wanted=arguments.accept)
    return placement


def _stored(record: ImportRecord, placement: Placement, arguments: Namespace) -> dict[str, object]:
    old, lender = record.meeting(placement.target), record.meeting(placement.lender)
    plan = with_known_ids(placement, record.known(placement, lender, old), arguments)
    roster = record.roster(placement)
    plan = complete_plan(plan, placement, old, lender, roster if placement.from_roster else None)
    if roster and placement.from_roster:
        print_message("membership.taken", day=f"{roster.day:%d/%m/%Y}", count=len(roster.delegates))
    elif roster and (names := off_roster(plan, roster)):
        print_message("membership.off_roster", names=", ".join(names))
    same = old is not None and changes_nothing(old, plan)
    number = placement.target if same else record.store(plan, placement.target)
    outcome = "unchanged" if same else "updated" if old else "new"
    if old or sys.stderr.isatty():  # to a script, a clean first import says nothing
        print_summary(plan)
    if old:
        print_message(f"cli.import_was_{outcome}", number=number)
        print_changes(old, plan)
    return {"session": number, "items": len(plan.items), "outcome": outcome}
