"""A real province for tests and benchmarks: its server, its nginx and its councils' processes."""

import os
import select
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx

from db.engine import LIVE_FILE, OFFICE_FILE
from hub.auth import recovery
from hub.clock import machine_time
from nghitruong.province import settings as province_settings
from nghitruong.province.actions import Action
from nghitruong.province.client import ProvinceClient
from nghitruong.province.council import Council
from nghitruong.province.council_tasks import prepare_council
from nghitruong.province.nginx import running_nginx
from nghitruong.province.province import Province
from nghitruong.province.records import State
from nghitruong.province.status import CouncilStatus
from office.kit.council.profile import CouncilLevel
from tests.hub.served import Hub, PatientScreen
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import children, wait_until


class ServedProvince:
    def __init__(self, folder: Path, stack: ExitStack, **values: object) -> None:
        self.port = free_port()
        sockets_at = stack.enter_context(TemporaryDirectory(dir="/tmp"))
        usual = {"name": "tỉnh Hương Giang", "domain": "localhost", "organ_id": "H99.01"}
        usual |= {"scheme": "http", "port": self.port, "sockets_at": sockets_at, "media_port": 0}
        self.settings = province_settings.create(folder, usual | values)
        self.code = recovery.create_code(self.settings.keys_dir)
        self.client = ProvinceClient(self.settings, "en")
        self.environment = {"NGHITRUONG_LANGUAGE": "en", "NGHITRUONG_TOTP_REQUIRED": "false"}
        self.process: subprocess.Popen[bytes] | None = None
        self._stack = stack
        self.nginx = stack.enter_context(running_nginx(self.settings))
        stack.callback(self.stop)

    def prepare(self, places: Iterable[str]) -> list[Council]:
        """Make the province's council and these communes. Copying empty tables saves minutes."""
        province = Province(self.settings)
        province.register_own()
        for place in places:
            province.register(CouncilLevel.COMMUNE, place)
        province.write_directory()
        own, *communes = councils = list(province.councils.values())
        prepare_council(own.load_settings())
        for council in communes:
            council.data.mkdir()
            for name in (LIVE_FILE, OFFICE_FILE):
                shutil.copy(own.data / name, council.data)
        for council in councils:
            report = prepare_council(council.load_settings(), council.record.title).report
            council.update(state=State.ACTIVE, report=report, work_ended_at=machine_time())
        return councils

    def record_of(self, council: Council) -> Hub:
        """Return what writes sessions and sign-ins into a council's folder. It is never started."""
        hub = Hub(council.data)
        self._stack.callback(hub.close)
        return hub

    def start(self) -> ServedProvince:
        command = [sys.executable, "-m", "nghitruong", "province", "serve"]
        self.process = subprocess.Popen(
            [*command, "--data", str(self.settings.folder)],
            env=os.environ | self.environment,
            stdout=subprocess.PIPE,
        )
        with self.process.stdout as output:
            if not (select.select([output], [], [], PATIENCE)[0] and output.readline()):
                raise RuntimeError("the province's server did not start")
        return self

    def stop(self) -> None:
        if self.process:
            self.process.terminate()
            self.process.wait(PATIENCE)

    def act(self, action: str, council: str = "", **values: object) -> list[str]:
        """Return what was refused."""
        return self.client.perform(Action(action=action, council=council, **values)).refusals

    def status(self, name: str) -> CouncilStatus:
        return next(council for council in self.client.status().councils if council.name == name)

    def wait_for(self, name: str, state: str) -> None:
        wait_until(lambda: self.status(name).state == state, PATIENCE)

    def processes(self, name: str, command: str) -> list[int]:
        """Return the running processes of one council's command."""
        found = []
        for process in children(self.process.pid):
            try:
                words = Path(f"/proc/{process}/cmdline").read_text().split("\0")
            except OSError:
                continue
            if command in words and any(word.endswith(f"/{name}/data") for word in words):
                found.append(process)
        return found

    def http(self, host: str, cookies: dict[str, str] | None = None) -> httpx.Client:
        """Return a client of one host name, through nginx."""
        headers = {"host": f"{host}.localhost:{self.port}"}
        if cookies:
            headers["cookie"] = "; ".join(f"{name}={value}" for name, value in cookies.items())
        client = httpx.Client(
            base_url=f"http://127.0.0.1:{self.port}", headers=headers, timeout=2 * PATIENCE
        )
        self._stack.callback(client.close)
        return client

    def screen(
        self, host: str, cookies: dict[str, str], kind: str = "tablet", origin_host: str = ""
    ) -> PatientScreen:
        url = f"ws://{host}.localhost:{self.port}/live?screen={kind}"
        origin = self.settings.origin(origin_host or host)
        return PatientScreen(url, cookies, origin, host="127.0.0.1", port=self.port, proxy=None)


@contextmanager
def a_province(folder: Path, **values: object) -> Iterator[ServedProvince]:
    with ExitStack() as stack:
        yield ServedProvince(folder, stack, **values)
