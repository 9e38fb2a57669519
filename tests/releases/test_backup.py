"""Today's code restores the backup that a released version made of one council."""

import io

import pytest

from nghitruong.__main__ import main
from tests.releases.test_opening import columns_of, rows_of, unpack
from tests.releases.test_papers import RELEASE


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
