"""Writes questions and promises of a session as a file: for programs, or for a spreadsheet."""

import sqlite3
import sys
from argparse import Namespace
from datetime import date
from pathlib import Path

import msgspec
from sqlalchemy.exc import SQLAlchemyError

from db.engine import OFFICE_FILE
from hub.catalogue import text
from hub.clock import Clock, localtime
from hub.record.chronicle import Chronicle
from hub.record.folder import verify_session
from hub.record.proof import VerifiedSession
from hub.record.public import Reader
from hub.record.question_export import followed_up, with_verdicts
from hub.record.question_shapes import VerdictRecord
from hub.record.question_tables import TABLES, as_csv, as_workbook, rows_of
from hub.record.replay import VerificationError
from nghitruong.cli import Subparsers, command_parser, load_settings, path, terminal_language
from nghitruong.cli.export import note_export, select_session_in, write_atomically
from nghitruong.cli.verify import place_of, report_mismatch

FORMATS = ("json", "csv", "xlsx")


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "questions", run)
    language = terminal_language()
    parser.add_argument("--session", type=int, metavar="N", help=text(language, "cli.session"))
    parser.add_argument("--public", action="store_true", help=text(language, "cli.public"))
    parser.add_argument("--output", type=path, metavar="FILE", help=text(language, "cli.output"))
    parser.add_argument("--format", choices=FORMATS, help=text(language, "cli.questions_format"))
    which = text(language, "cli.questions_table")
    parser.add_argument("--table", choices=TABLES, default=TABLES[0], help=which)


def run(arguments: Namespace) -> int:
    """Prove the session, note the export in the audit table, then write the file."""
    place = place_of(arguments.data)
    chronicle, number = Chronicle(), 0
    try:
        number = select_session_in(place, arguments.session)
        proven = verify_session(place, number, chronicle.see)
    except VerificationError as misfit:
        return report_mismatch(number, misfit, as_json=arguments.json)
    content = render_file(arguments, number, proven, chronicle)
    if arguments.output is None:
        note_export(arguments, number, proven)
        sys.stdout.buffer.write(content)
        return 0
    write_atomically(arguments, content, number, proven)
    return 0


def render_file(
    arguments: Namespace, number: int, proven: VerifiedSession, chronicle: Chronicle
) -> bytes:
    """Return the file's bytes, in the format asked for or named by the file's ending."""
    language, meeting = terminal_language(), proven.meeting
    reader = Reader(meeting, chronicle, public=arguments.public)
    today = localtime(Clock().now()).date()
    questions = followed_up(meeting, reader, language, today)
    questions = with_verdicts(questions, load_verdicts(arguments.data, number, today, language))
    match format_of(arguments):
        case "csv":
            return as_csv(rows_of(arguments.table, questions, meeting, language))
        case "xlsx":
            tables = {name: rows_of(name, questions, meeting, language) for name in TABLES}
            return as_workbook(tables, language)
    return msgspec.json.format(msgspec.json.encode(questions), indent=1) + b"\n"


def load_verdicts(data: Path, session: int, today: date, language: str) -> dict[str, VerdictRecord]:
    """Return the ledger's verdicts by promise, or none without a readable office database."""
    from office.kit.database.engine import open_office
    from office.oversight.ledger.verdicts import describe, judged_promises

    database_url = load_settings(data).database_url
    if not database_url and not (data / OFFICE_FILE).exists():
        return {}
    office = open_office(data, database_url)
    try:
        with office.connect() as connection:
            judged = judged_promises(connection, today, session)
    except SQLAlchemyError, sqlite3.Error:
        print(text(language, "cli.questions_no_verdicts"), file=sys.stderr)
        return {}
    finally:
        office.dispose()
    return {
        promise.id.partition(":")[2]: VerdictRecord(
            verdict=judgement.verdict,
            kept_on=judgement.kept_on.isoformat() if judgement.kept_on else "",
            text=describe(judgement, language),
        )
        for promise, _, judgement in judged
    }


def format_of(arguments: Namespace) -> str:
    """Return the format: as typed, else as the file is called, else for programs."""
    ending = arguments.output.suffix.lstrip(".").lower() if arguments.output else ""
    return str(arguments.format or (ending if ending in FORMATS else FORMATS[0]))
