"""Serves the sitting to all screens of the hall."""

from __future__ import annotations

import asyncio
import gc
import logging
import signal
import sys
from collections.abc import Callable, Coroutine
from contextlib import suppress
from functools import cache, partial
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from hub import logs
from hub.addresses import is_absent
from hub.app import portal_lease
from hub.app.bulletins import bulletin_of
from hub.app.house import House
from hub.app.portal_feed import tell_portal
from hub.app.portal_note import keep_note, notes_itself
from hub.app.portal_process import keep_portal
from hub.app.serving import server, unheeded
from hub.auth import accounts, links
from hub.auth.keys import FILE, is_lost, is_missing, shut
from hub.catalogue import text
from hub.cli import Stopped, command_parser, filled, settings_in, spoken_language
from hub.cli.clock import tell_clock
from hub.cli.listening import refuse_unusable
from hub.cli.places import obstacle, share_of
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace
    from collections.abc import Iterator, Sequence
    from socket import socket

    from hub.app.serving import Server
    from hub.cli import Subparsers
    from hub.settings import Settings

Told = Callable[[], None]
Work = Callable[[], Coroutine[None, None, None]]
log = logging.getLogger(__name__)


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "serve", run)
    add_address(parser)
    about = text(spoken_language(), "cli.read_only")
    parser.add_argument("--read-only", action="store_true", help=about)


def add_address(parser: ArgumentParser) -> None:
    """Add the options that say where to listen."""
    language = spoken_language()
    parser.add_argument("--host", type=filled, help=text(language, "cli.host"))
    parser.add_argument("--port", type=int, help=text(language, "cli.port"))


def run(arguments: Namespace) -> int:
    """Serve until told to stop; 1 when the record failed while serving."""
    chosen = settings_of(arguments)
    if arguments.read_only:
        from hub.cli.edge import serve_edge  # only an edge must load Redis at its start

        return serve_edge(chosen)
    house = open_house(chosen)
    house.clocks.on_change = tell_clock
    tell = partial(tell_where, house, cache(partial(first_link, house)))
    return serve(house, tell, tell)


def settings_of(arguments: Namespace, **fixed: object) -> Settings:
    """Return the folder's settings, with what was typed and what a command fixes."""
    typed = {"host": arguments.host, "port": arguments.port}
    given = {name: value for name, value in typed.items() if value is not None} | fixed
    return settings_in(arguments.data, **given)


def open_house(chosen: Settings) -> House:
    """Open the record of a data folder and read every session."""
    gc.disable()  # a long journal makes much that stays, and nothing that is to be looked for
    look_at(chosen)
    # A restore brings no `keys` at all: then only the record's accounts show that there was a key.
    untold = is_missing(chosen.keys_dir) and not is_lost(chosen.keys_dir)
    house = House(chosen)
    if untold and accounts.every(house.doors):
        tell_key_lost(chosen)
    house.load()
    gc.freeze()
    gc.enable()
    return house


def look_at(chosen: Settings) -> None:
    """Say what is amiss with a data folder before it is opened; Stopped where nothing would do."""
    language = spoken_language()
    blocked = None if chosen.database_url else obstacle(chosen.data_dir)
    if blocked is not None:
        raise blocked
    if kind := share_of(chosen.data_dir):
        told = text(language, "cli.on_a_share", data=chosen.data_dir, kind=kind)
        print(told, file=sys.stderr)
    if is_lost(chosen.keys_dir):
        tell_key_lost(chosen)
    if opened := shut(chosen.keys_dir):
        files = ", ".join(map(str, opened))
        print(text(language, "cli.keys_were_open", files=files), file=sys.stderr)


def tell_key_lost(chosen: Settings) -> None:
    """Say that a new key takes the place of the installation's own."""
    print(text(spoken_language(), "cli.key_lost", place=chosen.keys_dir / FILE), file=sys.stderr)


def serve(house: House, ready: Told, moved: Told = unheeded, portal: Sequence[socket] = ()) -> int:
    """Serve an open house until told to stop.

    `ready` is called once it answers, `moved` when links lead elsewhere from now on. `portal`
    are the portal's sockets, if they are held already.
    """
    try:
        refuse_unusable(house.settings.host, house.settings.port, may_come=True)
    except Stopped:
        house.close()
        raise
    with logs.kept(house.settings.logs, house.settings.log_level):
        return _serve(house, ready, moved, list(portal))


def _serve(house: House, ready: Told, moved: Told, portal: list[socket]) -> int:
    def answers() -> None:
        log.info("the hub is open", extra=about)
        ready()

    about = {"hub": house.settings.hub, "count": len(house.meetings)}
    try:
        made = server(house, answers, moved)
        made.beside = [*_for_portal(house, made, portal)]
        return until_told(made)
    finally:
        house.close()
        log.info("the hub is closed", extra=about)


def _for_portal(house: House, made: Server, held: list[socket]) -> Iterator[Work]:
    chosen = house.settings
    if chosen.portal == "serve":
        yield partial(keep_portal, chosen, held, lambda: made.should_exit and not made.failed)
    else:
        yield partial(asyncio.to_thread, portal_lease.dismiss, chosen.data_dir)
    if chosen.portal != "off" and not chosen.feeds:
        yield partial(tell_portal, house)
    if chosen.portal != "off" and not notes_itself(chosen):
        yield partial(
            keep_note, chosen.data_dir, lambda: bulletin_of(house) if house.is_ready() else None
        )


def until_told(made: Server, sockets: list[socket] | None = None) -> int:
    """Run a server until it is told to stop; 1 when what it serves has failed."""
    for stop in (signal.SIGTERM, signal.SIGINT):
        # The server stops on these, then raises them again; by then everything is in order.
        signal.signal(stop, lambda *_: None)
    try:
        made.run(sockets or None)
    except SystemExit as taken:  # that is how the server says that it can't listen there
        address = f"{made.config.host}:{made.config.port}"
        raise Stopped("cli.not_listening", address=address) from taken
    return 1 if made.failed else 0


def tell_where(house: House, first: Callable[[], str | None]) -> None:
    """Print where the hub is reached, and the first administrator's link until it is used."""
    language, origin = spoken_language(), house.settings.public_origins[0]
    print(text(language, "cli.serving", url=origin), flush=True)
    if is_absent(house.settings.host):
        print(text(language, "cli.absent", address=house.settings.host), flush=True)
    token = first()
    if token and not is_used(house, token):
        print(text(language, "cli.first_link", url=f"{origin}/set-up/{token}"), flush=True)


def is_used(house: House, token: str) -> bool:
    """Say whether a link is known to be over."""
    with suppress(SQLAlchemyError):
        try:
            links.opened(house.doors, token, house.clock.now())
        except Refused:
            return True
    return False


def first_link(house: House) -> str | None:
    """Return the link by which the first administrator sets a password, while nobody has.

    A record that is too busy for it just now ends no hub: the next one that starts prints it.
    """
    name = text(spoken_language(), "cli.administrator")
    try:
        return links.first_administrator(house.doors, name, house.clock.now())
    except SQLAlchemyError as failure:
        log.warning("no link for the first administrator: %s", type(failure).__name__)
        return None
