"""The package on a clean Debian with its own systemd, and no way to the Internet."""

import asyncio
import json
import re
from pathlib import Path

import pytest
from playwright.async_api import async_playwright

from scripts.environment import VERSION
from tests.deploy.package_helpers import (
    INSTALL,
    Layers,
    booted,
    deb,
    debian,
    disk,
    run,
    sessions,
    wait_for,
)
from tests.docs.debian import PERSON, SOURCES, Machine
from tests.docs.table import DATA, ONE_READY
from tests.office.administration.setup.journey import first_ballot
from tests.office.sessions.documents.pipeline.samples import PROSE, docx_of
from tests.support.browsing import QUICK

__all__ = ["deb", "debian", "disk"]

pytestmark = [pytest.mark.long, pytest.mark.no_cover, pytest.mark.timeout(3600)]

BEFORE_UPGRADE = "/var/backups/nghitruong-upgrade"
DISK = "/media/nghitruong/SAOLUU-*"
AUTHORITIES = "/usr/local/share/ca-certificates"
WITHOUT_OUR_TRUST = "unset SSL_CERT_FILE SSL_CERT_DIR"  # a service has neither
# From the install and backup pages of that release.
FETCH_RELEASE = f"""
    apt-get install --no-install-recommends ca-certificates git python3-venv libsodium23
    git clone {SOURCES} /usr/local/src/nghitruong && cd /usr/local/src/nghitruong
    git checkout 80af6fd7
    deploy/install
"""
START_RELEASE = f"""
    cd /usr/local/src/nghitruong
    ln -s /opt/nghitruong/bin/nghitruong /usr/local/bin/
    useradd --system --home-dir {DATA} nghitruong
    install -d -m 700 -o nghitruong -g nghitruong {DATA} /var/backups/nghitruong
    runuser -u nghitruong -- nghitruong import --data {DATA} $(git ls-files '*/demo/council.json')
    cp -r deploy /opt/nghitruong/
    cp deploy/systemd/nghitruong.service deploy/systemd/nghitruong-backup.* /etc/systemd/system/
    systemctl enable --now nghitruong nghitruong-backup.timer
"""


@pytest.fixture(scope="module")
def released(deb: Path, debian: Layers) -> Layers:
    """A Debian with the program of the last release before the package."""
    with Machine(deb.parent / "released", *debian) as pc:
        run(pc, FETCH_RELEASE, online=True)
    return pc.layers


def test_takeover_upgrade_and_removal_keep_the_data(deb: Path, released: Layers) -> None:
    with booted(deb, released) as (pc, _):
        run(pc, START_RELEASE)
        wait_for(pc, ONE_READY)
        record = sessions(pc)
        assert record
        run(pc, f"sha256sum {DATA}/keys/installation.key {DATA}/keys/authority.* >/srv/keys")
        check_failed_backup_stops_the_upgrade(pc)

        edited = "/etc/systemd/system/nghitruong-backup.timer"
        run(pc, f"sed -i s/hourly/daily/ {edited}")
        assert f"{edited} was edited" in run(pc, INSTALL)
        assert run(pc, "ls /etc/systemd/system/nghitruong*") == edited
        run(pc, "test -e /etc/systemd/system/multi-user.target.wants/nghitruong.service")
        wait_for(pc, ONE_READY)
        assert sessions(pc) == record
        previous = "/opt/nghitruong.previous/bin/python /opt/nghitruong.previous/bin/nghitruong"
        run(pc, f"{previous} restore --data /srv/old {BEFORE_UPGRADE}")
        assert sessions(pc, "/srv/old") == record

        run(pc, f"rm -r {BEFORE_UPGRADE}; systemctl disable --now nghitruong-backup.timer")
        run(pc, INSTALL)
        run(pc, f"nghitruong backup --max-age 1 {BEFORE_UPGRADE}")
        assert pc.type("systemctl is-active nghitruong-backup.timer", "root").told == "inactive\n"
        wait_for(pc, ONE_READY)

        run(pc, "apt-get purge nghitruong")
        wait_for(pc, '[ -z "$(find /proc -maxdepth 1 -user nghitruong)" ]')
        assert (
            run(pc, "find /opt /usr/lib /usr/*bin /usr/local/bin /etc -name '*nghitruong*'")
            == edited
        )
        run(pc, f"rm -r {BEFORE_UPGRADE}")
        run(pc, INSTALL)
        run(pc, f"nghitruong backup --max-age 1 {BEFORE_UPGRADE}; sha256sum --check /srv/keys")
        wait_for(pc, ONE_READY)
        assert sessions(pc) == record


