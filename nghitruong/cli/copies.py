"""Records, at the machine, whether the record is on one disk or on two, who decided it and why."""

import json
import secrets
from argparse import Namespace

from sqlalchemy import Engine

from db import journal
from db.engine import live_engine
from db.replication import replication_status
from hub.batch import EMPTY_CHECKPOINT, PendingCommand
from hub.catalogue import text
from hub.clock import Clock
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.standby import RecordCopies
from hub.writer import JournalWriter
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    terminal_language,
)


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "copies", run)
    language = terminal_language()
    parser.add_argument("--by", default="", metavar="NAME", help=text(language, "cli.copies_by"))
    parser.add_argument("--reason", default="", help=text(language, "cli.copies_reason"))


def run(arguments: Namespace) -> int:
    """Record how the record is kept, in every session that is not closed; hubs see it at once."""
    settings = load_settings(arguments.data)
    if not settings.database_url:
        raise CommandError("cli.copies_shared_only")
    engine = live_engine(arguments.data, settings.database_url)
    try:
        payload = record_copies(engine, arguments.by, arguments.reason)
    finally:
        engine.dispose()
    if arguments.json:
        print(json.dumps(payload))
    else:
        print(text(terminal_language(), "cli.copies_two" if payload["two"] else "cli.copies_one"))
    return 0


def record_copies(engine: Engine, by: str, reason: str) -> dict[str, object]:
    """Ask it as the hub in each session; where it is recorded already nothing happens."""
    with engine.connect() as connection:
        now, sessions = replication_status(connection), journal.meetings(connection)
    command = RecordCopies(two=now.two, reign=now.reign, by=by, reason=reason)
    for number in sessions:
        writer = JournalWriter(number, engine, lambda *_: None, lambda *_: None)
        context = CommandContext(HUB_ACTOR, Clock().now())
        pending_command = PendingCommand(context, secrets.token_hex(16), command, lambda _: None)
        writer.write(writer.read(EMPTY_CHECKPOINT).checkpoint, [pending_command])
        writer.close()
    return {"two": now.two, "there": now.there, "reign": now.reign, "sessions": len(sessions)}
