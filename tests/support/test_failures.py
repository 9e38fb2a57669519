"""A test fails when something fails behind it, unless it expects that."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.machine import needs

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
SAMPLE = """
import logging, os, subprocess, sys
import pytest
from starlette.routing import Route
from office.kit.jobs.kinds import JobKind, Retry
from office.kit.jobs.queue import enqueue
from office.kit.jobs.worker import Worker
from hub.settings import Settings
from tests.support.failures import expects_error
from tests.hub.forked import ForkedProcess
from tests.hub.web.guests import House

log = logging.getLogger("office")

def run_job(office, folder, run):
    kind = JobKind("sample", run, attempts=1)
    with office.begin() as connection:
        enqueue(connection, kind)
    assert Worker(office, Settings(data_dir=folder), [kind]).run_due() == 1

def test_fails_job(office_db, tmp_path):
    run_job(office_db, tmp_path, lambda job: job + 1)

def test_fails_job_given_up(office_db, tmp_path):
    def retry(job):
        raise Retry("files.no_room")
    run_job(office_db, tmp_path, retry)

def test_fails_500(tmp_path):
    house = House(tmp_path)
    house.app.router.routes.insert(0, Route("/sign-in", lambda _: 1 / 0))
    assert house.guest().open("/sign-in").status_code == 500
    house.close()

def test_fails_new_process():
    subprocess.run([sys.executable, "-c", "import logging; logging.error('new')"], check=True)

def test_fails_forked_process():
    assert ForkedProcess(log.error, ("forked",), os.environ).wait() == 0

def test_fails_bug_logged_as_outage():
    try:
        None + 1
    except Exception as error:
        log.warning("no answer: %s", type(error).__name__)

def test_passes_outage():
    try:
        raise ConnectionError
    except Exception as error:
        log.warning("no answer: %s", type(error).__name__)

@expects_error("office: disk")
def test_passes_expected():
    log.error("disk")

@expects_error("office: disk")
def test_fails_another_than_expected():
    log.error("disk")
    log.error("network")

@expects_error("office: disk")
def test_fails_expected_but_absent(): pass

@pytest.fixture
def late():
    yield
    log.error("disk")

@expects_error("office: disk")
def test_passes_expected_after_the_answer(late): pass

@expects_error("office: disk", always=False)
def test_passes_possible_but_absent(): pass

async def test_fails_page(browser):
    page = await browser.new_page()
    async with page.expect_event("pageerror"):
        await page.set_content("<script>broken()</script>")
"""
CAUSES = (
    "office.kit.jobs.attempt: job 1 (sample) failed: TypeError: unsupported operand",
    "office.kit.jobs.attempt: job 1 (sample) is given up: files.no_room",
    "tests.hub.web.guests: GET /sign-in: ZeroDivisionError",
    "root: new",
    "office: forked",
    "office: no answer: TypeError",
    "office: network",
    "page: ReferenceError: broken is not defined",
)


@needs("chromium")
def test_each_kind_of_failure_fails_its_own_test(tmp_path):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    (tmp_path / "conftest.py").write_text("from tests.conftest import *")
    command = [sys.executable, "-m", "pytest", "-c", ROOT / "pyproject.toml", "--rootdir", tmp_path]
    command += ["-rA", "-m", "not repeat", "--workers", "2", tmp_path / "test_sample.py"]
    env = os.environ | {"PYTHONPATH": str(ROOT)}
    output = subprocess.run(command, cwd=tmp_path, env=env, capture_output=True, text=True).stdout
    outcomes = re.findall(r"^(PASSED|FAILED|ERROR) test_sample.py::(\w+)", output, re.MULTILINE)
    tests = re.findall(r"def (test_\w+)", SAMPLE)
    assert {name for _, name in outcomes} == set(tests), output
    failed = {name for outcome, name in outcomes if outcome != "PASSED"}
    assert failed == {name for name in tests if name.startswith("test_fails")}, output
    for cause in CAUSES:
        assert f"Failed behind the test: {cause}" in output
    assert "No error matches 'office: disk'." in output