def check_failed_backup_stops_the_upgrade(pc: Machine) -> None:
    run(pc, f"mount --mkdir -t tmpfs -o size=4k full {BEFORE_UPGRADE}")
    done = pc.type(INSTALL, "root")
    assert done.status != 0
    assert "The backup failed" in done.told
    run(pc, f"test ! -e /usr/lib/nghitruong; umount {BEFORE_UPGRADE}")
    wait_for(pc, ONE_READY)


def test_from_the_package_to_the_first_ballot(deb: Path, debian: Layers, disk: str) -> None:
    with booted(deb, debian, f"--bind={disk}") as (pc, place):
        [link] = re.findall(r"https://192\.168\.10\.2:8000/set-up/\S+", run(pc, INSTALL))
        run(pc, "systemctl is-active nghitruong-backup.timer; systemctl start nghitruong-backup")
        run(pc, "nghitruong backup --max-age 1 /var/backups/nghitruong")
        check_own_python(pc)
        check_launcher(pc, link)
        check_conversion(pc)
        check_disk(pc, disk)
        with place.inside():
            steps = asyncio.run(hold_first_ballot(link))
        assert len(steps) <= 10, steps
        wait_for(pc, "test ! -e /run/nghitruong/set-up-link")
        assert launch(pc, PERSON) == "https://192.168.10.2:8000/office"
        check_no_suspend(pc)
        check_graphics_card(pc, disk)
        assert "Traceback" not in run(pc, "journalctl -u nghitruong")


async def hold_first_ballot(link: str) -> list[str]:
    async with (
        async_playwright() as playwright,
        await playwright.chromium.launch(**QUICK) as browser,
    ):
        return (await first_ballot(browser, link)).steps


def launch(pc: Machine, user: str) -> str:
    """Press the menu's entry; return what the browser is given, and that file's mode and text."""
    browser = pc.folder / "root/usr/local/bin/xdg-open"
    browser.write_text(
        '#!/bin/sh\necho "$1"\n[ ! -f "$1" ] || { stat -c %a "$1"; cat "$1"; kill $PPID; }\n'
    )
    browser.chmod(0o755)
    entry = "$(sed -n s/^Exec=//p /usr/share/applications/nghitruong.desktop)"
    return pc.type(entry, user).told.strip()


def check_own_python(pc: Machine) -> None:
    """It is not Debian's, yet it trusts an authority that the machine does, and knows the time."""
    assert run(pc, "python3 --version").startswith("Python 3.11.")
    assert f"Python {VERSION}." in run(pc, "nghitruong --version")
    python = "runuser -u nghitruong -- /opt/nghitruong/bin/python -I -c"
    fetch = f"""cd /; {python} 'from urllib.request import urlopen
from office.kit.connections.tls import tls_context
urlopen("https://localhost:8000/readyz", timeout=30, context=tls_context())'"""
    assert "CERTIFICATE_VERIFY_FAILED" in pc.type(f"{WITHOUT_OUR_TRUST}; {fetch}", "root").told
    run(pc, f"cp {DATA}/keys/authority.pem {AUTHORITIES}/tinh.crt; update-ca-certificates")
    run(pc, f"{WITHOUT_OUR_TRUST}; {fetch}")
    offset = """import datetime, zoneinfo
zone = zoneinfo.ZoneInfo("Asia/Ho_Chi_Minh")
print(datetime.datetime(2027, 1, 9, tzinfo=zone).utcoffset(), *zoneinfo.TZPATH)"""
    shift, *folders = run(pc, f"cd /; {python} '{offset}'").split()
    assert (shift, run(pc, f"realpath {folders[0]}")) == ("7:00:00", "/usr/share/zoneinfo")


