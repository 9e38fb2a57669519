"""Writes a whole session as one file that others can read."""

import os
import sqlite3
import sys
from argparse import Namespace
from getpass import getuser

import msgspec
from sqlalchemy.exc import DBAPIError

from db import journal
from db.box_keys import BoxName
from db.engine import live_engine, write
from db.verifiable_tables import ballots_in
from hub import atomic, progress
from hub.auth.audit import AuditAction, record_audit, shell_user
from hub.catalogue import text
from hub.catalogue.errors import login_name
from hub.clock import Clock
from hub.meeting.kinds import VoteStage
from hub.record.chronicle import Chronicle
from hub.record.export import as_bytes, export
from hub.record.folder import RecordLocation, sessions, verify_session
from hub.record.proof import VerifiedSession
from hub.record.replay import VerificationError
from hub.record.sketch import council_journals
from hub.verifiable.record import record_of
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)
from nghitruong.cli.failures import explain_error
from nghitruong.cli.verify import place_of, report_mismatch

FOR_US, FOR_ALL = 0o600, 0o644


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "export", run)
    language = terminal_language()
    parser.add_argument("--session", type=int, metavar="N", help=text(language, "cli.session"))
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--vote", metavar="ID", help=text(language, "cli.export_vote"))
    what.add_argument("--public", action="store_true", help=text(language, "cli.public"))
    parser.add_argument("--output", type=path, metavar="FILE", help=text(language, "cli.output"))


def run(arguments: Namespace) -> int:
    """Prove the session, note the export in the audit table, then write the file."""
    place = place_of(arguments.data)
    chronicle, number = Chronicle(), 0
    try:
        number = select_session_in(place, arguments.session)
        proven = verify_session(place, number, chronicle.see)
    except VerificationError as misfit:
        return report_mismatch(number, misfit, as_json=arguments.json)
    if arguments.vote is not None:
        content = public_record(place, BoxName(number, arguments.vote), proven)
    else:
        with progress.step("progress.export"):
            content = as_bytes(export(proven, chronicle, public=arguments.public))
    if arguments.output is None:
        note_export(arguments, number, proven)
        sys.stdout.buffer.write(content)
        return 0
    write_atomically(arguments, content, number, proven)
    return 0


def public_record(place: RecordLocation, name: BoxName, proven: VerifiedSession) -> bytes:
    """Return the file from which a declared verifiable vote can be counted again."""
    if name.vote in proven.archived:
        raise CommandError("cli.ballots_absent", session=name.meeting, votes=name.vote)
    votes = proven.meeting.votes.values()
    known = {vote.id: vote for vote in votes if vote.box and vote.stage is VoteStage.DECLARED}
    if name.vote not in known:
        others = "; ".join(f"{vote.id} ({vote.title})" for vote in known.values())
        others = others or text(terminal_language(), "boxed.none")
        raise CommandError("cli.export_no_vote", session=name.meeting, vote=name.vote, votes=others)
    with place.engine.connect() as connection:
        return msgspec.json.encode(record_of(known[name.vote], ballots_in(connection, name)))


def select_session_in(place: RecordLocation, wanted: int | None) -> int:
    """Return the session asked for, else the council's latest that was not deleted."""
    known = sessions(place)
    with place.engine.connect() as connection:
        if wanted is None:
            known = council_journals(connection)
        while wanted is None and known and journal.is_deleted(connection, known[-1]):
            known.pop()
    return select_session(known, wanted)


def select_session(known: list[int], wanted: int | None) -> int:
    """Return the session to export: the one asked for, else the latest."""
    if not known or wanted not in (None, *known):
        raise CommandError("cli.no_session", session=wanted or 1)
    return wanted or known[-1]


def write_atomically(
    arguments: Namespace, content: bytes, number: int, proven: VerifiedSession
) -> None:
    """Put the file in its place whole or not at all, and only once the export is on record."""
    file = arguments.output
    try:
        with atomic.writing(file, mode=FOR_US, sync=False) as stream:
            stream.write(content)
            os.fchmod(stream.fileno(), FOR_ALL if arguments.public else FOR_US)
            atomic.sync_stream(stream)  # a full disk must fail before the export is noted
            note_export(arguments, number, proven)
    except OSError as wrong:
        raise CommandError("cli.not_written", file=file, reason=wrong) from wrong


def system_user() -> str:
    """Return who is signed in at this machine; a container may have no names for its users."""
    try:
        return getuser()
    except KeyError, OSError:
        return login_name()


def note_export(arguments: Namespace, number: int, proven: VerifiedSession) -> None:
    what = {"vote": arguments.vote} if "vote" in arguments and arguments.vote else {}
    head = proven.head.digest.hex()
    audit_export(arguments, number, public=arguments.public, head=head, **what)


def audit_export(arguments: Namespace, number: int, **detail: str | int | bool) -> None:
    """Write the row of the audit table; where it can't be written nothing is exported."""
    acting_user, subject = shell_user(), f"session {number}"
    try:
        engine = live_engine(arguments.data, load_settings(arguments.data).database_url)
        try:
            with write(engine) as connection:
                record_audit(
                    connection,
                    AuditAction.EXPORTED,
                    acting_user,
                    subject,
                    Clock().now(),
                    **detail,
                    user=system_user(),
                )
        finally:
            engine.dispose()
    except (DBAPIError, sqlite3.Error, OSError) as wrong:
        why = explain_error(wrong, arguments.data)
        reason = why.told(terminal_language()) if why else type(wrong).__name__
        raise CommandError("cli.not_noted", data=arguments.data, reason=reason) from wrong
