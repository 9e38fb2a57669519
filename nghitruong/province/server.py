"""The province's server process. No request of a council passes through it."""

import asyncio
import os
import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import Any

import uvicorn
from starlette.applications import Starlette

from hub.settings import raise_descriptor_limit
from nghitruong.app.server import OPTIONS
from nghitruong.app.storage import lock
from nghitruong.province.activation import listen
from nghitruong.province.control import control_application
from nghitruong.province.gateway import Gateway
from nghitruong.province.page import TechnicianPage
from nghitruong.province.province import Province
from nghitruong.province.settings import GATEWAY_HOST, PAGE_HOST, ProvinceSettings
from nghitruong.province.sign_in import SignIn
from nghitruong.province.unavailable import unavailable_application
from nghitruong.province.watch import keep_records_saved, mail_failures, save_records
from nghitruong.province.workers import share_workers

OWNER_ONLY = 0o600
WITH_NGINX = 0o660
UNAVAILABLE_SOCKET = "_unavailable"


class PageServer(uvicorn.Server):
    """One of several in the process, so it leaves the signals alone."""

    def __init__(self, application: Starlette) -> None:
        options: dict[str, Any] = OPTIONS | {
            "ws": "none",
            "lifespan": "off",
            "proxy_headers": False,
        }
        super().__init__(uvicorn.Config(application, **options))

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        yield


def serve(settings: ProvinceSettings, ready: Callable[[], None]) -> None:
    """Serve until SIGTERM or SIGINT. Raise AlreadyServed if another server has the folder."""
    raise_descriptor_limit()
    handle = lock(settings.folder)
    try:
        make_sockets_dir(settings)
        settings.exchange_dir.mkdir(exist_ok=True)
        asyncio.run(_serve(settings, ready))
    finally:
        os.close(handle)


def make_sockets_dir(settings: ProvinceSettings) -> None:
    if not settings.sockets_dir.exists():
        settings.sockets_dir.mkdir()
        settings.sockets_dir.chmod(0o750)


async def restore_without_serving(province: Province) -> None:
    """Restore the waiting councils while the service is stopped, and tell visitors so."""
    province.limits.may_serve = False
    page = PageServer(unavailable_application(province))
    with ExitStack() as stack:
        serving = []
        with suppress(OSError):  # the restore matters more than the page
            make_sockets_dir(province.settings)
            path = province.settings.sockets_dir / UNAVAILABLE_SOCKET
            sock = stack.enter_context(listen(path, WITH_NGINX))
            serving.append(asyncio.create_task(page.serve([sock])))
        try:
            province.restore_waiting()
            await province.finish_tasks()
        finally:
            await province.stop()
            page.should_exit = True
            await asyncio.gather(*serving)


async def _serve(settings: ProvinceSettings, ready: Callable[[], None]) -> None:
    stopping = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stopping.set)
    province = Province(settings)
    try:
        province.start()
        await _serve_sockets(province, stopping, ready)
    finally:
        await province.stop()
        await save_records(province)


async def _serve_sockets(
    province: Province, stopping: asyncio.Event, ready: Callable[[], None]
) -> None:
    settings = province.settings
    sign_in = SignIn()
    page = TechnicianPage(province, sign_in)
    applications = [
        (settings.socket(PAGE_HOST), WITH_NGINX, page.application()),
        (settings.socket(GATEWAY_HOST), WITH_NGINX, Gateway(province).application()),
        (settings.sockets_dir / UNAVAILABLE_SOCKET, WITH_NGINX, unavailable_application(province)),
        (
            settings.control_socket,
            OWNER_ONLY,
            control_application(province, sign_in, page.technicians),
        ),
    ]
    with ExitStack() as stack:
        stack.callback(page.technicians.close)
        servers = {
            PageServer(application): stack.enter_context(listen(path, mode))
            for path, mode, application in applications
        }
        workers = stack.enter_context(listen(settings.workers_socket, OWNER_ONLY))
        places = stack.enter_context(listen(settings.places_socket, OWNER_ONLY))
        async with asyncio.TaskGroup() as tasks:
            for server, sock in servers.items():
                tasks.create_task(server.serve([sock]))
            background = [
                tasks.create_task(share_workers(workers, settings.workers)),
                tasks.create_task(share_workers(places, settings.max_awake_workers)),
                tasks.create_task(province.follow_releases()),
                tasks.create_task(keep_records_saved(province)),
                tasks.create_task(mail_failures(province)),
                tasks.create_task(page.audit_log.run(settings)),
            ]
            ready()
            await stopping.wait()
            for server in servers:
                server.should_exit = True
            for task in background:
                task.cancel()