def check_launcher(pc: Machine, link: str) -> None:
    token = link.rpartition("/")[2]
    refused = launch(pc, PERSON)
    assert '<main id="refused">' in refused
    assert token not in refused
    look = "cat /run/nghitruong/* /var/log/apt/term.log; journalctl -u nghitruong"
    assert token not in pc.type(look, PERSON).told
    argument, mode, page = launch(pc, "root").split("\n", 2)
    assert (token in argument, mode) == (False, "600")
    assert '<main id="ready">' in page
    assert f'href="{link}"' in page
    run(pc, f"test ! -e {argument}")


def check_conversion(pc: Machine) -> None:
    """Convert a document under a copy of the hub's unit, with a data folder of its own."""
    (pc.folder / "root/srv/a.docx").write_bytes(docx_of(PROSE[0]))
    command = "nghitruong documents import /srv/a.docx --json --data /tmp/data"
    run(
        pc,
        f"""sed -E '/^(Exec|Restart|RuntimeDirectory)/d' /lib/systemd/system/nghitruong.service \\
            >/run/systemd/system/nghitruong-try.service
        printf '%s\\n' '[Service]' Type=oneshot StandardOutput=file:/srv/out \\
            StandardError=journal 'ExecStart={command}' >>/run/systemd/system/nghitruong-try.service
        systemctl start nghitruong-try || {{ cat /srv/out; false; }}""",
    )
    assert [one["outcome"] for one in json.loads(run(pc, "cat /srv/out"))] == ["filed"]


def check_no_suspend(pc: Machine) -> None:
    """Root holds the lock, which logind would refuse to the service's user."""
    locked = "systemd-inhibit --list | grep -E '^nghitruong +0 .* sleep .* block'"
    wait_for(pc, locked)
    own = pc.type("runuser -u nghitruong -- systemd-inhibit --what=sleep true", "root")
    assert "Failed to inhibit" in own.told
    run(pc, "systemctl stop nghitruong")
    wait_for(pc, f"! {locked}")
    run(pc, "systemctl start nghitruong")
    wait_for(pc, locked)
    wait_for(pc, "test -e /run/nghitruong/address")


def check_graphics_card(pc: Machine, device: str) -> None:
    """The manual's drop-in shows the service a device. A disk stands in for the card."""
    seen = f"nsenter -m -t $(systemctl show -P MainPID nghitruong) test -e {device}"
    assert pc.type(seen, "root").status == 1
    run(
        pc,
        """mkdir /etc/systemd/system/nghitruong.service.d; cd $_
        printf '%s\\n' '[Service]' PrivateDevices=no ProtectClock=no >override.conf
        systemctl daemon-reload; systemctl restart nghitruong""",
    )
    wait_for(pc, "test -e /run/nghitruong/address")
    run(pc, seen)
    limits = run(pc, "systemctl show -p DevicePolicy -p DeviceAllow nghitruong")
    assert limits == "DevicePolicy=auto"


def check_disk(pc: Machine, device: str) -> None:
    """Plug a disk in while the hub runs. A container has no udev, so the test starts its unit."""
    unit = f"nghitruong-disk@{Path(device).name}.service"
    shipped = "/lib/systemd/system/nghitruong-disk@.service"
    run(pc, f"grep -vF .device {shipped} >/run/systemd/system/{unit}")
    as_hub = "nsenter -m -t $(systemctl show -P MainPID nghitruong) runuser -u nghitruong --"
    run(pc, f"systemctl start {unit}; cd {DISK}; {as_hub} touch $PWD/nghitruong-backups/file")
    # As on another PC, where the user has another number.
    moved = "mkdir -m 700 tan-phu photos; touch tan-phu/nghitruong.keys-1 photos/a"
    run(pc, f"cd {DISK}; {moved}; chown -R 1 nghitruong-backups tan-phu photos")
    run(pc, f"systemctl stop {unit}")
    assert run(pc, "ls /media/nghitruong") == ""
    run(pc, f"systemctl start {unit}; {as_hub} rm {DISK}/nghitruong-backups/file")
    run(pc, f"{as_hub} cat {DISK}/tan-phu/nghitruong.keys-1")
    assert run(pc, f"stat -c %u {DISK}/photos") == "1"
    offered = f"""from pathlib import Path
from hub import settings
from hub.record.disks import detect_disks
print([disk.is_writable for disk in detect_disks(settings.load(Path("{DATA}")))])"""
    assert run(pc, f"{as_hub} /opt/nghitruong/bin/python -c '{offered}'") == "[True]"
