"""docs/operate/backup.md, typed on a PC whose hub is a service, by root as by mistake."""

from collections.abc import Iterator

import pytest

from tests.deploy.backup_page_helpers import BEFORE, COMMAND, DATA, serves
from tests.support.pcs import PC, some_pcs, typed_in
from tests.support.servers import wait_until

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(400)]

READY_SECONDS = 60.0

# As docs/operate/cluster.md sets it up: whoever comes by the socket is who the system says.
SHARED = """
    for old in $(pg_lsclusters --no-header | awk '{ print $1 "/" $2 }'); do
        pg_dropcluster --stop "${old%/*}" "${old#*/}"
    done
    pg_createcluster --start "$(ls /usr/lib/postgresql | sort -V | tail -n 1)" main
    cd /
    runuser -u postgres -- createuser nghitruong
    runuser -u postgres -- createdb --owner nghitruong --template template0 nghitruong
    install -d -m 700 /etc/nghitruong
    echo DATABASE_URL=postgresql:///nghitruong > /etc/nghitruong/cluster.env
    echo NGHITRUONG_DOORS_KEY=$(openssl rand -hex 32) >> /etc/nghitruong/cluster.env
"""


@pytest.fixture
def pcs() -> Iterator[tuple[PC, PC]]:
    """Give the hall's machine, and a new one."""
    with some_pcs("192.168.10.2", "192.168.10.3") as (old, new):
        for pc in (old, new):
            pc.done(BEFORE)
        yield old, new


def roots(pc: PC) -> str:
    """Return what belongs to root where the service keeps its data."""
    return pc.done(f"find {DATA} -user root")


@pytest.mark.long
def test_there_and_back_by_root_and_the_service_goes_on(pcs: tuple[PC, PC]) -> None:
    old, new = pcs
    old.done(
        f"{COMMAND} import --data {DATA} nghitruong/demo/council.json"
    )  # makes folder and keys
    assert roots(old) == ""
    old.done("systemctl start nghitruong")
    wait_until(lambda: serves(old), READY_SECONDS)

    (copy, _), (others, _) = typed_in("backup.md", "Back up from the command line")
    ((timer, _),) = typed_in("backup.md", "Back up every hour")
    old.done(f"rm {DATA}/keys/encrypt-backups.required")  # as an upgraded council without a sheet
    said = old.done(copy)
    for command in (others, timer, "systemctl start nghitruong-backup"):
        old.done(command)
    assert "1" in old.done("ls -d /var/backups/nghitruong/nghitruong-*[0-9] | wc -l")
    assert roots(old) == ""
    ((back, _),) = typed_in("restore.md", "Restore from the command line")
    for pc, answer in ((old, "holds a record"), (new, "")):
        told = pc.run(back)
        assert (told.returncode == 0) == (not answer)
        assert answer in told.stderr
    old.done(back.replace("/media/usb\n", "/media/usb --replace\n"))
    for pc in pcs:
        wait_until(lambda pc=pc: serves(pc), READY_SECONDS)  # type: ignore[misc]
        assert roots(pc) == ""
        proven = pc.done(f"runuser -u nghitruong -- {COMMAND} verify --data {DATA}")
        assert proven.strip() in said


@pytest.mark.long
def test_root_backs_up_a_database_that_asks_who_he_is(pcs: tuple[PC, PC]) -> None:
    one, _ = pcs
    one.done(SHARED)
    one.done(
        "set -a; . /etc/nghitruong/cluster.env\n" + f"{COMMAND} import nghitruong/demo/council.json"
    )
    said = one.done("/opt/nghitruong/deploy/backup /media/usb")
    assert ".dump" in said
    told = one.run("/opt/nghitruong/deploy/restore /media/usb")
    assert (told.returncode, "holds sessions already" in told.stderr) == (2, True)
    one.done("runuser -u postgres -- createdb --owner nghitruong --template template0 again")
    one.done("sed -i s,///nghitruong,///again, /etc/nghitruong/cluster.env")
    assert said.splitlines()[0] in one.done("/opt/nghitruong/deploy/restore /media/usb")
