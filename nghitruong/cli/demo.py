"""Starts a demonstration council on this machine, with a session half-way through."""

import os
import subprocess
import sys
from argparse import Namespace
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path
from socket import socket

import msgspec
import segno

from hub.addresses import lan_addresses
from hub.app.operations import create_session, enrol
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.settings import Settings
from nghitruong.app.application import Application
from nghitruong.app.portal_process import reserve_any_port
from nghitruong.cli import CommandError, Subparsers, command_parser, terminal_language
from nghitruong.cli.clock import print_clock_problem
from nghitruong.cli.progress import show_progress
from nghitruong.cli.serve import check_data_folder, serve
from nghitruong.cli.serve_command import add_address, settings_of
from nghitruong.demo.axis import FOLDER as AXIS
from nghitruong.demo.axis import with_axis
from nghitruong.demo.links import DemoLinks, current_links, issue_links, simulation_orders
from nghitruong.demo.office import install_demo_hooks
from nghitruong.demo.orders import Orders
from nghitruong.demo.phone import with_phone
from nghitruong.demo.signing_plugin import with_signing_plugin
from nghitruong.demo.sso import link_clerk, with_provider
from nghitruong.demo.story import Story, demonstration_plan, shift_dates
from nghitruong.demo.web.arrival import Arrival
from nghitruong.demo.web.pages import DemoPages, start_address
from nghitruong.demo.zalo import with_zalo
from nghitruong.demo.zalo_account import connect_simulated_zalo
from office.papers.exchange.simulator.state import prepare

END_SECONDS = 5.0
LOG, STDERR = "demo.log", 2


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "demo", run, Path("demo-data"))
    add_address(parser)
    about = text(terminal_language(), "demo.links_help")
    parser.add_argument("--links", action="store_true", help=about)


def run(arguments: Namespace) -> int:
    """Make the council at the first start, go on with it at the next, and serve it."""
    settings = demo_settings(arguments)
    held = reserve_any_port(settings)
    port = held[0].getsockname()[1] if held else settings.portal_port
    try:
        with (
            with_axis(
                msgspec.structs.replace(settings, portal="serve", portal_port=port)
            ) as joined,
            with_signing_plugin(joined) as plugged_in,
            with_zalo(plugged_in) as with_messages,
            with_provider(with_messages) as with_sso,
            with_phone(with_sso) as connected,
        ):
            return _run(connected, held, arguments)
    finally:
        for entry in held:
            entry.close()


def _run(settings: Settings, portal: list[socket], arguments: Namespace) -> int:
    brief = not (arguments.json or arguments.links)
    if brief and sys.stdout.isatty():
        print(text(terminal_language(), "demo.starting"), flush=True)
    with show_progress(terminal_only=True):
        app = open_demonstration(settings)
    current = app.current()
    if current is None or not current.processor.meeting.demonstration:
        raise CommandError("cli.no_demonstration", data=arguments.data)
    prepare(settings.data_dir / AXIS)  # only now: the folder might have been a real council's
    meeting = current.processor.meeting
    link_clerk(app.site, meeting)
    connect_simulated_zalo(app.site)
    ways, ordered = issue_links(app, meeting), simulation_orders(app, meeting)
    app.clocks.on_change = partial(print_clock_problem, file=sys.stderr if arguments.json else None)
    app.demo_routes = DemoPages(ways, Arrival(app, ways)).routes()
    log = arguments.data / LOG

    def announce() -> None:
        if brief:
            print_start_page(start_address(app.doors), log)
        else:
            print_links(current_links(app.settings, ways), as_json=arguments.json)

    with stderr_to(log) if brief else nullcontext(), simulation() as child:

        def ready() -> None:
            announce()
            app.clocks.report_again()  # last, where it is seen
            send(child, ordered)

        status = serve(app, ready, announce, portal)
    if status and brief:
        print(text(terminal_language(), "demo.failed", log=log), file=sys.stderr)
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


def demo_settings(arguments: Namespace) -> Settings:
    """Return the settings; without `--host` the pages are for this machine alone.

    Sound and picture are at its network's addresses then: not every browser calls the loopback.
    """
    settings = settings_of(
        arguments,
        host=arguments.host or "localhost",
        tls=False,
        totp_required=False,
        broadcast=True,
    )
    if arguments.host or settings.media_hosts:
        return settings
    return msgspec.structs.replace(settings, media_hosts=lan_addresses())


def open_demonstration(settings: Settings) -> Application:
    """Open the folder; an empty one gets the made-up council and its story so far."""
    check_data_folder(settings)
    install_demo_hooks()
    app = Application(settings)
    app.load()
    if not app.meetings:
        from nghitruong.demo.office.registry import add_demo_data  # slow to load

        now = app.clock.now()
        story = Story(shift_dates(demonstration_plan(), localtime(now)), now)
        stored_session = create_session(app.engine, story.tell)
        enrol(app.doors, stored_session.meeting, now)
        app.load()
        add_demo_data(app.site)
    return app


@contextmanager
def simulation() -> Iterator[subprocess.Popen[str]]:
    """Start the simulated delegates' process; it ends with its standard input, so with us."""
    command = [sys.executable, "-m", "nghitruong.demo.simulation"]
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


def print_start_page(address: str, log: Path) -> None:
    """Print the start page's address, with what to do in both languages."""
    for language in LANGUAGES:
        print_line(text(language, "demo.open"))
    print_line(f"\n    {address}\n")
    print_line(text(terminal_language(), "demo.stop", log=log))
    sys.stdout.flush()


def print_links(ways: DemoLinks, *, as_json: bool) -> None:
    """Print the links: one line for a script, with QR codes for people."""
    if as_json:
        print(msgspec.json.encode(ways).decode(), flush=True)
        return
    language = terminal_language()
    for way in ways.people:
        print_line(
            text(language, "cli.way", name=way.name, role=text(language, f"demo.{way.role}"))
        )
        print_link(way.sign_in)
    for wall in ways.displays:
        print_line(text(language, "cli.wall", name=wall.name))
        print_link(wall.url)
    print_line(text(language, "cli.portal_way"))
    print_link(ways.portal)
    if ways.reporter:
        print_line(text(language, "cli.reporter_way"))
        print_link(ways.reporter)
    print_line(text(language, "demo.browsers"))
    print_line(text(language, "cli.serving", url=ways.url))
    sys.stdout.flush()


def print_line(line: str) -> None:
    """Print one line."""
    sys.stdout.write(f"{line}\n")


def print_link(link: str) -> None:
    """Print a link and, for a phone's camera, its QR code."""
    print_line(link)
    segno.make(link, error="l").terminal(compact=True, border=1)
