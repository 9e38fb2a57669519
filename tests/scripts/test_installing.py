"""What a lock names can be installed on any day, whatever has been released since."""

from __future__ import annotations

import hashlib
import os
import subprocess
import zipfile
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
ABOUT = "Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n{more}"
TAGS = "Wheel-Version: 1.0\nGenerator: tests\nRoot-Is-Purelib: true\nTag: py3-none-any\n"

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


def released(index: Path, name: str, version: str, more: str = "") -> str:
    """Put a package into an index of our own; return its line in a lock."""
    file, about = index / f"{name}-{version}-py3-none-any.whl", f"{name}-{version}.dist-info"
    with zipfile.ZipFile(file, "w") as wheel:
        wheel.writestr(f"{name}.py", f"version = {version!r}\n")
        wheel.writestr(f"{about}/METADATA", ABOUT.format(name=name, version=version, more=more))
        wheel.writestr(f"{about}/WHEEL", TAGS)
        wheel.writestr(f"{about}/RECORD", "")
    return f"{name}=={version} --hash=sha256:{hashlib.sha256(file.read_bytes()).hexdigest()}\n"


def test_a_lock_installs_the_day_after_a_release_of_what_it_names_by_an_extra(
    tmp_path: Path,
) -> None:
    index, lock, made = tmp_path / "index", tmp_path / "lock.txt", tmp_path / "made"
    index.mkdir()
    outer = released(index, "outer", "1.0", "Requires-Dist: inner[more]\n")
    lock.write_text(outer + released(index, "inner", "1.0", "Provides-Extra: more\n"))
    released(index, "inner", "1.1", "Provides-Extra: more\n")
    ours = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(index), "PIP_CONFIG_FILE": os.devnull}
    script = str(ROOT / "scripts/venv")
    subprocess.run([script, str(made), str(lock)], env=os.environ | ours, check=True, timeout=200)
    asked = [str(made / "bin/python"), "-c", "import inner, outer; print(inner.version)"]
    assert subprocess.run(asked, capture_output=True, text=True, check=True).stdout == "1.0\n"
