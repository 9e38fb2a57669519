"""Reads an edXML package, tries the configured end, and runs the simulator of the axis."""

from __future__ import annotations

import sqlite3
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

import msgspec

from hub.catalogue import text
from hub.cli import (
    Stopped,
    command_parser,
    exchange_read,
    path,
    plain_parser,
    settings_in,
    spoken_language,
)
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace

    from hub.cli import Subparsers

PORT, STATE = 8400, Path("axis-data")
FAULTS = ("away", "duplicate", "reorder", "lose_answers")


def add_parser(subparsers: Subparsers) -> None:
    about = text(spoken_language(), "cli.exchange")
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
    switches = plain_parser(acts, "faults", faults, "cli.exchange_faults")
    for name in FAULTS:
        _add(switches, f"--{name.replace('_', '-')}", action="store_true")
    for parser in (server, switches):
        _add(parser, "--state", type=path, default=STATE, metavar="DIR")
    for parser in (reader, server):
        _add(parser, "--json", action="store_true")


def _add(parser: ArgumentParser, name: str, **more: Any) -> None:
    key = f"cli.exchange_option_{name.strip('-').replace('-', '_')}"
    parser.add_argument(
        name, help=text(spoken_language(), key, default=more.get("default")), **more
    )


def check(arguments: Namespace) -> int:
    """Ask the end what waits, and take nothing."""
    from office.exchange.ends.opening import open_end

    settings = settings_in(arguments.data)
    if (end := open_end(settings)) is None:
        if not _holds_data(settings.data_dir):
            raise Stopped("cli.exchange_no_data", data=settings.data_dir)
        raise Stopped("cli.exchange_no_end")
    try:
        waiting, agencies = end.probe(), end.agencies()
    except Refused as refusal:
        raise Stopped(refusal.reason, **refusal.values) from refusal
    organ = settings.exchange_organ_id
    listed = organ in {one.code.strip().upper() for one in agencies}
    key = "cli.exchange_checked" if listed else "cli.exchange_not_listed"
    _tell(arguments, key, waiting=waiting, agencies=len(agencies), organ=organ, listed=listed)
    return 0


def _holds_data(folder: Path) -> bool:
    from db.engine import OFFICE_FILE
    from hub.settings import FILE

    return any((folder / name).exists() for name in (FILE, OFFICE_FILE, "keys"))


def simulate(arguments: Namespace) -> int:
    from office.exchange.simulator.server import Simulator
    from office.exchange.simulator.state import prepare

    try:
        prepare(arguments.state)
    except (OSError, sqlite3.Error) as wrong:
        raise Stopped("cli.exchange_no_folder", folder=arguments.state, reason=wrong) from wrong
    try:
        simulator = Simulator(arguments.state, arguments.port, arguments.token)
    except (OSError, OverflowError) as failure:
        raise Stopped("cli.token_port_taken", port=arguments.port) from failure
    with simulator, suppress(KeyboardInterrupt):
        _tell(arguments, "cli.exchange_ready", url=simulator.url)
        simulator.serve_forever()
    return 0


def faults(arguments: Namespace) -> int:
    from office.exchange.simulator.faults import Faults, set_faults
    from office.exchange.simulator.state import FILE

    if not (arguments.state / FILE).exists():
        raise Stopped("cli.exchange_no_state", folder=arguments.state)
    chosen = [name for name in FAULTS if getattr(arguments, name)]
    set_faults(arguments.state, Faults(**dict.fromkeys(chosen, True)))
    language = spoken_language()
    said = "; ".join(text(language, f"cli.exchange_option_{name}") for name in chosen)
    print(text(language, "cli.exchange_faulty" if chosen else "cli.exchange_sound", faults=said))
    return 0


def _tell(arguments: Namespace, key: str, **values: object) -> None:
    as_json = msgspec.json.encode(values).decode()
    print(as_json if arguments.json else text(spoken_language(), key, **values), flush=True)
