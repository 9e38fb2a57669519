"""Serves the sitting to all screens of the hall."""

import asyncio
import gc
import logging
import os
import sys
from argparse import Namespace
from collections.abc import Callable, Coroutine, Iterator, Sequence
from contextlib import suppress
from functools import cache, partial
from socket import socket

from sqlalchemy.exc import SQLAlchemyError

from db.shares import network_share_type
from hub import logs
from hub.addresses import is_missing_address
from hub.auth import accounts, links, recovery
from hub.auth.key_history import register_key
from hub.auth.keys import FILE, is_lost, is_missing, read_spares, restrict_permissions
from hub.auth.shared_recovery import share_at_start
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.systemd import runtime_directory
from nghitruong.app import portal_lease
from nghitruong.app.application import Application
from nghitruong.app.bulletins import build_bulletin
from nghitruong.app.launcher import publish_address
from nghitruong.app.portal_feed import send_bulletins
from nghitruong.app.portal_process import supervise_portal
from nghitruong.app.saved_bulletin import portal_saves_bulletin, save_bulletins
from nghitruong.app.server import Server, create_server, do_nothing
from nghitruong.app.sleep import mark_sittings
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.address_check import check_address
from nghitruong.cli.clock import print_clock_problem
from nghitruong.cli.folder_check import folder_problem
from nghitruong.cli.run_server import run_server
from nghitruong.cli.serve_command import settings_of
from nghitruong.demo.office import install_demo_hooks
from office.administration.admin.audit.settings_file import log_hub_settings

Callback = Callable[[], None]
Work = Callable[[], Coroutine[None, None, None]]
log = logging.getLogger(__name__)


def run(
    arguments: Namespace, settings: Settings, sockets: list[socket], *, activated: bool = False
) -> int:
    """Serve until told to stop; 1 when the record failed while serving.

    If it was `activated`, whoever passed the sockets starts it again at the next connection.
    """
    if arguments.read_only:
        from nghitruong.cli.edge import serve_edge  # only an edge must load Redis at its start

        return serve_edge(settings)
    confirmed = settings.data_dir / recovery.CONFIRMED
    if os.access(confirmed, os.F_OK):
        from nghitruong.cli.recovery import install_confirmed  # slow to load

        while sockets and not activated:  # the restored settings may name another address
            sockets.pop().close()
        install_confirmed(settings)
        settings = settings_of(arguments)
    app = open_application(settings)
    app.clocks.on_change = print_clock_problem
    # A new link would end the one that the province's technician has handed out.
    first = cache(lambda: None if settings.on_province_server else first_link(app))
    tell = partial(print_addresses, app, first)
    folder = runtime_directory()
    tasks = [partial(publish_address, app, folder, first)] if folder else []
    status = serve(app, tell, tell, tasks=tasks, sockets=sockets, may_sleep=activated)
    if confirmed.exists() and not activated:
        start_again(arguments)
    return status


def start_again(arguments: Namespace) -> None:
    """Replace this process, so that nothing of the earlier record or keys stays in memory."""
    given = {"data": arguments.data, "host": arguments.host, "port": arguments.port}
    options = [f"--{name}={value}" for name, value in given.items() if value is not None]
    os.execv(sys.executable, [sys.executable, "-m", "nghitruong", "serve", *options])


def open_application(settings: Settings) -> Application:
    """Open the record of a data folder and read every session."""
    gc.disable()  # a long journal makes much that stays, and nothing that is to be looked for
    check_data_folder(settings)
    # A restore brings no `keys` at all: then only the record's accounts show that there was a key.
    keys = settings.keys_dir
    untold = is_missing(keys) and not (is_lost(keys) or read_spares(keys))
    app = Application(settings)
    if untold and accounts.list_accounts(app.doors):
        warn_key_lost(settings)
    for fingerprint in register_key(app.doors, app.clock.now()):
        facts = {"fingerprint": fingerprint, "keys": keys, "data": settings.data_dir}
        print(text(terminal_language(), "cli.key_absent", **facts), file=sys.stderr)
    share_at_start(app.doors, app.clock.now())
    log_hub_settings(app.doors, app.clock.now())
    app.load()
    gc.freeze()
    gc.enable()
    return app


