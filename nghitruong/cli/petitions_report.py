"""Counts the petitions of one round, or of all."""

import json
from argparse import Namespace
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from nghitruong.cli import CommandError, Subparsers, load_office_settings, terminal_language
from nghitruong.cli.petitions import act_parser

if TYPE_CHECKING:
    from sqlalchemy import Connection


def add_parser(acts: Subparsers) -> None:
    about = text(terminal_language(), "cli.petitions_round")
    act_parser(acts, "report", run).add_argument("--round", metavar="NAME", help=about)


def run(arguments: Namespace) -> int:
    """With --json the labels are the official Vietnamese ones, whatever the terminal speaks."""
    from db.engine import OFFICE_FILE
    from office.kit.database.engine import open_office

    settings = load_office_settings(arguments.data)
    if not settings.database_url and not (settings.data_dir / OFFICE_FILE).exists():
        raise CommandError("cli.no_record", data=settings.data_dir)
    language = "vi" if arguments.json else terminal_language()
    office = open_office(settings.data_dir, settings.database_url)
    try:
        with office.connect() as connection:
            counted = _totals(connection, arguments.round, language)
    finally:
        office.dispose()
    print(json.dumps(counted, ensure_ascii=False) if arguments.json else _told(counted, language))
    return 0


def _totals(connection: Connection, raw_value: str | None, language: str) -> dict[str, Any]:
    from hub.clock import localtime, machine_time
    from office.casework.petitions.report.figures import Figures, rounds, totals
    from office.kit.tabular.words import normalize_text

    known, round = rounds(connection), raw_value
    if raw_value is not None and raw_value not in known:
        alike = [value for value in known if normalize_text(value) == normalize_text(raw_value)]
        if len(alike) != 1:
            raise CommandError(
                "cli.petitions_no_round",
                round=raw_value,
                known="; ".join(filter(None, known)) or "–",
            )
        round = alike[0]
    return totals(Figures(connection, round, localtime(machine_time()).date(), language))


def _told(counted: dict[str, Any], language: str) -> str:
    from office.casework.petitions.report.paper import share

    total = counted["total"]
    lines = [f"{text(language, 'report.count_total')}: {total}"]
    for name, shares in counted.items():
        if name != "total" and shares:
            lines += ["", text(language, f"report.{name}")]
            lines += [f"{n:>7} {share(n, total):>9}  {label}" for label, n in shares.items()]
    return "\n".join(lines)
