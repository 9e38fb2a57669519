"""From the packages of earlier releases to today's, on clean Debians with their own systemd."""

import asyncio
import json
import re
import shutil
import socket
import ssl
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, contextmanager
from functools import cache
from pathlib import Path
from pprint import pformat
from threading import Event
from typing import NamedTuple

import httpx
import msgspec
import pytest

from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.communes import OVERDUE
from scripts import package
from scripts.environment import VERSION
from tests.deploy.package_helpers import (
    INSTALL,
    SECONDS,
    Layers,
    booted,
    deb,
    debian,
    disk,
    run,
    sessions,
    wait_for,
)
from tests.deploy.records import Records, differences, read_records
from tests.docs.debian import Machine
from tests.docs.pages import commands
from tests.docs.table import DATA, ONE_READY
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan
from tests.hub.served import PatientScreen
from tests.office.sessions.documents.pipeline.samples import PROSE, pdf_of
from tests.support.places import Place
from tests.support.servers import wait_until

__all__ = ["deb", "debian", "disk"]

pytestmark = [pytest.mark.long, pytest.mark.no_cover, pytest.mark.timeout(3600)]

RELEASE, LATEST_RELEASE = "0e26858e", "e35f973cc"
OLD_DEB = "/srv/released.deb"
DOMAIN = "hdnd.example"
PROVINCE = "/var/lib/nghitruong-province"
NT = "NGHITRUONG_LANGUAGE=en nghitruong"
AS_SERVICE = "cd /; runuser -u nghitruong --"
MAIN_PID = "systemctl show -P MainPID nghitruong nghitruong-province nginx"
OVERRIDE = "/run/nghitruong-interrupt-sitting"
# As docs/operate/province.md of that release has it.
INSTALL_SERVER = f"""
    systemctl disable --now nghitruong
    install -d -m 700 -o nghitruong -g nghitruong {PROVINCE}
    {NT} province init --name "tỉnh Hương Giang" --domain {DOMAIN} --organ-id H99.01
    echo 'backups_at = "/mnt/disk/backups"' >>{PROVINCE}/province.toml
    nghitruong province nginx >/etc/nginx/conf.d/nghitruong-province.conf
    openssl req -x509 -newkey rsa:2048 -nodes -subj '/CN=*.{DOMAIN}' \\
        -keyout /etc/ssl/{DOMAIN}.key -out /etc/ssl/{DOMAIN}.pem 2>/dev/null
    adduser --quiet www-data nghitruong
    systemctl restart nginx
    systemctl enable --now nghitruong-province
"""
SERVING = "nghitruong province sign-in >/dev/null"
# Every table must stay equal but these, which a running council writes by itself.
MAY_GROW = {"audit", "office_migration"}
MAY_CHANGE = {
    "live_version",  # names the last migration
    "worker_heartbeat",
    *("sqlite_sequence", "job", "connection_status", "exchange_link", "door_session"),
    *("centre_day", "kpi_session", "ledger_watched", "resolution_watched"),  # derived by jobs
}

Cookies = dict[str, dict[str, str]]  # by person


class Council(NamedTuple):
    """A council's hub as its people reach it. No authority has signed its certificate."""

    place: Place
    host: str
    port: int
    cookies: Cookies

    @property
    def origin(self) -> str:
        return f"https://{self.host}:{self.port}".removesuffix(":443")

    def screen(self, person: str, kind: str) -> PatientScreen:
        with self.place.inside():
            there = socket.create_connection(("127.0.0.1", self.port), SECONDS)
        url = f"wss://{self.host}:{self.port}/live?screen={kind}"
        trust = ssl._create_unverified_context()
        return PatientScreen(url, self.cookies[person], self.origin, sock=there, ssl=trust)

    def open(self, path: str) -> httpx.Response:
        """Open a page as the clerk."""
        cookie = "; ".join(map("=".join, self.cookies[CLERK].items()))
        headers = {"host": self.origin.removeprefix("https://"), "cookie": cookie}
        with self.place.inside():
            url = f"https://127.0.0.1:{self.port}{path}"
            return httpx.get(url, headers=headers, verify=False, trust_env=False, timeout=SECONDS)


