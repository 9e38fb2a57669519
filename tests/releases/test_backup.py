"""Today's code restores the backup that a released version made of one council."""

import io

import pytest

from nghitruong.__main__ import main
from tests.releases.opening_helpers import columns_of, rows_of, unpack
from tests.releases.papers_helpers import RELEASE


def stored_files(data):
    return {file.name: file.read_bytes() for file in data.glob("files/*/*")}


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(120)
def test_a_councils_backup_gives_back_its_rows_files_and_key(tmp_path, monkeypatch):
    backup, restored = unpack(RELEASE, "backup", tmp_path), tmp_path / "data"
    original = unpack(RELEASE, "papers/partly_signed", tmp_path)
    monkeypatch.setattr("sys.stdin", io.StringIO((backup / "code.txt").read_text()))
    assert main(["restore", str(backup / "disk"), "--keys", "--data", str(restored)]) == 0

    for name, table in (("live.sqlite3", "event"), ("office.sqlite3", "outgoing_paper")):
        columns = {table: columns_of(original / name)[table]}
        assert rows_of(restored / name, columns) == rows_of(original / name, columns)
    assert stored_files(restored) == stored_files(original) != {}
    key = "keys/installation.key"
    assert (restored / key).read_bytes() == (original / key).read_bytes()
    assert main(["verify", "--data", str(restored)]) == 0


@pytest.mark.no_cover
@pytest.mark.timeout(120)
@pytest.mark.parametrize("release", ["6befadfa", pytest.param("e35f973cc", marks=pytest.mark.slow)])
@pytest.mark.parametrize("files", [pytest.param(1, marks=pytest.mark.slow), 2])
def test_an_encrypted_backup_restores_with_its_recovery_code(release, files, tmp_path, monkeypatch):
    """The older backup, with one file, is stored only in blocks."""
    folder, restored = unpack(release, "backup", tmp_path), tmp_path / "new"
    original, backups = folder / "data", sorted(folder.glob("disk/nghitruong-*[0-9]"))
    on_disk = b"".join(file.read_bytes() for file in folder.glob("disk/**/*") if file.is_file())
    assert b"SQLite format" not in on_disk
    monkeypatch.setattr("sys.stdin", io.StringIO((folder / "code.txt").read_text()))
    assert main(["restore", str(backups[files - 1]), "--keys", "--data", str(restored)]) == 0

    events = {"event": columns_of(original / "live.sqlite3")["event"]}
    assert rows_of(restored / "live.sqlite3", events) == rows_of(original / "live.sqlite3", events)
    assert sorted(content.decode() for content in stored_files(restored).values()) == [
        f"Kính gửi Hội đồng nhân dân: {name}" for name in ("don-to-cao.txt", "tra-loi.txt")[:files]
    ]
    key = "keys/installation.key"
    assert (restored / key).read_bytes() == (original / key).read_bytes()
    assert main(["verify", "--data", str(restored)]) == 0


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(120)
@pytest.mark.parametrize("release", ["6befadfa", "e35f973cc"])
def test_a_council_that_encrypted_its_backups_goes_on_doing_so(release, tmp_path, monkeypatch):
    folder, restored = unpack(release, "backup", tmp_path), tmp_path / "new"
    assert main(["backup", "--data", str(folder / "data"), str(folder / "disk")]) == 0
    assert len(list(folder.glob("disk/nghitruong-*[0-9]"))) == 3
    assert list(folder.glob("disk/**/*.sqlite3")) == []
    monkeypatch.setattr("sys.stdin", io.StringIO((folder / "code.txt").read_text()))
    assert main(["restore", str(folder / "disk"), "--keys", "--data", str(restored)]) == 0
    assert stored_files(restored) == stored_files(folder / "data") != {}
