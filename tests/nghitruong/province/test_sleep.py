"""A council sleeps when it may, wakes when it must, and fails alone."""

import os
import signal
import socket
import sqlite3
from contextlib import closing

import pytest
from msgspec.structs import replace

from bench.ballots import council, opening
from db.engine import OFFICE_FILE
from hub.auth.service import Door
from hub.clock import machine_time
from hub.meeting.base import SECOND
from hub.meeting.kinds import Choice
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_start import OpenVote
from office.kit.jobs.slots import GRANTED, WANTED
from tests.hub.meeting.sentences import CHAIR
from tests.support.pace import PATIENCE
from tests.support.servers import children, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(300)]


async def test_an_idle_council_sleeps_while_a_sitting_stays_and_returns_after_a_crash(provinces):
    with provinces(sleep_seconds=1) as province:
        _, idle, sitting = province.prepare(["Tân Phú", "Lộc Khê"])
        record = province.record_of(sitting)
        record.prepare(council(5), *opening(5))
        province.start()
        assert province.processes("tan-phu", "serve") == []
        assert province.http("hop-loc-khe").get("/sign-in").status_code == 200
        province.wait_for("loc-khe", "sitting")
        [first] = province.processes("loc-khe", "serve")
        assert os.sched_getscheduler(first) == os.SCHED_BATCH

        assert "xã Tân Phú" in province.http("hop-tan-phu").get("/sign-in").text
        province.wait_for("tan-phu", "asleep")
        assert province.processes("loc-khe", "serve") == [first]  # idle for longer than the other
        assert "is in a sitting" in province.act("suspend", "loc-khe")[0]

        portal = province.http("tan-phu").get("/")
        assert "xã Tân Phú" in portal.text
        assert "No word from the hall" not in portal.text
        assert province.processes("tan-phu", "serve") == []

        desk = province.screen("hop-loc-khe", record.cookies(CHAIR, Door.DESK), "desk")
        async with desk, province.screen("hop-loc-khe", record.cookies("A1")) as tablet:
            vote = desk.parts["vote"]["id"]
            await desk.ask(OpenVote(vote=vote))
            assert province.http("hop-tan-phu").get("/healthz").status_code == 200
            for process in province.processes(idle.record.name, "serve"):
                os.kill(process, signal.SIGKILL)
            assert (await tablet.ask(CastBallot(vote=vote, choice=Choice.FOR)))["number"]
        assert province.http("hop-tan-phu").get("/sign-in").status_code == 200

        os.kill(first, signal.SIGKILL)
        wait_until(lambda: province.processes("loc-khe", "serve") not in ([], [first]), PATIENCE)


def test_a_sleeping_council_runs_its_jobs_at_the_time_it_named_and_is_backed_up(provinces):
    with provinces() as province:
        own, commune = province.prepare(["Tân Phú"])
        due = machine_time() + 5 * SECOND
        commune.update(report=replace(commune.record.report, wake_at=due))
        province.start()
        wait_until(lambda: province.status("tan-phu").backed_up_at > 0, 2 * PATIENCE)
        with closing(sqlite3.connect(commune.data / OFFICE_FILE)) as office:
            query = "SELECT updated_at FROM job WHERE state = 'done' AND periodic LIKE '%remind%'"
            reminded = [at for (at,) in office.execute(query)]
        assert reminded
        assert min(reminded) >= due
        assert not (commune.data / "serving.lock").exists()  # no hub was needed
        assert province.status(own.record.name).backed_up_at == 0


def test_a_hub_starts_its_worker_only_in_one_of_the_servers_places(provinces):
    with provinces(max_awake_workers=1) as province, socket.socket(socket.AF_UNIX) as other:
        province.prepare(["Tân Phú"])
        province.start()
        other.settimeout(PATIENCE)
        other.connect(str(province.settings.places_socket))
        other.sendall(b"loc-khe\n")
        assert other.recv(1) == GRANTED
        assert province.http("hop-tan-phu").get("/sign-in").status_code == 200
        [hub] = province.processes("tan-phu", "serve")
        assert (other.recv(1), children(hub)) == (WANTED, [])
        other.close()
        wait_until(lambda: children(hub), PATIENCE)


def test_a_council_that_cannot_start_says_so_and_leaves_the_others_alone(provinces):
    with provinces() as province:
        _, broken = province.prepare(["Tân Phú"])
        (broken.data / "settings.toml").write_text("no_such_setting = 1\n")
        province.start()
        answer = province.http("hop-tan-phu").get("/")
        assert (answer.status_code, "under maintenance" in answer.text) == (503, True)
        assert province.status("tan-phu").state == "failing"
        assert province.http("hop-huong-giang").get("/healthz").status_code == 200
        assert province.http("hop-nowhere").get("/").status_code == 404
