"""`--workers` runs each test once and hides no failure."""

import os
import re
import subprocess
import sys

import pytest

from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow

PLUGINS = ("-p", "tests.support.parallel", "-p", "tests.support.summary")


def run_pytest(folder, **files):
    for name, source in files.items():
        (folder / f"test_{name}.py").write_text(source)
    return subprocess.run(
        [sys.executable, "-m", "pytest", *PLUGINS, "--workers=2", "--basetemp=tmp"],
        cwd=folder,
        env={"PATH": os.defpath, "PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        timeout=PATIENCE,
    )


def test_files_are_imported_once_and_every_outcome_is_reported(tmp_path):
    source = """
import os, pytest
COLLECTED_BY = os.getpid()
print(__name__, file=open("imported", "a"), flush=True)
def test_passes(): assert os.getppid() == COLLECTED_BY
def test_fails(): print("output of", __name__); assert [1] == [2]
def test_skips(): pytest.skip()
def test_cleanup_fails(request): request.addfinalizer(lambda: 1 / 0)
"""
    result = run_pytest(tmp_path, a=source, b=source, c=source)
    assert result.returncode == 1
    assert "3 failed, 6 passed, 3 skipped, 3 errors" in result.stdout
    assert result.stdout.count("output of test_b") == 1
    before_summary = result.stdout.partition("= ERRORS =")[0]
    assert re.search(r"Failed: test_b.py::test_fails \S+:6: assert \[1\] == \[2\]", before_summary)
    assert (tmp_path / "imported").read_text().split() == ["test_a", "test_b", "test_c"]


def test_a_worker_that_dies_fails_the_run_and_names_its_test(tmp_path):
    result = run_pytest(tmp_path, a="import os\ndef test_dies(): os._exit(0)", b="def test(): pass")
    assert result.returncode == 1
    assert "a worker died in test_a.py::test_dies" in result.stdout


def test_a_worker_that_hangs_is_killed_and_names_its_test(tmp_path):
    source = """
import pytest, signal, tests.support.parallel
tests.parallel.GRACE_SECONDS = 0
@pytest.mark.timeout(0.1)
def test_hangs(): signal.pause()
"""
    result = run_pytest(tmp_path, a=source, b="def test(): pass")
    assert result.returncode == 1
    assert "a worker hung in test_a.py::test_hangs" in result.stdout


def test_a_quiet_run_shows_ten_lines_of_progress_and_ends_with_its_times(tmp_path):
    (tmp_path / "pytest.ini").write_text("[pytest]\naddopts = -q")
    source = "import pytest\n@pytest.mark.parametrize('n', range(205))\ndef test(n): assert n"
    output = run_pytest(tmp_path, a=source).stdout
    assert output.count("of 205 tests") == 10
    assert re.search(r"time by folder.*\n.* s  \.\n.*slowest tests.*\n.* s  test_a.py::", output)
    assert "1 failed, 204 passed" in output


def test_a_file_that_cannot_be_imported_fails_the_run(tmp_path):
    result = run_pytest(tmp_path, a="import missing", b="def test(): pass")
    assert result.returncode == 2
    assert "1 error during collection" in result.stdout
