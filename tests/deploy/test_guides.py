"""What the guides tell people to write into their files works as it stands there."""

import asyncio
import re
import socket
import ssl
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import httpx
import msgspec
import pytest
from aioice.stun import TransactionFailed
from aioice.turn import TurnClientTcpProtocol

from hub.app.relays import TurnCredentials
from hub.auth.service import Door
from hub.media_frames import Relays
from hub.settings import Settings
from nghitruong.demo.screen import SocketScreen
from office.kit.tabular.limits import FILE_LIMIT
from office.sessions.session.rehearsing import views as rehearsing
from tests.deploy.guides import shown
from tests.deploy.units_helpers import complaints
from tests.hub.meeting.sentences import CLERK
from tests.hub.placed import PlacedHub
from tests.office.secretariat import Visitor
from tests.office.sessions.session.importing.views_helpers import IMPORT, session_file
from tests.support.machine import needs
from tests.support.places import Place, at, places
from tests.support.servers import open_to_other_users, wait_until

DEPLOY = Path(__file__).parents[2] / "deploy"
ORIGIN, NAME = "https://hoidong.example", "hoidong.example"
GUIDES, UNITS = ("install.md", "https.md", "media.md"), "/etc/systemd/system/"
SOON = 15.0
ALONE = shown("https.md")["/etc/nginx/conf.d/nghitruong.conf"]
SEVERAL = (DEPLOY / "nginx/nghitruong.conf").read_text("utf-8")
# Debian's own nginx.conf reads what lies in conf.d; what it writes goes where nobody else looks.
NGINX = """set -e
mount --bind "$1/conf.d" /etc/nginx/conf.d
mount --bind "$1/ssl" /etc/ssl
for own in /run /var/log/nginx /var/lib/nginx; do mount -t tmpfs none $own; done
exec nginx -g 'daemon off;'"""

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


class Through(httpx.HTTPTransport):
    """The way to the proxy, which only this machine knows by its name."""

    def __init__(self, place: Place, address: str, certificate: Path) -> None:
        super().__init__(verify=ssl.create_default_context(cafile=certificate))
        self._place, self._address = place, address

    def handle_request(self, request: httpx.Request) -> httpx.Response:
        request.extensions["sni_hostname"] = NAME
        request.url = request.url.copy_with(host=self._address)
        with self._place.inside():
            return super().handle_request(request)


@contextmanager
def nginx(folder: Path, place: Place, text: str) -> Iterator[Path]:
    """Run nginx with this configuration; yield its certificate."""
    for name in ("conf.d", "ssl"):
        (folder / name).mkdir()
    (folder / "conf.d/nghitruong.conf").write_text(text, encoding="utf-8")
    pair = folder / "ssl/hoidong"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={NAME}",
         "-addext", f"subjectAltName=DNS:{NAME}", "-keyout", f"{pair}.key", "-out", f"{pair}.pem"],
        check=True, capture_output=True, timeout=20,
    )  # fmt: skip
    command = ("unshare", "--mount", "sh", "-c", NGINX, "sh", str(folder))
    with place.inside():
        running = subprocess.Popen(command)
    try:
        yield pair.with_suffix(".pem")
    finally:
        running.terminate()
        running.wait(10)


@contextmanager
def behind(folder: Path, place: Place, port: int) -> Iterator[PlacedHub]:
    """Run a hub with the settings that the guide has for one behind a proxy."""
    folder.mkdir()
    text = shown("https.md")["settings.toml"]
    (folder / "settings.toml").write_text(text, encoding="utf-8")
    hub = PlacedHub(folder, place, "127.0.0.1")
    hub.port, hub.url = port, f"http://127.0.0.1:{port}"
    hub.prepare()
    try:
        hub.start()
        yield hub
    finally:
        hub.close()


def handed_in(way: Through, cookies: dict[str, str], size: int) -> str:
    """Hand in a session's file of this size; return what the page says of it."""
    clerk = Visitor(ORIGIN)
    with httpx.Client(base_url=ORIGIN, cookies=cookies, timeout=60, transport=way) as browser:
        clerk.browser = browser
        clerk.open(IMPORT)
        clerk.follow(clerk.hand_in(IMPORT, "ky-hop.json", session_file().ljust(size)))
    return clerk.text()


@needs("nginx", "openssl", "mount namespaces")
@pytest.mark.parametrize(("text", "port"), [(ALONE, 8000), (SEVERAL, 8101)], ids=["one", "several"])
@pytest.mark.long
async def test_through_nginx_large_files_and_live_screens_come_in(
    tmp_path: Path, text: str, port: int
) -> None:
    with (
        places(1) as (machine,),
        nginx(tmp_path, machine, text) as certificate,
        behind(tmp_path / "data", machine, port) as hub,
    ):
        cookies = {f"__Host-{name}": one for name, one in hub.cookies(CLERK, Door.DESK).items()}
        way = Through(machine, "127.0.0.1", certificate)
        assert "The file is larger than" in handed_in(way, cookies, 30 << 20)  # the hub says so
        way = Through(machine, "::1", certificate)
        assert "Trần Văn Cường" in handed_in(way, cookies, FILE_LIMIT)
        trust = ssl.create_default_context(cafile=certificate)
        with machine.inside():
            there = socket.create_connection(("127.0.0.1", 443))
        live = f"wss://{NAME}/live?screen=desk"
        async with SocketScreen(live, cookies, ORIGIN, sock=there, ssl=trust) as desk:
            assert desk.parts["session"]["council"]


