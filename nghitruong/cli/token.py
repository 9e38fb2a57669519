"""Runs the agent for a USB token on the signer's own PC."""

import re
from argparse import Namespace
from contextlib import suppress
from getpass import getpass
from typing import Any

from hub.catalogue import text
from hub.errors import UserError
from nghitruong.cli import CommandError, Subparsers, non_empty, plain_parser, terminal_language

PORT = 8750
ORIGIN = re.compile(r"(https?://[^/\s]+)(/\S*)?")
USUAL_PORT = re.compile(r"^(https://.*):443$|^(http://.*):80$")


def add_parser(subparsers: Subparsers) -> None:
    parser = plain_parser(subparsers, "token", run)

    def add(name: str, **more: Any) -> None:
        about = text(terminal_language(), f"cli.token_{name.strip('-')}", default=PORT)
        parser.add_argument(name, help=about, **more)

    add("--hub", type=non_empty, required=True, metavar="URL")
    add("--library", type=non_empty, required=True, metavar="FILE")
    add("--label", default="", metavar="NAME")
    add("--port", type=int, default=PORT, metavar="N")


def run(arguments: Namespace) -> int:
    origin = _origin(arguments.hub)
    try:
        from office.papers.signing.token.agent import Agent
        from office.papers.signing.token.device import Device
    except ModuleNotFoundError as missing:
        raise CommandError("cli.token_extra") from missing
    try:
        agent = Agent(arguments.port, origin, Device(arguments.library, arguments.label), _ask_pin)
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    except (OSError, OverflowError) as taken:
        raise CommandError("cli.token_port_taken", port=arguments.port) from taken
    with agent, suppress(KeyboardInterrupt):
        ready = text(terminal_language(), "cli.token_ready", hub=origin, port=agent.server_port)
        print(ready, flush=True)
        agent.serve_forever()
    return 0


def _origin(raw_value: str) -> str:
    """Return an address that was copied from the browser as the browser names its origin."""
    match = ORIGIN.fullmatch(raw_value.strip().lower())
    if match is None:
        raise CommandError("cli.token_bad_hub")
    return USUAL_PORT.sub(r"\1\2", match[1])


def _ask_pin(titles: list[str], count: int) -> str:
    language = terminal_language()
    print(f"\a\n{text(language, 'cli.token_asked', count=count)}", *titles, sep="\n  ", flush=True)
    try:
        return getpass(text(language, "cli.token_pin"))
    except EOFError:
        return ""
