"""Serves the public side, at a lower priority than any hub."""

import pickle
import socket
import sys
from argparse import SUPPRESS, Namespace
from functools import partial
from typing import TYPE_CHECKING

from hub import logs
from hub.catalogue import text
from hub.memory import freeze_loaded, share_one_heap
from hub.settings import Settings
from hub.systemd import take_sockets
from nghitruong.app import portal_lease
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    has_record,
    load_settings,
    non_empty,
    terminal_language,
)
from nghitruong.cli.address_check import check_address
from nghitruong.cli.portal_watch import HubWatcher
from office.kit.priority import lower_priority, use_batch_scheduling

if TYPE_CHECKING:
    from portal.kit.portal import Portal


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "portal", run), terminal_language()
    parser.add_argument("--host", type=non_empty, help=text(language, "cli.host"))
    parser.add_argument("--port", type=int, help=text(language, "cli.portal_port"))
    # Started by a hub, with the descriptors of the sockets that it holds and of the lease.
    parser.add_argument("--watched", nargs="+", type=int, help=SUPPRESS)
    parser.add_argument("--lease", type=int, help=SUPPRESS)


def run(arguments: Namespace) -> int:
    """Serve until told to stop."""
    share_one_heap()
    lower_priority()
    use_batch_scheduling()
    held = take_sockets() or [socket.socket(fileno=entry) for entry in arguments.watched or ()]
    settings = pickle.load(sys.stdin.buffer) if arguments.watched else _settings(arguments, held)
    watch = HubWatcher(settings, arguments.lease) if arguments.watched else None
    if watch and not watch.visitor_comes(arguments.watched):
        for sock in held:
            sock.close()
        return 0
    with logs.configure_logging(settings.logs, settings.log_level):
        return _serve(settings, held, watch)


def _settings(arguments: Namespace, held: list[socket.socket]) -> Settings:
    typed = {"host": arguments.host, "portal_port": arguments.port}
    settings = load_settings(arguments.data, **{k: v for k, v in typed.items() if v is not None})
    if not has_record(settings):
        raise CommandError("cli.no_record", data=settings.data_dir)
    portal_lease.dismiss(settings.data_dir)
    if not held:
        check_address(settings.host, settings.portal_port, may_come=True)
    return settings


def _portal(settings: Settings) -> Portal:
    from nghitruong.app.saved_bulletin import read_saved_bulletin
    from office.kit.database.engine import open_office
    from portal.kit.portal import Portal

    portal = Portal(open_office(settings.data_dir, settings.database_url), settings)
    if noted := read_saved_bulletin(settings.data_dir):
        portal.heard.restore(*noted)
    return portal


def _serve(settings: Settings, held: list[socket.socket], watch: HubWatcher | None) -> int:
    from nghitruong.app.saved_bulletin import portal_saves_bulletin, save_bulletins
    from nghitruong.cli.run_server import run_server
    from nghitruong.edge.portal import portal_server
    from office.kit.stored_settings.store import follow_stored, refresh
    from portal.application import application

    def ready() -> None:
        freeze_loaded()
        print(text(terminal_language(), "cli.serving", url=settings.portal_url), flush=True)

    portal = _portal(settings)
    refresh(settings, portal.office)
    app = application(portal)
    server = portal_server(app, settings, portal.heard.take, ready)
    server.background_tasks = [
        *server.background_tasks,
        app.streams.run,
        partial(follow_stored, settings),
    ]
    if portal_saves_bulletin(settings):
        server.background_tasks.append(
            partial(save_bulletins, settings.data_dir, portal.heard.fresh)
        )
    if watch:
        watch.at_the_end(lambda: setattr(server, "should_exit", True))
    if held and (seconds := settings.portal_idle_seconds):
        needed = partial(_is_needed, portal, watch)
        server.background_tasks.append(partial(server.stop_when_idle, seconds, needed))
    try:
        status = run_server(server, held)
        return portal_lease.IDLE_STATUS if watch and server.idle else status
    finally:
        app.close()
        portal.office.dispose()


def _is_needed(portal: Portal, watch: HubWatcher | None) -> bool:
    """Nobody would restart a portal without its hub, and a restart would reset the rate limits."""
    return bool(watch and watch.alone) or not portal.limits.are_clear(portal.now())
