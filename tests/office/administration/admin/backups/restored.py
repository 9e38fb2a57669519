"""Backs an office up and restores it on the command line, and serves what was restored."""

import json
import shutil
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from office.kit.database.engine import open_office
from tests.nghitruong.cli.typed import asked, done
from tests.office.backoffice import BackOffice


class Restores:
    def __init__(self, folder: Path, closings: ExitStack) -> None:
        self.disk, self.data = folder / "disk", folder / "data"
        self._closings = closings
        self.disk.mkdir()

    def back_up(self, house: BackOffice) -> str:
        data = house.doors.settings.data_dir
        answer = asked("backup", "--data", data, self.disk, "--json")
        house.later(60)
        return json.loads(done(answer))["copy"]

    def restore(self, backup: str, *options: str | Path) -> dict:
        """Return what the command reports, once the result has passed `verify`."""
        answer = asked("restore", backup, "--data", self.data, "--json", *options)
        done(asked("verify", "--data", self.data))
        return json.loads(done(answer))

    def in_place_of(self, house: BackOffice, backup: str) -> dict:
        """Restore over a copy of an office's folder."""
        shutil.copytree(house.doors.settings.data_dir, self.data)
        return self.restore(backup, "--replace")

    def serve(self, before: BackOffice) -> BackOffice:
        """Open the restored folder a minute later, with the keys that the office had."""
        shutil.copytree(before.doors.settings.keys_dir, self.data / "keys", dirs_exist_ok=True)
        house = self._closings.enter_context(closing(BackOffice(self.data, open_office(self.data))))
        house.now = before.later(60)
        return house


@pytest.fixture
def office_url():
    """These offices are folders: `BackOffice` keeps its accounts in SQLite anyway."""
    return ""


@pytest.fixture
def restores(tmp_path_factory):
    with ExitStack() as closings:
        yield Restores(tmp_path_factory.mktemp("restores"), closings)
