"""Lets an administrator who has lost their password or phone back in, from the server's shell."""

import json
from argparse import Namespace

from db.engine import live_engine, office_engine, write
from hub.auth import keys, links
from hub.auth.audit import ActingUser, AuditAction, record_audit, shell_user
from hub.auth.service import AuthService
from hub.catalogue import text
from hub.clock import Clock
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    has_record,
    load_settings,
    terminal_language,
)


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "reset-administrator", run, about="cli.reset")
    about = text(terminal_language(), "cli.reset_login")
    parser.add_argument("login", nargs="?", default="", metavar="USERNAME", help=about)
    about = text(terminal_language(), "cli.reset_any_network")
    parser.add_argument("--any-network", action="store_true", help=about)


def run(arguments: Namespace) -> int:
    """Print a set-up link. The old password works until somebody uses it."""
    settings = load_settings(arguments.data)
    key = keys.read_key(settings.keys_dir) if has_record(settings) else None
    if key is None:
        raise CommandError("cli.reset_no_record", data=arguments.data)
    # Not the hub, which ends its own set-up links when it starts.
    issuer = shell_user()
    engine = live_engine(settings.data_dir, settings.database_url)
    try:
        auth = AuthService(engine, key, settings)
        if arguments.any_network:
            allow_any_network(auth, issuer)
            done = text(terminal_language(), "cli.reset_networks_done")
            print(json.dumps({"admin_networks": ""}) if arguments.json else done)
            return 0
        administrators = links.administrators(auth)
        login = choose_login(list(administrators), arguments.login)
        token = links.issue(
            auth, administrators[login], links.Purpose.SET_UP, issuer, Clock().now()
        )
    finally:
        engine.dispose()
    url, hours = f"{settings.public_origins[0]}/set-up/{token}", settings.set_up_link_hours
    if arguments.json:
        print(json.dumps({"login": login, "url": url, "hours": hours}))
    else:
        print(text(terminal_language(), "cli.reset_link", login=login, hours=hours), url, sep="\n")
    return 0


def allow_any_network(auth: AuthService, acting_user: ActingUser) -> None:
    """Delete the stored `admin_networks`. A running hub follows within seconds."""
    from office.kit.stored_settings import store

    settings = store.load_stored(auth.settings)
    if not settings.admin_networks:
        return
    if "admin_networks" not in settings.stored:
        raise CommandError("cli.reset_networks_fixed")
    office = office_engine(settings.data_dir, settings.database_url)
    try:
        with write(office) as connection:
            store.save(connection, settings, {"admin_networks": ""})
    finally:
        office.dispose()
    with write(auth.engine) as connection:
        action, before = AuditAction.SETTINGS_CHANGED, settings.admin_networks
        record_audit(
            connection,
            action,
            acting_user,
            "",
            Clock().now(),
            setting="admin_networks",
            before=before,
            after="",
        )


def choose_login(logins: list[str], typed: str) -> str:
    if not logins:
        raise CommandError("cli.reset_nobody")
    login = typed.strip().casefold() or (logins[0] if len(logins) == 1 else "")
    if login not in logins:
        raise CommandError("backups.reset_whom", logins=", ".join(logins))
    return login
