"""A sleeping council's run of its jobs, in a real process."""

import pickle
import subprocess
import sys

import pytest

from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.clock import machine_time
from office.kit.jobs.queue import start_of_day
from office.kit.jobs.tables import jobs
from office.kit.jobs.wake import next_wake
from office.kit.notices.mail import sending_time
from office.papers.exchange.outbox import note_link
from office.papers.exchange.tables import copies, inbox
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds, two_councils
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, on_sqlite, pytest.mark.timeout(180)]
WORK = """
import pickle, sys
from nghitruong.cli.work import run_worker
sys.exit(run_worker(pickle.load(sys.stdin.buffer), until_idle=True))
"""


def test_one_run_fetches_a_package_answers_it_and_sleeps_until_its_next_hour(tmp_path, office_db):
    (post := tmp_path / "post").mkdir()
    with two_councils(tmp_path, office_db, exchange_folder=str(post)) as (sender, sleeper):
        rounds(sleeper)
        sender.send(sender.issue("một"))
        rounds(sender)
        with write(sleeper.office) as connection:  # its next poll is an hour away
            note_link(connection, polled_at=(now := machine_time() - MINUTE), reached_at=now)
        settings = sleeper.doors.settings
        done = subprocess.run(
            [sys.executable, "-c", WORK],
            input=pickle.dumps(settings),
            stdout=subprocess.PIPE,
            timeout=2 * PATIENCE,
            check=True,
        )
        assert done.stdout == b""
        assert sleeper.rows(inbox, "state") == [("waiting",)]
        assert {state for (state,) in sleeper.rows(jobs, "state")} <= {"done", "waiting"}
        now = machine_time()
        assert next_wake(sleeper.office, settings, now) == min(
            sending_time(now, None), start_of_day(now + DAY)
        )
        rounds(sender)
        assert sender.rows(copies, "status") == [("01",)]
