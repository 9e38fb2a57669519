"""Starts a demonstration council on this machine, with a session half-way through."""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec
import segno

from hub.addresses import lan_addresses
from hub.app.house import House
from hub.app.making import enrol, new_session
from hub.app.portal_process import hold_any
from hub.catalogue import LANGUAGES, text
from hub.cli import Stopped, command_parser, spoken_language
from hub.cli.clock import tell_clock
from hub.cli.serve import add_address, look_at, serve, settings_of
from hub.clock import hall_time
from hub.demo.axis import FOLDER as AXIS
from hub.demo.axis import with_axis
from hub.demo.story import Story, demonstration_plan, moved
from hub.demo.ways import current_ways, orders, ways_in
from hub.demo.web.pages import DemoPages, start_address
from office.exchange.simulator.state import prepare
from office.kit.registry import slices

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator
    from socket import socket

    from hub.cli import Subparsers
    from hub.demo.orders import Orders
    from hub.demo.ways import Ways
    from hub.settings import Settings

END_SECONDS = 5.0
LOG, STDERR = "demo.log", 2


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "demo", run, Path("demo-data"))
    add_address(parser)
    about = text(spoken_language(), "demo.links_help")
    parser.add_argument("--links", action="store_true", help=about)


def run(arguments: Namespace) -> int:
    """Make the council at the first start, go on with it at the next, and serve it."""
    chosen = chosen_by(arguments)
    held = hold_any(chosen)
    port = held[0].getsockname()[1] if held else chosen.portal_port
    try:
        with with_axis(msgspec.structs.replace(chosen, portal="serve", portal_port=port)) as joined:
            return _run(joined, held, arguments)
    finally:
        for one in held:
            one.close()


def _run(chosen: Settings, portal: list[socket], arguments: Namespace) -> int:
    brief = not (arguments.json or arguments.links)
    if brief and sys.stdout.isatty():
        print(text(spoken_language(), "demo.starting"), flush=True)
    house = open_demonstration(chosen)
    current = house.current()
    if current is None or not current.keeper.meeting.demonstration:
        raise Stopped("cli.no_demonstration", data=arguments.data)
    prepare(chosen.data_dir / AXIS)  # only now: the folder might have been a real council's
    meeting = current.keeper.meeting
    ways, ordered = ways_in(house, meeting), orders(house, meeting)
    house.clocks.on_change = partial(tell_clock, file=sys.stderr if arguments.json else None)
    house.demo_routes = DemoPages(ways).routes()
    log = arguments.data / LOG

    def announce() -> None:
        if brief:
            tell_start(start_address(house.doors), log)
        else:
            tell(current_ways(house.settings, ways), as_json=arguments.json)

    with stderr_to(log) if brief else nullcontext(), simulation() as child:

        def ready() -> None:
            announce()
            house.clocks.tell_anew()  # last, where it is seen
            send(child, ordered)

        status = serve(house, ready, announce, portal)
    if status and brief:
        print(text(spoken_language(), "demo.failed", log=log), file=sys.stderr)
    return status


@contextmanager
def stderr_to(log: Path) -> Iterator[None]:
    """Append the log of this process, and of those it starts meanwhile, to a file."""
    terminal = os.dup(STDERR)
    try:
        with log.open("ab") as file:
            os.dup2(file.fileno(), STDERR)
        yield
    finally:
        sys.stderr.flush()
        os.dup2(terminal, STDERR)
        os.close(terminal)


def chosen_by(arguments: Namespace) -> Settings:
    """Return the settings; without `--host` the pages are for this machine alone.

    Sound and picture are at its network's addresses then: not every browser calls the loopback.
    """
    chosen = settings_of(
        arguments,
        host=arguments.host or "localhost",
        tls=False,
        totp_required=False,
        broadcast=True,
    )
    if arguments.host or chosen.media_hosts:
        return chosen
    return msgspec.structs.replace(chosen, media_hosts=lan_addresses())


def open_demonstration(chosen: Settings) -> House:
    """Open the folder; an empty one gets the made-up council and its story so far."""
    look_at(chosen)
    house = House(chosen)
    house.load()
    if not house.meetings:
        now = house.clock.now()
        story = Story(moved(demonstration_plan(), hall_time(now)), now)
        made = new_session(house.engine, story.tell)
        enrol(house.doors, made.meeting, now)
        house.load()
        for one in slices():
            if one.demo:
                one.demo(house.site)
    return house


@contextmanager
def simulation() -> Iterator[subprocess.Popen[str]]:
    """Start the simulated delegates' process; it ends with its standard input, so with us."""
    command = [sys.executable, "-m", "hub.demo.simulation"]
    # Apart from the terminal: Ctrl-C is for the hub, and the child ends with its input.
    child = subprocess.Popen(command, stdin=subprocess.PIPE, text=True, start_new_session=True)
    try:
        yield child
    finally:
        if child.stdin:
            child.stdin.close()
        try:
            child.wait(END_SECONDS)
        except subprocess.TimeoutExpired:
            child.kill()


def send(child: subprocess.Popen[str], ordered: Orders) -> None:
    """Let the simulated delegates begin."""
    if child.stdin:
        child.stdin.write(msgspec.json.encode(ordered).decode() + "\n")
        child.stdin.flush()


def tell_start(address: str, log: Path) -> None:
    """Print the start page's address, with what to do in both languages."""
    for language in LANGUAGES:
        show(text(language, "demo.open"))
    show(f"\n    {address}\n")
    show(text(spoken_language(), "demo.stop", log=log))
    sys.stdout.flush()


def tell(ways: Ways, *, as_json: bool) -> None:
    """Print the links: one line for a script, with QR codes for people."""
    if as_json:
        print(msgspec.json.encode(ways).decode(), flush=True)
        return
    language = spoken_language()
    for way in ways.people:
        show(text(language, "cli.way", name=way.name, role=text(language, f"demo.{way.role}")))
        show_link(way.sign_in)
    for wall in ways.displays:
        show(text(language, "cli.wall", name=wall.name))
        show_link(wall.url)
    show(text(language, "cli.portal_way"))
    show_link(ways.portal)
    if ways.reporter:
        show(text(language, "cli.reporter_way"))
        show_link(ways.reporter)
    show(text(language, "demo.browsers"))
    show(text(language, "cli.serving", url=ways.url))
    sys.stdout.flush()


def show(line: str) -> None:
    """Print one line."""
    sys.stdout.write(f"{line}\n")


def show_link(link: str) -> None:
    """Print a link and, for a phone's camera, its QR code."""
    show(link)
    segno.make(link, error="l").terminal(compact=True, border=1)
