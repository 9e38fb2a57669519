"""`deploy/backup` explains itself, and says where a copy has really gone."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.nghitruong.cli.typed import ENVIRONMENT, done, stopped
from tests.support.pace import PATIENCE

SCRIPT = Path(__file__).parents[3] / "deploy" / "backup"

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


def script(data: Path, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    places = {"DATA": str(data), "NGHITRUONG": str(Path(sys.executable).with_name("nghitruong"))}
    return subprocess.run(
        [SCRIPT, *arguments],
        env=os.environ | ENVIRONMENT | places,
        capture_output=True,
        text=True,
        timeout=PATIENCE,
        check=False,
    )


def test_it_says_how_it_is_used(tmp_path: Path) -> None:
    assert done(script(tmp_path, "--help")).startswith("usage: nghitruong backup")
    assert stopped(script(tmp_path)).startswith("usage: nghitruong backup")


def test_it_says_that_it_made_the_folder_and_on_which_disk(folder: Path, tmp_path: Path) -> None:
    mistyped = tmp_path / "media" / "ubs"
    assert script(folder, mistyped, "--max-age", "24").returncode == 1
    assert not mistyped.exists()
    told = script(folder, mistyped, "--keep", "2")
    assert (told.returncode, f"no folder {mistyped}, so it was made" in told.stderr) == (0, True)
    assert "record's own disk" in told.stdout
    assert "record's own disk" in done(script(folder, "--keep", "2", mistyped))
