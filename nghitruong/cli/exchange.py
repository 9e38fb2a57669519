"""Reads an edXML package, tries the configured end, and runs the simulator of the axis."""

import sqlite3
from argparse import ArgumentParser, Namespace
from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec

from hub import progress
from hub.catalogue import text
from hub.errors import UserError
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    exchange_read,
    load_office_settings,
    path,
    plain_parser,
    terminal_language,
)

PORT, STATE = 8400, Path("axis-data")
SHOWN_RECIPIENTS = 20
FAULTS = (
    "away",
    "duplicate",
    "reorder",
    "lose_answers",
    "silent",
    "proxy_page",
    "proxy_page_200",
    "empty_answers",
    "cut_answers",
    "refuse",
    "repeat",
    "refuse_repeats",
    "expire_tokens",
    "variants",
)


def add_parser(subparsers: Subparsers) -> None:
    about = text(terminal_language(), "cli.exchange")
    group = subparsers.add_parser("exchange", help=about, description=about)
    acts = group.add_subparsers(dest="act", metavar="ACT", required=True)
    reader = plain_parser(acts, "read", exchange_read.run, "cli.exchange_read")
    _add(reader, "file", type=path, metavar="FILE")
    _add(reader, "--extract", type=path, metavar="DIR")
    _add(reader, "--strict", action="store_true")
    command_parser(acts, "check", check, about="cli.exchange_check")
    server = plain_parser(acts, "simulate", simulate, "cli.exchange_simulate")
    _add(server, "--port", type=int, default=PORT, metavar="N")
    _add(server, "--token", default="", metavar="TEXT")
    _add(server, "--large-directory", action="store_true")
    switches = plain_parser(acts, "faults", faults, "cli.exchange_faults")
    for name in FAULTS:
        _add(switches, f"--{name.replace('_', '-')}", action="store_true")
    _add(switches, "--only", default="", metavar="OPERATION")
    for parser in (server, switches):
        _add(parser, "--state", type=path, default=STATE, metavar="DIR")
    for parser in (reader, server):
        _add(parser, "--json", action="store_true")


def _add(parser: ArgumentParser, name: str, **more: Any) -> None:
    key = f"cli.exchange_option_{name.strip('-').replace('-', '_')}"
    parser.add_argument(
        name, help=text(terminal_language(), key, default=more.get("default")), **more
    )


def check(arguments: Namespace) -> int:
    """Ask the end what waits, and take nothing."""
    from office.papers.exchange.ends.edoc import EdocEnd
    from office.papers.exchange.ends.factory import open_end

    settings = load_office_settings(arguments.data)
    if (end := open_end(settings)) is None:
        if not _holds_data(settings.data_dir):
            raise CommandError("cli.exchange_no_data", data=settings.data_dir)
        raise CommandError("cli.exchange_no_end")
    try:
        with progress.step("progress.connecting"):
            waiting = end.probe()
            agencies = end.agencies()
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    organ = settings.exchange_organ_id
    codes = (code for agency in agencies for code in (agency.code, agency.former_code))
    listed = any(code.strip().upper() == organ for code in codes)
    key = "cli.exchange_checked" if listed else "cli.exchange_not_listed"
    _tell(arguments, key, waiting=waiting, agencies=len(agencies), organ=organ, listed=listed)
    if isinstance(end, EdocEnd) and end.other_recipients and not arguments.json:
        others = ", ".join(sorted(end.other_recipients)[:SHOWN_RECIPIENTS])
        _tell(arguments, "cli.exchange_for_others", organs=others)
    return 0


def _holds_data(folder: Path) -> bool:
    from db.engine import OFFICE_FILE
    from hub.settings import FILE

    return any((folder / name).exists() for name in (FILE, OFFICE_FILE, "keys"))


def simulate(arguments: Namespace) -> int:
    from office.papers.exchange.simulator.directory import NATIONAL
    from office.papers.exchange.simulator.server import Simulator
    from office.papers.exchange.simulator.state import prepare

    try:
        prepare(arguments.state)
    except (OSError, sqlite3.Error) as wrong:
        raise CommandError(
            "cli.exchange_no_folder", folder=arguments.state, reason=wrong
        ) from wrong
    bodies = NATIONAL if arguments.large_directory else 0
    try:
        simulator = Simulator(arguments.state, arguments.port, arguments.token, bodies)
    except (OSError, OverflowError) as failure:
        raise CommandError("cli.token_port_taken", port=arguments.port) from failure
    with simulator, suppress(KeyboardInterrupt):
        _tell(arguments, "cli.exchange_ready", url=simulator.url)
        simulator.serve_forever()
    return 0


def faults(arguments: Namespace) -> int:
    from office.papers.exchange.simulator import gateway, vdxp
    from office.papers.exchange.simulator.faults import Faults, set_faults
    from office.papers.exchange.simulator.state import FILE

    routes = (*vdxp.OPERATIONS, *gateway.ROUTES, gateway.TOKEN_PATH)
    operations = sorted({route.rpartition("/")[2] for route in routes})
    if arguments.only and arguments.only not in operations:
        raise CommandError("cli.exchange_no_operation", operations=", ".join(operations))
    if not (arguments.state / FILE).exists():
        raise CommandError("cli.exchange_no_state", folder=arguments.state)
    settings = [name for name in FAULTS if getattr(arguments, name)]
    chosen = {"only": arguments.only, **dict.fromkeys(settings, True)}
    set_faults(arguments.state, msgspec.convert(chosen, Faults))
    language = terminal_language()
    content = "; ".join(text(language, f"cli.exchange_option_{name}") for name in settings)
    print(
        text(language, "cli.exchange_faulty" if settings else "cli.exchange_sound", faults=content)
    )
    return 0


def _tell(arguments: Namespace, key: str, **values: object) -> None:
    as_json = msgspec.json.encode(values).decode()
    print(as_json if arguments.json else text(terminal_language(), key, **values), flush=True)
