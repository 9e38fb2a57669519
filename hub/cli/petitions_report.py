"""Counts the petitions of one round, or of all."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.cli import Stopped, settings_in, spoken_language
from hub.cli.petitions import act_parser

if TYPE_CHECKING:
    from argparse import Namespace

    from sqlalchemy import Connection

    from hub.cli import Subparsers


def add_parser(acts: Subparsers) -> None:
    about = text(spoken_language(), "cli.petitions_round")
    act_parser(acts, "report", run).add_argument("--round", metavar="NAME", help=about)


def run(arguments: Namespace) -> int:
    """With --json the labels are the official Vietnamese ones, whatever the terminal speaks."""
    from db.engine import OFFICE_FILE
    from office.kit.database.engine import open_office

    settings = settings_in(arguments.data)
    if not settings.database_url and not (settings.data_dir / OFFICE_FILE).exists():
        raise Stopped("cli.no_record", data=settings.data_dir)
    language = "vi" if arguments.json else spoken_language()
    office = open_office(settings.data_dir, settings.database_url)
    try:
        with office.connect() as connection:
            counted = _totals(connection, arguments.round, language)
    finally:
        office.dispose()
    print(json.dumps(counted, ensure_ascii=False) if arguments.json else _told(counted, language))
    return 0


def _totals(connection: Connection, typed: str | None, language: str) -> dict[str, Any]:
    from hub.clock import hall_time, machine_time
    from office.kit.tables.words import plain
    from office.petitions.report.figures import Figures, rounds, totals

    known, round = rounds(connection), typed
    if typed is not None and typed not in known:
        alike = [one for one in known if plain(one) == plain(typed)]
        if len(alike) != 1:
            raise Stopped(
                "cli.petitions_no_round", round=typed, known="; ".join(filter(None, known)) or "–"
            )
        round = alike[0]
    return totals(Figures(connection, round, hall_time(machine_time()).date(), language))


def _told(counted: dict[str, Any], language: str) -> str:
    from office.petitions.report.paper import share

    total = counted["total"]
    lines = [f"{text(language, 'report.count_total')}: {total}"]
    for name, shares in counted.items():
        if name != "total" and shares:
            lines += ["", text(language, f"report.{name}")]
            lines += [f"{n:>7} {share(n, total):>9}  {label}" for label, n in shares.items()]
    return "\n".join(lines)