@cache
def build_release(folder: Path, release: str) -> Path:
    """Build a release with its own script, which shares our folder of downloaded wheels."""
    source = folder / release
    package.run("git", "clone", "--quiet", "--no-checkout", package.ROOT, source)
    package.run("git", "-C", source, "checkout", "--quiet", release)
    (source / "build").symlink_to(package.ROOT / "build")
    command = [sys.executable, "-m", "scripts.package"]
    subprocess.run(command, cwd=source, check=True, timeout=package.SECONDS)
    return next(source.glob("dist/*.deb"))


@pytest.fixture(scope="module")
def server(deb: Path, debian: Layers) -> Layers:
    with Machine(deb.parent / "server", *debian) as pc:
        run(pc, "apt-get install --no-install-recommends nginx needrestart adduser", online=True)
    return pc.layers


def install_release(pc: Machine, old_deb: Path) -> None:
    shutil.copy(old_deb, f"{pc.folder}/root{OLD_DEB}")
    run(pc, f"apt-get install --no-install-recommends {OLD_DEB}")


def fill(pc: Machine, unit: str, folder: str) -> dict[str, Cookies]:
    srv = pc.folder / "root/srv"
    shutil.copy(Path(__file__).with_name(f"fill_{RELEASE}.py"), srv / "fill.py")
    (srv / "plan.json").write_bytes(msgspec.json.encode(plan()))
    script = f"/opt/nghitruong/bin/python /srv/fill.py {folder} /srv/plan.json >/srv/cookies"
    run(pc, f"systemctl stop {unit}; umask 077; {AS_SERVICE} {script}; systemctl start {unit}")
    return json.loads((srv / "cookies").read_bytes())


async def hold_sitting(council: Council, sitting: str, during_vote: Callable[[], None]) -> None:
    """Hold a vote. The screens never reconnect, so any interruption fails."""
    async with AsyncExitStack() as stack:
        desk, clerk, first, second = [
            await stack.enter_async_context(council.screen(*screen))
            for screen in ((CHAIR, "desk"), (CLERK, "desk"), ("A4", "tablet"), ("A5", "tablet"))
        ]
        await desk.ask(OpenSitting(sitting=sitting))
        present = AttendanceKind.PRESENT
        await clerk.ask(RecordAttendance(sitting=sitting, people=DELEGATES, kind=present))
        await desk.ask(PrepareVote(title=sitting, form=Form.NAMED, seconds=900))
        await desk.until(lambda parts: parts["vote"].get("title") == sitting)
        vote = desk.parts["vote"]["id"]
        await desk.ask(OpenVote(vote=vote))
        await first.ask(CastBallot(vote=vote, choice=Choice.FOR))
        await asyncio.to_thread(during_vote)
        await second.ask(CastBallot(vote=vote, choice=Choice.AGAINST))
        await desk.ask(CloseVote(vote=vote))
        await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
        await desk.ask(DeclareResult(vote=vote))
        await desk.ask(CloseSitting(sitting=sitting))


def check_upgrade_is_refused(pc: Machine, name: str) -> None:
    state = f"{MAIN_PID}; dpkg-query --showformat='${{Version}} ${{Status}}' --show nghitruong"
    before = run(pc, state)
    done = pc.type(INSTALL, "root")
    assert done.status != 0
    assert f"because of a sitting of: {name}. " in done.told
    assert f"touch {OVERRIDE}" in done.told
    assert run(pc, state) == before


@pytest.mark.parametrize("release", [RELEASE, LATEST_RELEASE])
def test_a_pc_is_upgraded_during_a_sitting_only_on_demand(
    deb: Path,
    release: str,
    debian: Layers,
) -> None:
    async def open_sitting() -> None:
        async with council.screen(CHAIR, "desk") as desk:
            await desk.ask(OpenSitting(sitting="B2"))

    with booted(deb, debian) as (pc, place):
        install_release(pc, build_release(deb.parent, release))
        council = Council(place, "localhost", 8000, fill(pc, "nghitruong", DATA))
        wait_for(pc, ONE_READY)
        name = "HĐND tỉnh (Kỳ họp thứ 31)"
        asyncio.run(hold_sitting(council, "B1", lambda: check_upgrade_is_refused(pc, name)))
        asyncio.run(open_sitting())
        run(pc, f"touch {OVERRIDE}; {INSTALL}")
        wait_for(pc, ONE_READY)
        assert sessions(pc)
        check_upgrade_is_refused(pc, name)  # it applied once, and now today's program is asked


