"""Proves that nothing in the record was changed and every result is right."""

import json
import sys
from argparse import ArgumentParser, Namespace
from getpass import getpass
from pathlib import Path

from sqlalchemy.exc import DBAPIError

from db.engine import LIVE_FILE, read_only_engine
from hub import progress
from hub.auth import keys, recovery
from hub.catalogue import text
from hub.errors import UserError
from hub.journal_repair import TailState, compare_tail
from hub.journal_tail import saved_tails
from hub.record.backup_writer import BackupWriteError, verify_copy
from hub.record.backups import is_backup, is_encrypted
from hub.record.choosing import open_backup
from hub.record.dump import NoTool
from hub.record.folder import RecordLocation, verify_sessions
from hub.record.integrity import NotReadable
from hub.record.packing import unpacked
from hub.record.proof import VerifiedSession, check_witness, find_digests
from hub.record.replay import VerificationError
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)
from nghitruong.cli.storage_errors import not_done, unreadable
from office.kit.database.backup import verify_backup, verify_office
from office.kit.database.verify import VerifiedOffice
from office.kit.files.store import open_store


def add_parser(subparsers: Subparsers) -> None:
    add_witness(command_parser(subparsers, "verify", run))


def add_witness(parser: ArgumentParser) -> None:
    """Add the options that name digests somebody kept."""
    language = terminal_language()
    parser.add_argument("--head", metavar="HEX", help=text(language, "cli.head"))
    parser.add_argument("--witness", type=path, metavar="FILE", help=text(language, "cli.witness"))


def run(arguments: Namespace) -> int:
    """Prove all of the record; 2 and the first event that does not fit, if there is one."""
    witness = witness_of(arguments)
    try:
        proven, office = verify_all(arguments.data)
        check_witness(proven, set(witness) - set(office.digests))
        if not is_backup(arguments.data):
            check_tails(arguments.data)
    except VerificationError as misfit:
        return report_mismatch(misfit.session, misfit, as_json=arguments.json)
    except (DBAPIError, NotReadable) as failure:
        raise unreadable(arguments.data, failure) from failure
    except (BackupWriteError, NoTool) as failure:
        raise not_done(failure) from failure
    print_results(proven, office, as_json=arguments.json)
    return 0


@progress.step("progress.database")
def verify_all(data: Path) -> tuple[dict[int, VerifiedSession], VerifiedOffice]:
    """Prove the sessions, then the office."""
    if is_backup(data):  # it is asked for itself, also where the environment names a database
        with unpacked(data, ask_for_key(data) if is_encrypted(data) else None) as backup:
            return verify_copy(backup, thorough=True), verify_backup(backup)
    settings = load_settings(data)
    proven = verify_sessions(place_of(data), thorough=True)
    return proven, verify_office(open_store(settings), data, settings.database_url)


def check_tails(data: Path) -> None:
    """Raise VerificationError if the database lacks the last event that this hub acknowledged."""
    for session, tail in saved_tails(data):
        with place_of(data).engine.connect() as connection:
            state = compare_tail(connection, session, tail)
        if state in (TailState.EVENTS_LOST, TailState.SESSION_LOST):
            error = VerificationError(tail.head.number, "events_lost")
            error.session = session
            raise error


def ask_for_code() -> str:
    """Read the recovery code from the terminal.

    The code is no argument, which would stay in the shell's history.
    """
    prompt = text(terminal_language(), "backups.code") + ": "
    return recovery.parse_code(getpass(prompt) if sys.stdin.isatty() else sys.stdin.readline())


def ask_for_key(backup: Path) -> keys.Key | None:
    try:
        return recovery.key_in(open_backup(backup, ask_for_code()).key_files)
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error


def place_of(data: Path) -> RecordLocation:
    """Return where the record lies; Stopped when there is none."""
    settings = load_settings(data)
    if not settings.database_url and not (data / LIVE_FILE).is_file():
        raise CommandError("cli.no_record", data=data)
    return RecordLocation(read_only_engine(data, settings.database_url), settings.keys_dir)


def witness_of(arguments: Namespace) -> list[str]:
    """Return the digests somebody kept; Stopped when there are none where some were promised."""
    results = []
    if arguments.head is not None:
        results += parse_digests(arguments.head)
    if arguments.witness is not None:
        try:
            results += parse_digests(
                arguments.witness.read_text(encoding="utf-8", errors="replace")
            )
        except OSError as wrong:
            reason = wrong.strerror
            raise CommandError("cli.no_file", file=arguments.witness, reason=reason) from wrong
    return results


def parse_digests(kept: str) -> list[str]:
    """Return the digests in a text, which must hold at least one."""
    digests = find_digests(kept)
    if not digests:
        raise CommandError("cli.no_digest")
    return digests


def print_results(
    proven: dict[int, VerifiedSession], office: VerifiedOffice, *, as_json: bool, **more: object
) -> None:
    """Print one line for each session; for a script all in one, with what else it should know."""
    if as_json:
        print(
            json.dumps(
                {"sessions": lines(proven), **office_facts(office), **more}, ensure_ascii=False
            )
        )
    else:
        print(format_results(proven) + office_line(office), end="")


def office_facts(office: VerifiedOffice) -> dict[str, dict[str, object]]:
    """Return what a script is told of the office; nothing where nobody has worked in it."""
    if not office.digests:
        return {}
    counts = {"changes": len(office.digests), "files": len(office.needed)}
    struck = {"struck": list(office.redacted)} if office.redacted else {}
    return {"office": {**counts, "head": office.digests[-1], **struck}}


def office_line(office: VerifiedOffice) -> str:
    """Return the same as a line for people."""
    facts = office_facts(office).get("office")
    told = [text(terminal_language(), "cli.office_proven", **facts)] if facts else []
    if numbers := ", ".join(map(str, office.redacted)):
        told.append(text(terminal_language(), "cli.office_struck", numbers=numbers))
    return "".join(f"{line}\n" for line in told)


def format_results(proven: dict[int, VerifiedSession]) -> str:
    """Return one line for each session, with its last digest."""
    language = terminal_language()
    told = [text(language, "cli.proven", **line) for line in lines(proven)]
    told += [
        text(
            language,
            "cli.ballots_absent",
            session=number,
            votes=", ".join(verified_session.archived),
        )
        for number, verified_session in proven.items()
        if verified_session.archived
    ]
    return "".join(f"{line}\n" for line in told)


def lines(proven: dict[int, VerifiedSession]) -> list[dict[str, object]]:
    """Return what is known of each session."""
    return [
        {
            "session": number,
            "name": verified_session.meeting.session.name,
            "events": verified_session.head.number,
            "declared": verified_session.declared,
            "head": verified_session.head.digest.hex(),
            **({"ballots_absent": verified_session.archived} if verified_session.archived else {}),
        }
        for number, verified_session in proven.items()
    ]


def report_mismatch(session: int, misfit: VerificationError, *, as_json: bool) -> int:
    """Say on stderr what does not fit."""
    language = terminal_language()
    what = text(language, f"cli.misfit.{misfit.what}", **misfit.values)
    if as_json:
        result = {"session": session, "event": misfit.number, "what": misfit.what, "said": what}
        print(json.dumps(result, ensure_ascii=False), file=sys.stderr)
    elif misfit.number:
        place = {"session": session, "event": misfit.number}
        print(text(language, "cli.misfit_at", what=what, **place), file=sys.stderr)
    else:
        print(what, file=sys.stderr)
    return 2
