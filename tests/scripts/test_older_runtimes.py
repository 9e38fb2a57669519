"""What people run with their own Python or Node works on the oldest version that we name."""

import json
import subprocess
import tomllib
from pathlib import Path

import pytest

from office.decisions.record.archive.record import JournalWithBoxes, write_record
from tests.hub.record.records import everything
from tests.hub.verifier.votes import PROGRAM
from tests.support.browsing import ROOT
from tests.support.runtimes import fetch_runtime

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]

RUFF = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["ruff"]
OLDEST = {file: f"3.{it[3:]}" for file, it in RUFF["per-file-target-version"].items()}
VERIFY = "office/decisions/record/archive/verify.py"
# Defines a file's functions, which evaluates their annotations. Other packages are stood in for.
LOAD = """
import runpy, sys
from importlib.machinery import ModuleSpec
from unittest.mock import MagicMock

class Absent:
    def find_spec(self, name, path, target=None):
        if name.partition(".")[0] in sys.argv[2:]:
            return ModuleSpec(name, self, is_package=True)
    def create_module(self, spec):
        return MagicMock(__path__=[], __spec__=spec)
    def exec_module(self, module):
        pass

sys.meta_path.append(Absent())
runpy.run_path(sys.argv[1])
"""
INSTALLED = {
    "docs/delegate.py": ["websockets"],
    "scripts/interpreter.py": ["rattler"],
    "tests/deploy/fill_0e26858e.py": ["msgspec", "db", "hub", "nghitruong"],
}


def run(*command, **variables) -> str:
    done = subprocess.run(command, env=variables, capture_output=True, encoding="utf-8", timeout=60)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def python_for(file: str) -> tuple[Path, str]:
    return fetch_runtime("python", OLDEST[file]), "-I"


@pytest.mark.parametrize(
    ("page", "words"),
    [
        ("archive-format.md", f"Python {OLDEST[VERIFY]} or later"),
        ("protocol.md", f"Python {OLDEST['docs/delegate.py']} and"),
        ("verifier.md", "Node 20.19 or later"),
    ],
)
def test_the_manual_names_the_versions_that_are_tried(page, words):
    assert words in (ROOT / "docs/integrate" / page).read_text("utf-8")


@pytest.mark.parametrize("file", [file for file in OLDEST if not file.endswith(".md")])
def test_a_script_loads_on_its_oldest_python(file):
    run(*python_for(file), "-c", LOAD, ROOT / file, *INSTALLED.get(file, ()))


def test_an_archives_journal_is_recounted_on_its_oldest_python(tmp_path):
    record = everything()
    write_record(tmp_path, JournalWithBoxes(record.rows, record.boxes, record.meeting))
    read = """import pathlib, runpy, sys
journal = runpy.run_path(sys.argv[1])["read_journal"](pathlib.Path(sys.argv[2]), [])
print(journal.digests[-1], len(journal.votes))"""
    head, votes = run(*python_for(VERIFY), "-c", read, ROOT / VERIFY, tmp_path).split()
    assert (head, int(votes)) == (record.rows[-1].digest.hex(), len(record.meeting.votes))


def test_the_autoplay_policy_is_set_on_its_oldest_python(tmp_path):
    script, address = "deploy/autoplay", "https://hoidong.example:8000"
    run(*python_for(script), ROOT / script, address, DESTDIR=str(tmp_path))
    policy = tmp_path / "etc/chromium/policies/managed/nghitruong.json"
    assert json.loads(policy.read_bytes()) == {"AutoplayAllowlist": [address]}


def test_a_ballot_record_is_verified_on_the_oldest_node():
    record = ROOT / "tests/hub/verifier/record.json"
    report = run(fetch_runtime("nodejs", "20.19"), PROGRAM, record, "--lang", "en")
    assert report.splitlines()[-1].startswith("THE RECORD IS VALID")
