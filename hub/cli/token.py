"""Runs the agent for a USB token on the signer's own PC."""

from __future__ import annotations

import re
from contextlib import suppress
from getpass import getpass
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.cli import Stopped, filled, plain_parser, spoken_language
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from argparse import Namespace

    from hub.cli import Subparsers

PORT = 8750
ORIGIN = re.compile(r"(https?://[^/\s]+)(/\S*)?")
USUAL_PORT = re.compile(r"^(https://.*):443$|^(http://.*):80$")


def add_parser(subparsers: Subparsers) -> None:
    parser = plain_parser(subparsers, "token", run)

    def add(name: str, **more: Any) -> None:
        about = text(spoken_language(), f"cli.token_{name.strip('-')}", default=PORT)
        parser.add_argument(name, help=about, **more)

    add("--hub", type=filled, required=True, metavar="URL")
    add("--library", type=filled, required=True, metavar="FILE")
    add("--label", default="", metavar="NAME")
    add("--port", type=int, default=PORT, metavar="N")


def run(arguments: Namespace) -> int:
    origin = _origin(arguments.hub)
    try:
        from office.signing.token.agent import Agent
        from office.signing.token.device import Device
    except ModuleNotFoundError as missing:
        raise Stopped("cli.token_extra") from missing
    try:
        agent = Agent(arguments.port, origin, Device(arguments.library, arguments.label), _ask_pin)
    except Refused as refusal:
        raise Stopped(refusal.reason, **refusal.values) from refusal
    except (OSError, OverflowError) as taken:
        raise Stopped("cli.token_port_taken", port=arguments.port) from taken
    with agent, suppress(KeyboardInterrupt):
        ready = text(spoken_language(), "cli.token_ready", hub=origin, port=agent.server_port)
        print(ready, flush=True)
        agent.serve_forever()
    return 0


def _origin(typed: str) -> str:
    """Return an address that was copied from the browser as the browser names its origin."""
    found = ORIGIN.fullmatch(typed.strip().lower())
    if found is None:
        raise Stopped("cli.token_bad_hub")
    return USUAL_PORT.sub(r"\1\2", found[1])


def _ask_pin(titles: list[str], count: int) -> str:
    language = spoken_language()
    print(f"\a\n{text(language, 'cli.token_asked', count=count)}", *titles, sep="\n  ", flush=True)
    try:
        return getpass(text(language, "cli.token_pin"))
    except EOFError:
        return ""