def test_an_upgrade_from_debians_python_is_rolled_back_and_repeated(
    deb: Path,
    debian: Layers,
) -> None:
    """The steps of the rollback are the manual's."""
    with booted(deb, debian) as (pc, place):
        install_release(pc, build_release(deb.parent, LATEST_RELEASE))
        council = Council(place, "localhost", 8000, fill(pc, "nghitruong", DATA))
        wait_for(pc, ONE_READY)
        asyncio.run(hold_sitting(council, "B1", lambda: None))
        record = sessions(pc)
        run(pc, INSTALL)
        wait_for(pc, ONE_READY)
        assert f"Python {VERSION}." in run(pc, "nghitruong --version")
        assert sessions(pc) == record
        asyncio.run(hold_sitting(council, "B2", lambda: None))

        for step in commands("docs/operate/upgrading.md", "Roll back to the old version"):
            run(pc, f"cd /; {step.command}")
        wait_for(pc, ONE_READY)
        assert "Python 3.11." in run(pc, "nghitruong --version")
        assert sessions(pc) == record

        run(pc, INSTALL)
        wait_for(pc, ONE_READY)
        assert f"Python {VERSION}." in run(pc, "nghitruong --version")
        assert sessions(pc) == record


def test_a_province_is_upgraded_lost_and_restored(
    deb: Path,
    server: Layers,
    disk: str,
) -> None:
    mount = f"mount --mkdir {disk} /mnt/disk"
    with booted(deb, server, f"--bind={disk}") as (pc, place):
        install_release(pc, build_release(deb.parent, RELEASE))
        run(pc, f"{mount}; install -d -m 700 -o nghitruong -g nghitruong /mnt/disk/backups")
        [code] = re.findall(r"\b(?:[0-9A-Z]{4,}[- ]){4,}[0-9A-Z]+", run(pc, INSTALL_SERVER))
        councils = create_councils(pc, place)
        clerks = councils["loc-khe"]

        def during_vote() -> None:
            wait_for(pc, f"test -e {PROVINCE}/councils/loc-khe/data/sitting")
            check_upgrade_is_refused(pc, "Hội đồng nhân dân xã Lộc Khê")

        asyncio.run(hold_sitting(clerks, "B1", during_vote))
        wait_for(pc, f"test ! -e {PROVINCE}/councils/loc-khe/data/sitting")
        released = records_of(pc)
        assert len(released["huong-giang/petition"]) == 2  # passed up by the communes
        check_missing_disk_stops_the_upgrade(pc, mount)
        upgrade(pc)
        assert_same(released, records_of(pc))

        asyncio.run(hold_sitting(clerks, "B2", lambda: check_needrestart(pc)))
        run(pc, "nghitruong province backup")
        lost = records_of(pc)
        for name in councils:  # a backup cannot hold the note that it has succeeded
            assert lost[f"{name}/audit"].pop()["act"] == "backed_up"
    # The power was cut and the machine is gone. Only the disk and the code are left.

    with booted(deb, server, f"--bind={disk}") as (pc, place):
        run(pc, f"useradd --system takes-the-number; {INSTALL}; {mount}")
        run(pc, INSTALL_SERVER)
        wait_for(pc, SERVING)
        clerks = clerks._replace(place=place)
        with reloading(clerks) as pages:
            told = run(pc, f"echo {code} | {NT} province restore /mnt/disk")
            wait_until(lambda: pages[-1] == "petitions", SECONDS)
        assert pages[0] != "petitions"
        assert set(pages) <= {"unavailable", "petitions"}
        assert all(name in told for name in ("Hương Giang", "Lộc Khê", "Phú Trầm"))
        assert_same(lost, records_of(pc))
        for name in councils:
            assert sessions(pc, f"{PROVINCE}/councils/{name}/data")
        run(pc, "nghitruong province backup")


