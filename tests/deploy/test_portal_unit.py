"""Under the shipped unit, the portal outlives a hub that crashes and not one that is stopped."""

import pytest

from tests.deploy.backup_page_helpers import BEFORE, COMMAND, DATA, serves
from tests.support.pcs import PC, some_pcs
from tests.support.servers import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
SECONDS = 120
KILL = "kill -KILL $(systemctl show --value -p MainPID nghitruong)"


def live(pc: PC) -> str:
    return pc.run(
        "curl -sk --max-time 100 --cookie nt-portal=en https://localhost:8300/live"
    ).stdout


def processes(pc: PC) -> list[str]:
    return pc.run("pgrep --list-full --uid nghitruong").stdout.splitlines()


def test_a_hub_that_cannot_come_back_leaves_the_pages_readable():
    with some_pcs("192.168.10.2") as (pc,):
        pc.done(f"{BEFORE}{COMMAND} import --data {DATA} nghitruong/demo/council.json")
        pc.done("systemctl start nghitruong")
        wait_until(lambda: not pc.run(f"test -e {DATA}/portal-last.bin").returncode, SECONDS)
        pc.done(f"echo 'no_such = 1' >{DATA}/settings.toml; {KILL}")
        wait_until(lambda: not pc.run("systemctl is-failed nghitruong").returncode, SECONDS)
        assert "No word from the hall since" in live(pc)
        wait_until(lambda: len(processes(pc)) == 1, SECONDS)
        [alone] = processes(pc)
        pc.done(f"rm {DATA}/settings.toml; systemctl start nghitruong")
        wait_until(lambda: serves(pc) and alone not in processes(pc), SECONDS)
        wait_until(lambda: "live-title" in (it := live(pc)) and "No word from" not in it, SECONDS)
        pc.done("systemctl stop nghitruong")
        wait_until(lambda: not processes(pc), SECONDS)
