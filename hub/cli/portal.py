"""Serves the public side, at a lower priority than any hub."""

from __future__ import annotations

import gc
import pickle
import socket
import sys
from argparse import SUPPRESS
from functools import partial
from typing import TYPE_CHECKING

from hub import logs
from hub.app import portal_lease
from hub.catalogue import text
from hub.cli import Stopped, command_parser, filled, has_record, settings_in, spoken_language
from hub.cli.listening import refuse_unusable
from hub.cli.portal_watch import Watch
from office.kit.priority import lower_priority, wake_quietly

if TYPE_CHECKING:
    from argparse import Namespace

    from hub.cli import Subparsers
    from hub.settings import Settings
    from portal.kit.portal import Portal


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "portal", run), spoken_language()
    parser.add_argument("--host", type=filled, help=text(language, "cli.host"))
    parser.add_argument("--port", type=int, help=text(language, "cli.portal_port"))
    # Started by a hub, with the descriptors of the sockets that it holds and of the lease.
    parser.add_argument("--watched", nargs="+", type=int, help=SUPPRESS)
    parser.add_argument("--lease", type=int, help=SUPPRESS)


def run(arguments: Namespace) -> int:
    """Serve until told to stop."""
    lower_priority()
    wake_quietly()
    settings = pickle.load(sys.stdin.buffer) if arguments.watched else _settings(arguments)
    watch = Watch(settings, arguments.lease) if arguments.watched else None
    if watch and not watch.visitor_comes(arguments.watched):
        return 0
    with logs.kept(settings.logs, settings.log_level):
        return _serve(settings, [socket.socket(fileno=it) for it in arguments.watched or ()], watch)


def _settings(arguments: Namespace) -> Settings:
    typed = {"host": arguments.host, "portal_port": arguments.port}
    settings = settings_in(arguments.data, **{k: v for k, v in typed.items() if v is not None})
    if not has_record(settings):
        raise Stopped("cli.no_record", data=settings.data_dir)
    portal_lease.dismiss(settings.data_dir)
    refuse_unusable(settings.host, settings.portal_port, may_come=True)
    return settings


def _portal(settings: Settings) -> Portal:
    from hub.app.portal_note import read_note
    from office.kit.database.engine import open_office
    from portal.kit.portal import Portal

    portal = Portal(open_office(settings.data_dir, settings.database_url), settings)
    if noted := read_note(settings.data_dir):
        portal.heard.recall(*noted)
    return portal


def _serve(settings: Settings, held: list[socket.socket], watch: Watch | None) -> int:
    from hub.app.portal_note import keep_note, notes_itself
    from hub.cli.serve import until_told
    from hub.edge.portal import portal_server
    from portal.application import application

    def ready() -> None:
        gc.freeze()
        gc.set_threshold(20_000)  # what a request makes is mostly gone by itself before then
        print(text(spoken_language(), "cli.serving", url=settings.portal_url), flush=True)

    portal = _portal(settings)
    app = application(portal)
    made = portal_server(app, settings, portal.heard.take, ready)
    made.beside = [*made.beside, app.streams.run]
    if notes_itself(settings):
        made.beside.append(partial(keep_note, settings.data_dir, portal.heard.fresh))
    if watch:
        watch.at_the_end(lambda: setattr(made, "should_exit", True))
    try:
        return until_told(made, held)
    finally:
        app.close()
        portal.office.dispose()
