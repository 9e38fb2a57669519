"""Serves a made-up province with three communes on this machine, behind an nginx of its own."""

import os
from argparse import Namespace
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread

from hub import logs, progress
from hub.auth import recovery
from hub.catalogue import text
from hub.errors import UserError
from nghitruong.app.sockets import try_listening
from nghitruong.app.storage import is_locked
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.demo import LOG, open_demonstration, stderr_to
from nghitruong.province import demo, server
from nghitruong.province import settings as province_settings
from nghitruong.province.client import ProvinceClient
from nghitruong.province.council import Council
from nghitruong.province.nginx import find_nginx, running_nginx
from nghitruong.province.province import Province
from nghitruong.province.records import State
from nghitruong.province.settings import ProvinceSettings
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL

DOMAIN = "localhost"  # browsers take every name under it for this machine


def run(arguments: Namespace) -> int:
    """Make the councils at the first start, and go on with them at the next."""
    find_nginx()
    if is_locked(arguments.data):
        raise CommandError("cli.already_served", data=arguments.data)
    if not (sockets := try_listening("127.0.0.1", arguments.port)):
        raise UserError("province.port_taken", port=arguments.port)
    sockets[0].close()
    os.environ["NGHITRUONG_TOTP_REQUIRED"] = "false"
    with TemporaryDirectory(prefix="nghitruong-", dir="/tmp") as sockets_at:  # a short path
        settings = _write_settings(arguments.data, arguments.port, sockets_at)
        links = _prepare(Province(settings))
        announce = Thread(target=_print_links, args=(settings, links), daemon=True)
        with (
            stderr_to(settings.folder / LOG),
            logs.configure_logging("text", "info"),
            running_nginx(settings),
        ):
            server.serve(settings, announce.start)
    return 0


def _write_settings(folder: Path, port: int, sockets_at: str) -> ProvinceSettings:
    file = folder / province_settings.FILE
    if any(folder.glob("*")):
        if not file.exists() or province_settings.load(folder).domain != DOMAIN:
            raise UserError("province.not_a_demo", folder=str(folder))
        file.unlink()
    values = {"name": DEMO_COUNCIL.name, "domain": DOMAIN, "organ_id": DEMO_COUNCIL.id}
    settings = province_settings.create(
        folder, {**values, "scheme": "http", "port": port, "sockets_at": sockets_at}
    )
    if not recovery.read_code(settings.keys_dir):
        recovery.create_code(settings.keys_dir)
    return settings


def _prepare(province: Province) -> dict[str, str]:
    """Return the links to open, by their labels."""
    province.register_own()
    for level, place, _ in demo.COMMUNES[len(province.councils) - 1 :]:
        province.register(level, place)
    province.write_directory()
    councils = list(province.councils.values())[: 1 + len(demo.COMMUNES)]
    with progress.step("province.demo_preparing", len(councils)) as step:
        for council in councils:
            if council.record.state is State.NEW:
                _fill(council)
            step.advance()
    language = terminal_language()
    links = {
        text(language, "province.demo_clerk", council=one.record.territory): demo.clerk_link(one)
        for one in councils
    }
    portal = province.settings.origin(province.own.record.name)
    return links | {text(language, "province.demo_portal"): portal}


def _fill(council: Council) -> None:
    if number := council.record.number:
        *_, shares = demo.COMMUNES[number - 1]
        demo.prepare_commune(council, share=shares)
    else:
        open_demonstration(council.load_settings()).close()
    demo.activate(council)


def _print_links(settings: ProvinceSettings, links: dict[str, str]) -> None:
    language = terminal_language()
    technician = text(language, "province.demo_technician")
    for label, link in ({technician: ProvinceClient(settings).sign_in_link()} | links).items():
        print(f"{label}\n    {link}")
    print(text(language, "province.demo_stop"), flush=True)
