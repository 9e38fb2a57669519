"""The mark `no_cover` takes no coverage from the tests that follow it."""

import os
import subprocess
import sys

import coverage
import pytest

from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

VIEWS = """\
def unmeasured():
    return 1
def measured():
    return 2
"""
TESTS = """\
import anyio, pytest, views

@pytest.mark.no_cover
def test_first():
    anyio.run(anyio.to_thread.run_sync, views.unmeasured)

def test_second():
    anyio.run(anyio.to_thread.run_sync, views.measured)
"""


def test_a_worker_thread_is_measured_again_after_a_marked_test(tmp_path):
    (tmp_path / "views.py").write_text(VIEWS)
    (tmp_path / "test_views.py").write_text(TESTS)
    command = [
        sys.executable,
        "-m",
        "coverage",
        "run",
        "-m",
        "pytest",
        "-p",
        "tests.support.no_cover",
    ]
    data = coverage.CoverageData(str(tmp_path / ".coverage"))
    environment = os.environ | {"PYTHONPATH": str(ROOT), "COVERAGE_FILE": data.data_filename()}
    subprocess.run(command, cwd=tmp_path, env=environment, check=True, timeout=PATIENCE)
    data.read()
    assert sorted(data.lines(str(tmp_path / "views.py"))) == [1, 3, 4]
