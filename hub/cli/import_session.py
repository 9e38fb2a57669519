"""Brings in a session that the office prepared as files, or updates it from corrected ones."""

from __future__ import annotations

import json
import sys
from contextlib import ExitStack
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.import_people import add_answers, with_known_ids
from hub.cli.import_questions import accept, put_questions
from hub.cli.import_record import ImportRecord
from hub.cli.import_report import tell, tell_changes, tell_gist, tell_reading
from hub.clock import Clock
from hub.meeting.base import Refused
from hub.web.rendering import reason
from office.kit.preview.rules import learnt
from office.kit.tables.review import Decisions
from office.session.importing.completing import completed
from office.session.importing.differences import changes_nothing
from office.session.importing.placing import SEPARATE, placed
from office.session.reading import open_source

if TYPE_CHECKING:
    from argparse import Namespace
    from pathlib import Path

    from hub.cli import Subparsers
    from office.session.importing.placing import Placed
    from office.session.reading import Source

MAX_BYTES = 32 * 1024 * 1024


def add_parser(subparsers: Subparsers) -> None:
    def about(name: str) -> str:
        return text(spoken_language(), f"cli.import_about_{name}")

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
    add_answers(parser)


def run(arguments: Namespace) -> int:
    """Read the files, say what is odd about them, and store the session whole or not at all."""
    sources = tuple(map(_opened, arguments.files))
    answers = dict(pair.rpartition("=")[::2] for pair in arguments.answer)
    with ExitStack() as closing:
        record = ImportRecord(settings_in(arguments.data), closing)
        decisions = Decisions(answers=answers, layouts={} if arguments.forget else record.layouts())
        try:
            found = _looked_over(record, sources, decisions, arguments)
            told = _stored(record, found, arguments)
        except Refused as refusal:
            raise Stopped("cli.refused", reason=reason(spoken_language(), refusal)) from refusal
        if arguments.forget:
            record.memory().forget({table.signature for table in found.reading.review.tables})
        record.memory().keep(learnt(found.reading.review, decisions), Clock().now())
    print(json.dumps(told) if arguments.json else told["session"])
    return 0


def _opened(file: Path) -> Source:
    """Return a file, or standard input; one too large is not read to its end."""
    try:
        if str(file) == "-":
            return open_source(sys.stdin.buffer.read(MAX_BYTES + 1) if sys.stdin else b"", "stdin")
        with file.open("rb") as opened:
            return open_source(opened.read(MAX_BYTES + 1), file.name)
    except OSError as wrong:
        raise Stopped("cli.no_file", file=file, reason=wrong) from wrong


def _looked_over(
    record: ImportRecord, sources: tuple[Source, ...], decisions: Decisions, arguments: Namespace
) -> Placed:
    stored, number = record.outlines(), arguments.session
    if number is not None and number not in stored:
        raise Stopped("cli.no_session", session=number)
    if number and stored[number].begun:
        raise Refused("session_begun")
    found = placed(sources, decisions, stored, SEPARATE if arguments.separate else number)
    tell_reading(found.reading)
    unanswered = put_questions(found, stored, decisions.answers)
    if not found.reading.acceptable:
        if stored and found.plan.people and not (found.plan.items or found.target):
            tell("cli.import_list_alone")
        raise Stopped("cli.import_refused", file=", ".join(map(str, arguments.files)))
    accept(unanswered, wanted=arguments.accept)
    return found


def _stored(record: ImportRecord, found: Placed, arguments: Namespace) -> dict[str, object]:
    old, lender = record.meeting(found.target), record.meeting(found.lender)
    plan = with_known_ids(found, record.known(lender, old), arguments)
    plan = completed(plan, found, old, lender)
    same = old is not None and changes_nothing(old, plan)
    number = found.target if same else record.store(plan, found.target)
    outcome = "unchanged" if same else "updated" if old else "new"
    if old or sys.stderr.isatty():  # to a script, a clean first import says nothing
        tell_gist(plan)
    if old:
        tell(f"cli.import_was_{outcome}", number=number)
        tell_changes(old, plan)
    return {"session": number, "items": len(plan.items), "outcome": outcome}
