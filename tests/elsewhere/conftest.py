"""The wheel, and its command as each Python installs it beside the lock."""

import hashlib
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.browsing import ROOT

PYTHONS = os.environ.get("PYTHONS", sys.executable).splitlines()
LOCK = ROOT / "requirements/run.txt"


def version_of(python: str) -> str:
    return subprocess.check_output([python, "--version"], text=True).strip().replace(" ", "-")


@pytest.fixture(scope="session")
def wheel(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> Path:
    folder = tmp_path_factory.mktemp("wheel")
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder)]
    subprocess.run(build, cwd=ROOT, check=True)
    [made] = folder.iterdir()
    return made


@pytest.fixture(params=PYTHONS, ids=version_of)
def installed(request: pytest.FixtureRequest, wheel: Path) -> Path:
    """The command; what a lock names is kept from run to run, the wheel is installed anew."""
    digest = hashlib.sha256(LOCK.read_bytes() + request.param.encode()).hexdigest()[:12]
    folder = Path(sys.prefix, "elsewhere", f"{version_of(request.param)}-{digest}")
    install = [str(ROOT / "scripts/venv"), str(folder), str(LOCK), "--force-reinstall", str(wheel)]
    # A PC in a hall has no compiler. Python itself compiles the few modules that a sitting loads.
    given = {"PYTHON": request.param, "PIP_ONLY_BINARY": ":all:", "PIP_COMPILE": "false"}
    subprocess.run(install, env=os.environ | given, check=True)
    return folder / "bin/nghitruong"
