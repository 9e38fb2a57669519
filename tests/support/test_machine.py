"""What the machine lacks is skipped and listed, but fails in CI."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support import machine

ROOT = Path(__file__).parents[2]
SAMPLE = """
import pytest
from tests.support.machine import NEEDS, Need, needs, require

NEEDS["absent"] = Need("a plotter", lambda: False)
NEEDS["present"] = Need("a printer", lambda: True)

@pytest.fixture(scope="module")
def plotter(): raise OSError

@needs("present", "absent")
def test_marked(plotter): pass

def test_calling(): require("absent")

@needs("present")
def test_running(): pass
"""
LOOKING = """
import pytest
from shutil import which

{mark}
def test_looking(): print(f"git {{bool(which('git'))}}, nginx {{bool(which('nginx'))}}")
"""


@pytest.mark.slow
def test_skips_of_workers_are_listed_by_reason(tmp_path):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "tests.support.machine",
        "-p",
        "xdist.plugin",
        "-n1",
    ]
    env = {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    output = subprocess.check_output(command, cwd=tmp_path, env=env, text=True)
    assert "   2 needs a plotter: test_sample.py\n" in output
    assert "1 passed, 2 skipped" in output


@pytest.mark.parametrize(
    ("ci", "optional", "outcome"),
    [
        ("", False, "Skipped"),
        ("false", False, "Skipped"),
        ("true", False, "Failed"),
        ("true", True, "Skipped"),
    ],
)
def test_ci_may_skip_only_optional_inputs(monkeypatch, ci, optional, outcome):
    monkeypatch.setenv("CI", ci)
    monkeypatch.setitem(machine.NEEDS, "absent", machine.Need("a plotter", lambda: False, optional))
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="a plotter") as raised:
        machine.require("absent")
    assert raised.typename == outcome


def test_a_probe_runs_once_and_not_at_collection(monkeypatch):
    calls = []
    monkeypatch.setitem(machine.NEEDS, "counted", machine.Need("", lambda: calls.append(1)))
    machine.needs("counted")
    assert calls == []
    assert (machine.has("counted"), machine.has("counted"), calls) == (False, False, [1])


def test_a_quick_test_may_not_need_what_make_test_does_not_install():
    with pytest.raises(pytest.fail.Exception, match="mark the test slow"):
        machine.require("tesseract")


@pytest.mark.slow
@machine.needs("nginx")
@pytest.mark.parametrize(("mark", "found"), [("", False), ("@pytest.mark.slow", True)])
def test_a_run_of_quick_tests_finds_no_other_program(tmp_path, mark, found):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_sample.py").write_text(LOOKING.format(mark=mark))
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "tests.support.machine",
        "-s",
        "--rootdir",
        tmp_path,
    ]
    env = {"PATH": os.defpath, "PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    output = subprocess.check_output(command, cwd=tmp_path, env=env, text=True)
    assert f"git True, nginx {found}" in output


def test_a_misspelt_need_is_an_error():
    with pytest.raises(ValueError, match="muonts"):
        machine.needs("muonts")


@pytest.mark.parametrize(("ci", "status"), [("", 0), ("true", 2)])
def test_without_root_missing_packages_are_named_and_stop_only_ci(tmp_path, ci, status):
    stubs = {
        "id": "echo 1000",
        "sudo": "exit 1",
        "apt-get": "exit 1",
        "dpkg-query": '[ "$4" = janus ] || echo ok installed',
    }
    for name, script in stubs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    env = {"PATH": f"{tmp_path}:{os.defpath}", "CI": ci}
    done = subprocess.run(
        [ROOT / "scripts/debian-packages"], env=env, capture_output=True, text=True
    )
    assert done.returncode == status
    assert "as root: janus\n" in done.stderr
