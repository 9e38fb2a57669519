"""The provincial technician's command. Most of it asks the running server."""

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from functools import partial
from getpass import getpass
from pathlib import Path
from typing import Any

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import BadSettings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    non_empty,
    path,
    plain_parser,
    terminal_language,
)
from nghitruong.province import settings as province_settings

FOLDER = Path("/var/lib/nghitruong-province")
DEMO_FOLDER = Path("province-data")
DEMO_PORT = 8000


def add_parser(subparsers: Subparsers) -> None:
    group = plain_parser(subparsers, "province", status, "province.cli")
    acts = group.add_subparsers(dest="act", metavar="ACT", required=True)
    parser = _parser(acts, "init", init)
    _option(parser, "--name", "name", required=True, type=non_empty)
    _option(parser, "--domain", "domain", required=True, type=non_empty)
    _option(parser, "--organ-id", "organ_id", required=True, type=non_empty)
    _parser(acts, "nginx", nginx)
    _parser(acts, "serve", serve)
    _parser(acts, "sign-in", sign_in)
    parser = _parser(acts, "account", account)
    _option(parser, "login", "technician", metavar="USERNAME")
    _option(parser, "--close", "close_account", action="store_true")
    _parser(acts, "status", status)
    parser = _parser(acts, "add", act)
    _option(parser, "names", "names", nargs="*", metavar="NAME")
    _option(parser, "--file", "file", type=path, metavar="FILE")
    for name in ("link", "backup", "upgrade"):
        parser = _parser(acts, name, act)
        _option(parser, "council", "council_or_all", nargs="?", type=non_empty, metavar="COUNCIL")
        if name == "upgrade":
            _option(parser, "--release", "release")
    for name in ("suspend", "resume", "remove", "quota", "token", "move-out", "move-in"):
        parser = _parser(acts, name, act)
        _option(parser, "council", "council", metavar="COUNCIL")
        if name == "quota":
            _option(parser, "quota_mb", "quota_mb", type=int, metavar="MB")
        if name.startswith("move"):
            _option(parser, "--folder", "folder", type=path, metavar="DIR")
        if name == "move-in":
            _option(parser, "--replace", "replace", action="store_true")
    parser = _parser(acts, "restore", restore)
    _option(parser, "disk", "disk", type=path, metavar="DISK")
    about = text(terminal_language(), "province.arg_restore_replace")
    parser.add_argument("--replace", action="store_true", help=about)
    parser = _parser(acts, "reset", reset)
    _option(parser, "council", "council", metavar="COUNCIL")
    _option(parser, "login", "login", metavar="LOGIN")
    parser = _parser(acts, "demo", demo, DEMO_FOLDER)
    _option(parser, "--port", "port", type=int, default=DEMO_PORT)


def _parser(
    acts: Subparsers, name: str, run: Callable[[Namespace], int], folder: Path = FOLDER
) -> ArgumentParser:
    about = f"province.cli_{name.replace('-', '_')}"
    parser = command_parser(acts, name, partial(_explaining, run), folder, about)
    if run is not init:  # root makes no file then, so every council's need not be looked through
        parser.set_defaults(run=partial(_explaining, run))
    return parser


def _option(parser: ArgumentParser, name: str, key: str, **options: Any) -> None:
    parser.add_argument(name, help=text(terminal_language(), f"province.arg_{key}"), **options)


def _explaining(run: Callable[[Namespace], int], arguments: Namespace) -> int:
    try:
        return run(arguments)
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    except BadSettings as error:
        reason = error.describe(terminal_language())
        raise CommandError("province.bad_settings", cause=reason) from error


def init(arguments: Namespace) -> int:
    from hub.auth import recovery
    from office.administration.profile.rules import parse_name
    from office.kit.council.profile import CouncilLevel

    if parse_name(arguments.name)[0] not in (CouncilLevel.PROVINCE, CouncilLevel.CITY):
        raise UserError("province.not_a_province", name=arguments.name)
    values: dict[str, object] = {
        "name": arguments.name.strip(),
        "domain": arguments.domain.strip().lower().strip("*."),
        "organ_id": arguments.organ_id.strip().upper(),
        "encrypt_backups": True,
    }
    settings = province_settings.create(arguments.data, values)
    code = recovery.create_code(settings.keys_dir)
    print(text(terminal_language(), "province.created", domain=settings.domain, code=code))
    return 0