def check_data_folder(settings: Settings) -> None:
    """Say what is amiss with a data folder before it is opened; Stopped where nothing would do."""
    language = terminal_language()
    blocked = None if settings.database_url else folder_problem(settings.data_dir)
    if blocked is not None:
        raise blocked
    if kind := network_share_type(settings.data_dir):
        message = text(language, "cli.on_a_share", data=settings.data_dir, kind=kind)
        print(message, file=sys.stderr)
    if is_missing(settings.keys_dir) and read_spares(settings.keys_dir):
        print(text(language, "cli.key_from_spare", place=settings.keys_dir / FILE), file=sys.stderr)
    elif is_lost(settings.keys_dir):
        warn_key_lost(settings)
    if opened := restrict_permissions(settings.keys_dir):
        files = ", ".join(map(str, opened))
        print(text(language, "cli.keys_were_open", files=files), file=sys.stderr)


def warn_key_lost(settings: Settings) -> None:
    """Say that a new key takes the place of the installation's own."""
    facts = {"place": settings.keys_dir / FILE, "data": settings.data_dir}
    print(text(terminal_language(), "cli.key_lost", **facts), file=sys.stderr)


def serve(
    app: Application,
    ready: Callback,
    moved: Callback = do_nothing,
    portal: Sequence[socket] = (),
    tasks: Sequence[Work] = (),
    sockets: Sequence[socket] = (),
    *,
    may_sleep: bool = False,
) -> int:
    """Serve an open application until told to stop.

    `ready` is called once it answers, `moved` when links lead elsewhere from now on. `sockets`
    and `portal` are its own and the portal's, if held already. `tasks` run while it serves.
    """
    try:
        if not sockets:
            check_address(app.settings.host, app.settings.port, may_come=True)
    except CommandError:
        app.close()
        raise
    install_demo_hooks()
    with logs.configure_logging(app.settings.logs, app.settings.log_level):
        return _serve(app, ready, moved, list(portal), tasks, list(sockets), may_sleep)


def _serve(
    app: Application,
    ready: Callback,
    moved: Callback,
    portal: list[socket],
    tasks: Sequence[Work],
    sockets: list[socket],
    may_sleep: bool,
) -> int:
    def answers() -> None:
        log.info("the hub is open", extra=about)
        ready()

    about = {"hub": app.settings.hub, "count": len(app.meetings)}
    try:
        result = create_server(app, answers, moved)
        result.background_tasks = [*tasks, *_for_portal(app, result, portal)]
        if may_sleep and (seconds := app.settings.sleep_seconds):
            result.background_tasks += [
                partial(result.stop_when_idle, seconds, app.must_stay_awake),
                partial(mark_sittings, app.settings.data_dir, app.in_sitting),
            ]
        return run_server(result, sockets)
    finally:
        app.close()
        log.info("the hub is closed", extra=about)


def _for_portal(app: Application, result: Server, held: list[socket]) -> Iterator[Work]:
    settings = app.settings
    if settings.portal == "serve":
        yield partial(
            supervise_portal,
            settings,
            held,
            lambda: result.should_exit and not result.failed,
            app.portal_blocked,
        )
    else:
        yield partial(asyncio.to_thread, portal_lease.dismiss, settings.data_dir)
    if settings.portal != "off" and not settings.feeds:
        yield partial(send_bulletins, app)
    if settings.portal != "off" and not portal_saves_bulletin(settings):
        yield partial(
            save_bulletins,
            settings.data_dir,
            lambda: build_bulletin(app) if app.is_ready() else None,
        )


def print_addresses(app: Application, first: Callable[[], str | None]) -> None:
    """Print where the hub is reached, and the first administrator's link until it is used."""
    language, origin = terminal_language(), app.settings.public_origins[0]
    print(text(language, "cli.serving", url=origin), flush=True)
    if is_missing_address(app.settings.host):
        print(text(language, "cli.absent", address=app.settings.host), flush=True)
    token = first()
    if token and not is_used(app, token):
        print(text(language, "cli.first_link", url=f"{origin}/set-up/{token}"), flush=True)


def is_used(app: Application, token: str) -> bool:
    """Say whether a link is known to be over."""
    with suppress(SQLAlchemyError):
        try:
            links.look_up(app.doors, token, app.clock.now())
        except UserError:
            return True
    return False


def first_link(app: Application) -> str | None:
    """Return the link by which the first administrator sets a password, while nobody has.

    A record that is too busy for it just now ends no hub: the next one that starts prints it.
    """
    name = text(terminal_language(), "cli.administrator")
    try:
        return links.first_administrator(app.doors, name, app.clock.now())
    except SQLAlchemyError as failure:
        log.warning("no link for the first administrator: %s", type(failure).__name__)
        return None
