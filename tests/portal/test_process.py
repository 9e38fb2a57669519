"""The portal as a process: started by a hub or apart, and fed with what the public may see."""

import os
import signal
import socket
from pathlib import Path

import httpx
import pytest

from hub.meeting.sitting.session import OpenSitting
from nghitruong.app import portal_lease, saved_bulletin
from nghitruong.cli.restore import lock_folder
from portal.kit.limits import HOUR, RateLimits
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, plan
from tests.nghitruong.cli.running import gone, is_running
from tests.office.sessions.documents.papers import papers_in
from tests.portal.helpers import LONG_ALONE, is_free, portal_of, portals_of, served
from tests.portal.live.conftest import publish
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.usefixtures("bundled"), pytest.mark.timeout(120)]


def first_page(port: int, hub) -> str:
    url = f"{hub.url.rpartition(':')[0]}:{port}/"
    try:
        return httpx.get(url, timeout=PATIENCE, verify=hub.trust() or False).text
    except httpx.ConnectError:
        return ""


def prepare_announced_sitting(hub):
    hub.prepare(None, (CHAIR, OpenSitting(sitting=plan().sittings[0].id)))
    with papers_in(hub.data, hub.doors.settings.database_url) as papers, papers.change() as tx:
        publish(tx, 0, ())


@pytest.mark.long
def test_a_hub_starts_it_again_and_takes_it_along(tmp_path):
    port = free_port()
    with served(tmp_path, port, NGHITRUONG_TLS="true", **LONG_ALONE) as hub:
        prepare_announced_sitting(hub)
        hub.start()
        wait_until(lambda: "Sitting now" in first_page(port, hub), PATIENCE)
        [first] = portals_of(hub)
        assert os.getpriority(os.PRIO_PROCESS, first) > os.getpriority(os.PRIO_PROCESS, 0)
        os.kill(first, signal.SIGKILL)
        wait_until(lambda: not Path(f"/proc/{first}").exists(), PATIENCE)
        assert "not taken online" in first_page(port, hub)
        second = portal_of(hub)
        assert hub.stop() == 0
        assert not is_running(second)
        assert is_free(port)


@pytest.mark.slow
def test_without_visitors_it_unloads_and_the_next_visitor_is_served(tmp_path):
    port = free_port()
    with served(tmp_path, port, NGHITRUONG_PORTAL_IDLE_SECONDS="1") as hub:
        prepare_announced_sitting(hub)
        first = portal_of(hub.start())
        assert "not taken online" in first_page(port, hub)
        assert gone({first})
        assert "not taken online" in first_page(port, hub)


def test_a_counted_request_keeps_it_loaded_until_the_limit_is_whole_again():
    limits = RateLimits()
    assert limits.are_clear(0)
    limits.take("report", 4, "192.0.2.1", 0)
    assert not limits.are_clear(HOUR // 4 - 1)
    assert limits.are_clear(HOUR // 4)


@pytest.mark.slow
def test_it_outlives_a_killed_hub_until_the_next_one_or_its_time_is_over(tmp_path):
    port = free_port()
    with served(tmp_path, port, **LONG_ALONE) as hub:
        prepare_announced_sitting(hub)
        first = portal_of(hub.start())
        wait_until((hub.data / saved_bulletin.NAME).exists, PATIENCE)
        portal_lease.dismiss(hub.data)  # as a second demonstration on the folder would
        hub.kill()
        assert "No word from the hall since" in first_page(port, hub)  # its very first visitor
        hub.environment["NGHITRUONG_PORTAL_ALONE_SECONDS"] = "1"
        second = portal_of(hub.start())
        assert gone({first})
        hub.kill()
        assert gone({second})
        assert is_free(port)


@pytest.mark.long
def test_a_restore_ends_the_portal_of_a_killed_hub(tmp_path):
    port = free_port()
    with served(tmp_path, port, **LONG_ALONE) as hub:
        hub.prepare()
        hub.start()
        wait_until(lambda: bool(first_page(port, hub)), PATIENCE)
        hub.kill()
        with lock_folder(hub.data):
            assert is_free(port)


def test_a_taken_port_stops_no_hub(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        with served(tmp_path, port) as hub:
            assert hub.start().stop() == 0


@pytest.mark.slow
@pytest.mark.parametrize("way", ["socket", pytest.param("redis", marks=pytest.mark.long)])
def test_apart_it_hears_the_hub(tmp_path, request, way):
    port, more = free_port(), {}
    if way == "redis":
        more = {"DATABASE_URL": request.getfixturevalue("postgres").new_database(f"portal_{port}")}
        more["REDIS_URL"] = request.getfixturevalue("redis").address
    with served(tmp_path, port, "apart", **more) as hub:
        prepare_announced_sitting(hub)
        hub.start()
        assert is_free(port)
        asked = ["portal", "--data", str(hub.data), "--host", "127.0.0.1"]
        portal = ForkedHub(asked, os.environ | hub.environment)
        try:
            wait_until(lambda: "Sitting now" in first_page(port, hub), PATIENCE)
            assert (hub.data / "portal-feed.sock").exists() == (way == "socket")
        finally:
            portal.terminate()
            assert portal.wait(PATIENCE) == 0