def nginx(arguments: Namespace) -> int:
    from nghitruong.province.nginx import site_config

    print(site_config(province_settings.load(arguments.data)), end="")
    return 0


def serve(arguments: Namespace) -> int:
    from hub import logs
    from nghitruong.app.storage import AlreadyServed
    from nghitruong.province import server

    settings = province_settings.load(arguments.data)
    url = settings.origin(province_settings.PAGE_HOST)
    ready = partial(print, text(terminal_language(), "cli.serving", url=url), flush=True)
    try:
        with logs.configure_logging("auto", "info"):
            server.serve(settings, ready)
    except AlreadyServed as taken:
        raise CommandError("cli.already_served", data=arguments.data) from taken
    return 0


def account(arguments: Namespace) -> int:
    from nghitruong.province.client import ProvinceClient

    client = ProvinceClient(province_settings.load(arguments.data))
    login = arguments.login.strip().lower()
    if arguments.close:
        client.close_account(login)
        print(text(terminal_language(), "province.account_closed", login=login))
    else:
        print(client.set_up_link(login))
    return 0


def sign_in(arguments: Namespace) -> int:
    from nghitruong.province.client import ProvinceClient

    print(ProvinceClient(province_settings.load(arguments.data)).sign_in_link())
    return 0


def status(arguments: Namespace) -> int:
    """The status is 1 if a council has a problem."""
    from nghitruong.cli.province_output import print_status
    from nghitruong.province.client import ProvinceClient

    client = ProvinceClient(province_settings.load(arguments.data), terminal_language())
    found = client.status()
    print_status(found, as_json=arguments.json)
    return int(found.has_problems)


def act(arguments: Namespace) -> int:
    """Ask the server and wait. The status is 1 if anything was left undone."""
    from nghitruong.cli.province_output import print_outcome
    from nghitruong.province.actions import Action
    from nghitruong.province.client import ProvinceClient

    client = ProvinceClient(province_settings.load(arguments.data), terminal_language())
    given = vars(arguments)
    file, folder = given.get("file"), given.get("folder")
    action = Action(
        action=arguments.act.replace("-", "_"),
        council=given.get("council") or "",
        lines="\n".join(given.get("names", ())),
        file=file.read_bytes() if file else b"",
        file_name=file.name if file else "",
        quota_mb=given.get("quota_mb", 0),
        release=given.get("release") or "",
        folder=str(folder.absolute()) if folder else "",
        code=_read_code() if arguments.act == "move-in" else "",
        replace=given.get("replace", False),
    )
    before = client.status()
    after = client.perform(action)
    print_outcome(action, before, after, as_json=arguments.json)
    return int(bool(after.refusals))


def restore(arguments: Namespace) -> int:
    from nghitruong.cli.province_restore import run

    return run(arguments, _read_code())


def doctor(arguments: Namespace) -> int:
    from nghitruong.cli.province_doctor import run

    return _explaining(run, arguments)


def _read_code() -> str:
    """The code is no argument, which would stay in the shell's history."""
    prompt = text(terminal_language(), "backups.code") + ": "
    return getpass(prompt) if sys.stdin.isatty() else sys.stdin.readline()


def reset(arguments: Namespace) -> int:
    """This opens a council to whoever has the link, so the page does not offer it."""
    from nghitruong.province.council_tasks import reset_link
    from nghitruong.province.province import Province
    from nghitruong.province.records import State

    council = Province(province_settings.load(arguments.data)).find(arguments.council)
    if council.record.state is not State.ACTIVE or council.record.must_restore:
        raise UserError("province.not_served", council=council.record.territory)
    print(reset_link(council.load_settings(), arguments.login))
    return 0


def demo(arguments: Namespace) -> int:
    from nghitruong.cli.province_demo import run

    return run(arguments)
