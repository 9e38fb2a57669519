"""A backup belongs to one installation: no other writes beside it, prunes it or takes it."""

import io
import json
import shutil
from pathlib import Path

import pytest

from hub.auth import keys, recovery
from hub.record import backups, installations
from hub.record.choosing import choose_backup
from hub.settings import Settings
from tests.nghitruong.cli.backup_owner_helpers import back_up, install, serve
from tests.nghitruong.cli.typed import asked, done, stopped

pytestmark = pytest.mark.slow


def as_earlier_release(folder: Path, *data: Path) -> list[Path]:
    """Back up as releases did that neither asked whose a folder is nor noted it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(installations, "claim_folder", lambda *_: installations.Installation())
        patch.setattr(installations, "backups_of", lambda _, found: list(found))
        return [back_up(each, folder) for each in data]


def contents(folder: Path) -> dict[Path, bytes]:
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def names(folder: Path) -> list[Path]:
    return [backup.path for backup in backups.list_backups(folder)]


@pytest.fixture
def real(tmp_path):
    return install(tmp_path / "real")


@pytest.fixture
def restore(monkeypatch):
    def run(source, target, code, *options):
        monkeypatch.setattr("sys.stdin", io.StringIO(code))
        return asked("restore", source, "--keys", "--json", "--data", target, *options)

    return run


@pytest.mark.parametrize("noted", [True, False])
def test_another_installation_changes_and_counts_nothing(real, stick, tmp_path, noted):
    _ = back_up(real, stick) if noted else as_earlier_release(stick, real, real)
    before = contents(stick)
    other = install(tmp_path / "other")
    said = stopped(asked("backup", "--data", other, "--keep", "1", stick))
    assert "another installation" in said
    assert "no proven copy" in said
    assert contents(stick) == before
    assert asked("backup", "--data", other, "--max-age", "1", stick).returncode == 1
    assert asked("backup", "--data", real, "--max-age", "1", stick).returncode == 0


def test_an_empty_record_with_the_same_keys_is_another_installation(real, stick, tmp_path):
    back_up(real, stick)
    shutil.copytree(real / "keys", tmp_path / "empty/keys")
    serve(tmp_path / "empty")
    assert "another installation" in stopped(asked("backup", "--data", tmp_path / "empty", stick))


def test_a_restored_installation_with_a_new_key_goes_on_in_its_folder(real, stick, tmp_path):
    folder = stick / installations.folder_name(Settings(data_dir=real), stick)
    folder.mkdir()
    back_up(real, folder)
    (real / "keys" / keys.FILE).write_bytes(b"k" * keys.TOKEN_BYTES)
    serve(real)
    assert installations.folder_name(Settings(data_dir=real), stick) == folder.name
    new = tmp_path / "new"
    done(asked("restore", "--data", new, folder))
    serve(new)  # without the old keys, so it makes another
    assert [back_up(new, folder, "--keep", "1")] == names(folder)


def test_a_restore_takes_over_the_timer_of_the_empty_installation(real, stick, tmp_path, restore):
    back_up(real, stick)
    timer = tmp_path / "timer"
    timer.mkdir()
    new = install(tmp_path / "new", in_use=False)
    back_up(new, timer)
    done(restore(stick, new, recovery.read_code(real / "keys")))
    assert back_up(new, timer) == choose_backup(timer).path


def test_two_installations_go_on_in_a_folder_of_an_earlier_release(real, stick, tmp_path, restore):
    other = install(tmp_path / "other")
    _, packed, _, whole = as_earlier_release(stick, real, other, real, other)
    taken = back_up(real, stick, "--keep", "1")
    assert names(stick) == [packed, whole, taken]
    assert not backups.is_packed(whole)
    done(asked("verify", "--data", packed))

    said = stopped(asked("restore", "--data", tmp_path / "unsure", stick))
    assert str(whole) in said
    assert str(taken) in said
    rolled_back = asked("restore", "--data", other, "--replace", "--json", stick)
    assert json.loads(rolled_back.stdout)["copy"] == str(whole)
    code = recovery.read_code(other / "keys")
    assert json.loads(done(restore(stick, tmp_path / "new", code)))["copy"] == str(whole)
    assert "does not open" in stopped(restore(taken, tmp_path / "wrong", code))


def test_a_code_that_opens_both_takes_the_council_that_was_in_use(real, stick, tmp_path):
    empty = install(tmp_path / "empty", in_use=False)
    _, newest, _ = as_earlier_release(stick, real, real, empty)
    code = recovery.create_code(tmp_path / "province")
    (empty / "keys/authority.key").write_bytes(b"so that its set of keys is the larger")
    for data in (real, empty):
        recovery.save_keys(data / "keys", stick, tmp_path / "province")
    choice = choose_backup(stick, code, installations.installation_of(Settings(data_dir=empty)))
    assert choice.path == newest
    assert choice.key_files[keys.FILE] == (real / "keys" / keys.FILE).read_bytes()
