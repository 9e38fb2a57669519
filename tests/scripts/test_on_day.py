"""On another day every program of the tests has that day, and waits as long as on any."""

import os
import subprocess
import sys
from datetime import datetime
from pathlib import Path

import pytest

from hub.meeting.rules.day_count import HALL_ZONE
from tests.support.browsing import ROOT
from tests.support.machine import needs

pytestmark = [pytest.mark.no_cover, needs("cc")]

CLOCKS = """
import multiprocessing, os, pathlib, subprocess, sys, time, psycopg, redis
from playwright.sync_api import sync_playwright
from tests.support.browsing import QUICK
from tests.support.clocks import Clock, Sleeper
from tests.support.servers import Postgres, RedisServer, running
folder, began = pathlib.Path(sys.argv[1]), time.monotonic()
multiprocessing.Semaphore(0).acquire(timeout=0.2)
assert time.monotonic() - began > 0.19
for machine in (Clock(folder / "clock"), Sleeper(folder)):
    subprocess.run(["date", "+%s"], env=os.environ | machine.environment())
subprocess.run(["scripts/node", "-p", "String(Date.now() / 1000)"])
print(time.time(), (folder / "clock").stat().st_mtime)
with running(Postgres()) as server, psycopg.connect(server.address()) as record:
    print(record.execute("SELECT extract(epoch FROM now())").fetchone()[0])
with running(RedisServer()) as server:
    print(redis.Redis.from_url(server.address).time()[0])
with sync_playwright() as playwright:
    print(playwright.chromium.launch(**QUICK).new_page().evaluate("Date.now() / 1000"))
"""


@pytest.mark.parametrize("day", ["2025-11-02 06:30", "2033-12-31 23:59"])
@pytest.mark.long
def test_every_clock_shows_the_day_asked_for(tmp_path: Path, day: str) -> None:
    today = os.environ | {"LD_PRELOAD": "", "ON_DAY_AHEAD": ""}
    command = ["scripts/on-day", day, sys.executable, "-c", CLOCKS, str(tmp_path)]
    told = subprocess.check_output(command, cwd=ROOT, env=today, text=True)
    wanted = datetime.fromisoformat(day).replace(tzinfo=HALL_ZONE).timestamp()
    assert [float(one) for one in told.split()] == pytest.approx([wanted] * 8, abs=600)
