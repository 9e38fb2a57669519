"""A scanner that was there and is gone is an outage, until somebody records that it was removed.

The scanner is our imitation of clamd, at a made-up place for Debian's socket.
"""

import shutil
from contextlib import contextmanager
from io import BytesIO

import pytest

from hub.auth.audit import entries
from hub.auth.service import Door
from hub.settings import Settings
from office.administration.admin.health.findings import PATH
from office.kit.files import scanner_memory, viruses
from office.kit.jobs import Retry
from tests.hub.auth.hall import ADMIN
from tests.nghitruong.cli.typed import asked, done
from tests.office.administration.admin.health.backup_evidence_helpers import row
from tests.office.administration.admin.health.health_helpers import house as house
from tests.office.administration.admin.health.health_helpers import result
from tests.support.scanner import MARK, imitation

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def machine(tmp_path, monkeypatch):
    monkeypatch.setattr(viruses, "DEBIAN_SOCKET", tmp_path / "clamd.ctl")
    monkeypatch.setattr(scanner_memory, "MACHINE_ID", tmp_path / "machine-id")
    scanner_memory.MACHINE_ID.write_text("first\n")


@contextmanager
def running():
    with imitation() as address:
        viruses.DEBIAN_SOCKET.symlink_to(address)
        yield
        viruses.DEBIAN_SOCKET.unlink()


def is_held_up(settings):
    try:
        return not viruses.scan(settings, BytesIO(MARK))
    except Retry:
        return True


def test_an_administrator_ends_the_outage_by_recording_the_removal(house):
    settings, admin = house.doors.settings, house.signed_in(ADMIN, Door.DESK)
    assert not is_held_up(settings)
    with running():
        assert row(house, "virus_scan").verdict == "met"
        assert f"{PATH}/scanner" not in admin.open(PATH).text
    assert is_held_up(settings)
    assert result(house, "scanner") == "problem scanner_gone"
    assert row(house, "virus_scan").verdict == "not_met"

    assert f'href="{PATH}/scanner"' in admin.open(PATH).text
    admin.open(f"{PATH}/scanner")
    admin.send(f"{PATH}/scanner")
    entry = entries(house.doors)[0]
    assert (entry.actor, entry.detail) == (ADMIN, {"what": "health.scanner_removed"})
    assert not is_held_up(settings)
    assert result(house, "scanner") == "unused scanner_unused"
    assert row(house, "virus_scan").verdict == "not_met"

    with running():
        assert result(house, "scanner") == "ok scanner_ok"
    assert is_held_up(settings)


def test_another_machine_does_not_expect_the_scanner(house, tmp_path_factory):
    settings = house.doors.settings
    stick, restored, copied = (tmp_path_factory.mktemp(name) for name in ("a", "b", "c"))
    with running():
        viruses.scan(settings, BytesIO(b"clean"))
    done(asked("backup", "--data", settings.data_dir, stick))
    done(asked("restore", stick, "--data", restored))
    assert not is_held_up(Settings(data_dir=restored))
    shutil.copy(settings.data_dir / scanner_memory.FILE, copied)
    assert is_held_up(Settings(data_dir=copied))
    scanner_memory.MACHINE_ID.write_text("second\n")
    assert not is_held_up(Settings(data_dir=copied))


@pytest.mark.parametrize(
    ("folder", "values", "is_removed_for_all"),
    [
        ("{}", {"database_url": "postgresql:///unused"}, True),
        ("councils/{}/data", {"province_socket": "unused"}, False),
    ],
)
def test_the_processes_of_one_machine_share_the_memory(
    tmp_path, folder, values, is_removed_for_all
):
    one, other = (Settings(data_dir=tmp_path / folder.format(name), **values) for name in "ab")
    with running():
        viruses.scan(one, BytesIO(b"clean"))
    assert is_held_up(other)
    scanner_memory.note_removed(other)
    assert (is_held_up(one), is_held_up(other)) == (not is_removed_for_all, False)
