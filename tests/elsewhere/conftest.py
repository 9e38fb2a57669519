"""The wheel, and its command as each Python installs it beside the lock."""

import hashlib
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.browsing import ROOT
from tests.support.runtimes import fetch_runtime

NEWEST = "3.15"  # the last of the classifiers in pyproject.toml
LOCK = ROOT / "requirements/run.txt"


@pytest.fixture(scope="session")
def wheel(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> Path:
    folder = tmp_path_factory.mktemp("wheel")
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder)]
    subprocess.run(build, cwd=ROOT, check=True)
    [made] = folder.iterdir()
    return made


@pytest.fixture(params=["own", pytest.param(NEWEST, marks=pytest.mark.exhaustive)])
def installed(request: pytest.FixtureRequest, wheel: Path) -> Path:
    """The command; what a lock names is kept from run to run, the wheel is installed anew."""
    python = str(fetch_runtime("python", NEWEST)) if request.param == NEWEST else sys.executable
    digest = hashlib.sha256(LOCK.read_bytes() + python.encode()).hexdigest()[:12]
    folder = Path(sys.prefix, "elsewhere", digest)
    install = [str(ROOT / "scripts/venv"), str(folder), str(LOCK), str(wheel)]
    given = {"PYTHON": python, "UV_NO_BUILD": "1"}  # a PC in a hall has no compiler
    subprocess.run(install, env=os.environ | given, check=True)
    return folder / "bin/nghitruong"
