"""Prints the last day of a deadline, by the council's calendar or else the national one."""

import json
from argparse import Namespace
from datetime import date
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    terminal_language,
)
from office.council.deadlines.rules import Due

if TYPE_CHECKING:
    from office.council.deadlines.calculator import Deadlines

MOST_DAYS = 3660
LAST_YEAR = 2100  # for which the holidays are known


def add_parser(subparsers: Subparsers) -> None:
    language, parser = terminal_language(), command_parser(subparsers, "due", run)
    parser.add_argument("start", metavar="DATE", help=text(language, "cli.due_start"))
    limit = parser.add_mutually_exclusive_group(required=True)
    working = text(language, "cli.due_working_days")
    limit.add_argument("--working-days", type=int, metavar="N", help=working)
    limit.add_argument("--days", type=int, metavar="N", help=text(language, "cli.due_days"))
    limit.add_argument("--rule", metavar="CODE", help=text(language, "cli.due_rule"))


def run(arguments: Namespace) -> int:
    from office.kit.tabular.cells import as_date

    start = as_date(arguments.start)[0]
    if start is None or start.year > LAST_YEAR:
        raise CommandError("cli.due_no_day", typed=arguments.start)
    due = _due(_deadlines(load_settings(arguments.data)), start, arguments)
    counted = {"days": due.rule.days, "working": due.rule.working, "basis": due.rule.basis}
    payload = {"start": start.isoformat(), "due": due.day.isoformat(), **counted}
    print(json.dumps(payload, ensure_ascii=False) if arguments.json else payload["due"])
    return 0


def _deadlines(settings: Settings) -> Deadlines:
    from db.engine import OFFICE_FILE
    from office.council.deadlines.calculator import Deadlines
    from office.kit.database.engine import open_office

    if not settings.database_url and not (settings.data_dir / OFFICE_FILE).exists():
        return Deadlines(None)
    office = open_office(settings.data_dir, settings.database_url)
    try:
        with office.connect() as connection:
            return Deadlines(connection)
    finally:
        office.dispose()


def _due(deadlines: Deadlines, start: date, arguments: Namespace) -> Due:
    from office.council.deadlines.rules import Rule

    if arguments.rule is not None:
        known = dict.fromkeys(rule.code for rule in deadlines.rules)
        if arguments.rule not in known:
            raise CommandError("cli.due_no_rule", typed=arguments.rule, known=", ".join(known))
        return deadlines.due(arguments.rule, start)
    working = arguments.days is None
    count = arguments.working_days if working else arguments.days
    if not 0 <= count <= MOST_DAYS:
        raise CommandError("cli.due_no_count", most=MOST_DAYS)
    return deadlines.by(Rule("", count, working, ""), start)