@needs("nft")
def test_the_firewall_lets_in_the_halls_network_and_nobody_else(tmp_path: Path) -> None:
    rules = tmp_path / "nftables.conf"
    rules.write_text(shown("install.md")["/etc/nftables.conf"], encoding="utf-8")
    with places(2) as (machine, hall):
        machine.connect(hall)
        machine.take("192.168.10.2/24")
        machine.take("10.0.0.2/24")
        hall.take("192.168.10.7/24")
        hall.take("10.0.0.7/24")
        with machine.inside(), ExitStack() as stack:
            for port in (8000, rehearsing.PORT, 5432):
                stack.enter_context(socket.create_server(("0.0.0.0", port)))
            assert reaches(hall, "10.0.0.2", 8000)
            at(machine.name, "nft", "--check", "--file", str(rules))
            for _ in range(2):  # as at each start of the machine
                at(machine.name, "nft", "--file", str(rules))
            assert reaches(hall, "192.168.10.2", 8000)
            assert reaches(hall, "192.168.10.2", rehearsing.PORT)
            assert not reaches(hall, "10.0.0.2", 8000)
            assert not reaches(hall, "10.0.0.2", rehearsing.PORT)
            assert not reaches(hall, "192.168.10.2", 5432)


def reaches(place: Place, address: str, port: int) -> bool:
    """Say whether a connection from a place is taken; one that is dropped is never answered."""
    with place.inside(), suppress(TimeoutError):
        socket.create_connection((address, port), timeout=0.5).close()
        return True
    return False


@contextmanager
def relay(folder: Path, place: Place) -> Iterator[None]:
    """Run coturn as Debian's service does, with the rights that the guide gives it."""
    files = shown("media.md")
    settings = folder / "turnserver.conf"
    settings.write_text(files["/etc/turnserver.conf"], encoding="utf-8")
    added = files["/etc/systemd/system/coturn.service.d/nghitruong.conf"]
    (right,) = re.findall("^AmbientCapabilities=CAP_(.+)$", added, re.MULTILINE)
    open_to_other_users(folder)
    who = ("--reuid", "turnserver", "--regid", "turnserver", "--init-groups")
    rights = [f"--{kind}-caps=-all,+{right.lower()}" for kind in ("inh", "ambient")]
    command = ("setpriv", *who, *rights, "turnserver", "-c", str(settings), "--pidfile=")
    with place.inside():
        running = subprocess.Popen(command, cwd="/", stdout=subprocess.DEVNULL)
    try:
        yield
    finally:
        running.terminate()
        running.wait(10)


async def allocated(place: Place, given: Relays, server: tuple[str, int]) -> TurnClientTcpProtocol:
    """Return a client that the relay has let in, by what the hub gave it."""
    with place.inside():
        line = socket.create_connection(server)
    line.setblocking(False)
    made = TurnClientTcpProtocol(server, given.username, given.credential, 600, 500)
    await asyncio.get_running_loop().create_connection(lambda: made, sock=line)
    await made.connect()
    return made


@needs("turnserver", "setpriv")
async def test_the_relay_opens_its_port_and_leads_to_sound_and_picture_alone(
    tmp_path: Path,
) -> None:
    text = shown("media.md")["settings.toml"]
    told = msgspec.convert(msgspec.toml.decode(text.encode()), Settings)
    desk = TurnCredentials.of(told)
    assert desk is not None
    given = desk.give("person/A1", time.time())
    server = "192.168.10.2", int(re.findall(r":(\d+)", given.urls[0])[0])
    with places(2) as (machine, afar):
        machine.connect(afar)
        machine.take("192.168.10.2/24")
        afar.take("192.168.10.7/24")
        with relay(tmp_path, machine):
            wait_until(lambda: answers(afar, *server), SOON)
            client = await allocated(afar, given, server)
            await client.channel_bind(0x4000, (told.media_hosts[0], told.media_port))
            with pytest.raises(TransactionFailed, match="403"):
                await client.channel_bind(0x4001, ("192.168.10.7", told.media_port))
            await client.delete()


def answers(place: Place, address: str, port: int) -> bool:
    """Say whether anybody listens there by now."""
    with suppress(ConnectionRefusedError):
        return reaches(place, address, port)
    return False


@needs("systemd-analyze")
def test_systemd_understands_the_units_of_the_guides(tmp_path: Path) -> None:
    files = {name: text for guide in GUIDES for name, text in shown(guide).items()}
    units = {name: text for name, text in files.items() if name.startswith(UNITS)}
    assert len(units) == 1
    for name, text in units.items():
        written = tmp_path / name.removeprefix(UNITS)
        written.parent.mkdir(exist_ok=True)
        written.write_text(text, encoding="utf-8")
    service = "[Service]\nExecStart=/bin/true\n"
    (tmp_path / "coturn.service").write_text(service, encoding="utf-8")
    assert complaints(tmp_path / "coturn.service") == []