def create_councils(pc: Machine, place: Place) -> dict[str, Council]:
    """Each gets a session and a document. The communes get petitions, and pass one up."""
    wait_for(pc, SERVING)
    run(pc, "nghitruong province add 'xã Lộc Khê' 'phường Phú Trầm'")
    cookies = fill(pc, "nghitruong-province", PROVINCE)
    councils = {
        name: Council(place, f"hop-{name}.{DOMAIN}", 443, cookies[name]) for name in cookies
    }
    wait_for(pc, SERVING)
    for name, paragraph in zip(councils, PROSE, strict=False):
        (pc.folder / "root/srv/a.pdf").write_bytes(pdf_of(paragraph))
        data = f"{PROVINCE}/councils/{name}/data"
        run(pc, f"{AS_SERVICE} nghitruong documents import /srv/a.pdf --data {data}")
        assert councils[name].open("/office").status_code == 200
    wait_until(lambda: len(records_of(pc)["huong-giang/petition"]) == 2, SECONDS)
    run(pc, "nghitruong province quota phu-tram 777; nghitruong province suspend phu-tram")
    return councils


def records_of(pc: Machine) -> Records:
    return read_records(Path(f"{pc.folder}/root{PROVINCE}"))


def assert_same(before: Records, after: Records) -> None:
    changed = {
        table: (lost, added)
        for table, (lost, added) in differences(before, after).items()
        if (name := table.partition("/")[2]) not in MAY_CHANGE and (lost or name not in MAY_GROW)
    }
    assert not changed, pformat(changed)


def councils_on(pc: Machine) -> list[dict[str, object]]:
    return json.loads(pc.type("nghitruong province status --json", "root").told)["councils"]


def check_missing_disk_stops_the_upgrade(pc: Machine, mount: str) -> None:
    run(pc, "umount --lazy /mnt/disk")
    done = pc.type(INSTALL, "root")
    assert done.status != 0
    assert "The backup failed" in done.told
    assert RELEASE in run(pc, f"{mount}; dpkg-query --show nghitruong")
    wait_for(pc, SERVING)


def upgrade(pc: Machine) -> None:
    """The single council was left on by mistake, with its hourly backup."""
    # The backup is started by hand below. Its timer might fire before the upgrade.
    run(pc, "systemctl stop nghitruong-backup.timer")
    run(pc, "systemctl enable --now nghitruong; touch /srv/began")
    wait_for(pc, "test -e /run/nghitruong/set-up-link")
    told = run(pc, INSTALL)
    assert len(re.findall(r"^\d/3 .* ✓", told, re.MULTILINE)) == 3, told
    # Each has a backup from before the program changed.
    first = "-newer /srv/began ! -newer /opt/nghitruong/package-version"
    found = run(pc, f"find /mnt/disk/backups -mindepth 3 -maxdepth 3 -name live.sqlite3* {first}")
    assert {path.split("/")[4] for path in found.split()} == {"huong-giang", "loc-khe", "phu-tram"}
    version = run(pc, "cat /opt/nghitruong/package-version")
    wait_for(pc, SERVING)
    wait_until(lambda: {one["version"] for one in councils_on(pc)} == {version}, 2 * SECONDS)

    assert pc.type("systemctl is-active nghitruong", "root").told == "inactive\n"
    run(pc, "systemctl start nghitruong-backup")
    assert run(pc, "find /var/backups -path '*nghitruong*/*' -newer /srv/began") == ""
    wait_for(pc, "systemd-inhibit --list | grep -E '^nghitruong +0 .* sleep .* block'")


def check_needrestart(pc: Machine) -> None:
    """Replace a library that nginx and Python use, and let needrestart act as on Ubuntu."""
    before = run(pc, MAIN_PID)
    run(pc, "cd /usr/lib/*-linux-gnu; cp libz.so.1.* new; mv new libz.so.1.*")
    deferred = run(pc, "needrestart -l -r a").partition("deferred")[2]
    assert "nghitruong-province.service" in deferred
    assert "nginx.service" in deferred
    assert run(pc, MAIN_PID) == before


@contextmanager
def reloading(council: Council) -> Iterator[list[str]]:
    """Reload the clerk's list of petitions without end; yield what she has seen so far."""
    pages: list[str] = []
    stop = Event()

    def reload() -> None:
        page = council.open("/office/petitions")
        if OVERDUE[:30] in page.text:
            pages.append("petitions")
        else:
            is_unavailable = page.status_code in (404, 502, 503)
            pages.append("unavailable" if is_unavailable else f"{page} {page.headers}")

    def keep_reloading() -> None:
        while not stop.wait(0.2):
            reload()

    reload()
    with ThreadPoolExecutor(1) as pool:
        clerk = pool.submit(keep_reloading)
        try:
            yield pages
        finally:
            stop.set()
            clerk.result()
