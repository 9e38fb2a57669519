"""Today's code serves a released province's folder, and restores its backups."""

import io
import json
import sqlite3
from contextlib import closing
from random import Random

import pytest

from hub.auth import keys, recovery
from hub.record import encrypted_backups
from nghitruong.__main__ import main
from nghitruong.province import records_backup, settings
from nghitruong.province.council_tasks import prepare_council
from nghitruong.province.province import Province
from tests.nghitruong.cli.encrypted_backup_helpers import attach, back_up, damaged
from tests.releases.opening_helpers import unpack


@pytest.fixture(
    scope="module",
    params=[
        "0e26858e",
        pytest.param("f0fb27ca", marks=pytest.mark.slow),
        pytest.param("6befadfa", marks=pytest.mark.slow),
        pytest.param("e35f973cc", marks=pytest.mark.slow),
    ],
)
def folder(request, tmp_path_factory):
    return unpack(request.param, "province", tmp_path_factory.mktemp("released"))


def journal_of(data):
    with closing(sqlite3.connect(data / "live.sqlite3")) as record:
        return record.execute("SELECT meeting, digest FROM event ORDER BY 1, number").fetchall()


def test_every_council_keeps_its_state_and_opens(folder):
    councils = Province(settings.load(folder)).councils
    records = [council.record for council in councils.values()]
    assert [(it.name, it.organ_id, it.state, it.quota_mb) for it in records] == [
        ("huong-giang", "H99.01", "active", 5120),
        ("tan-phu", "H99.01.001", "active", 777),
        ("uu-loc", "H99.01.002", "suspended", 5120),
        ("phong-hai", "H99.01.003", "moved", 5120),
    ]
    assert len(councils["phong-hai"].record.token_digest) == 64
    for council in councils.values():
        assert prepare_council(council.load_settings()).title == council.record.title


@pytest.mark.parametrize(
    ("backup", "sheet", "sessions"),
    [
        pytest.param("backups/tan-phu/nghitruong-*[0-9]", "province", 1, id="packed"),
        pytest.param("backups/tan-phu", "province", 2, id="newest"),
        pytest.param("moves/phong-hai", "phong-hai", 0, id="moved"),
    ],
)
def test_a_backup_restores_with_its_recovery_code(
    folder, tmp_path, monkeypatch, backup, sheet, sessions
):
    code = json.loads((folder / "codes.json").read_bytes())[sheet]
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
    restored, original = tmp_path / "data", folder / "councils" / backup.split("/")[1] / "data"
    assert main(["restore", str(min(folder.glob(backup))), "--keys", "--data", str(restored)]) == 0
    assert len({session for session, _ in journal_of(restored)}) == sessions
    assert journal_of(restored) == [row for row in journal_of(original) if row[0] <= sessions]
    key = "keys/installation.key"
    assert (restored / key).read_bytes() == (original / key).read_bytes()


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(280)
def test_a_disk_without_the_provinces_records_is_restored(tmp_path, monkeypatch, capsys):
    lost, new = unpack("0e26858e", "province", tmp_path), tmp_path / "new"
    code = json.loads((lost / "codes.json").read_bytes())["province"]
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")

    def restore():
        monkeypatch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
        return main(["province", "restore", str(lost), "--data", str(new)])

    assert restore() == 2
    assert "Run nghitruong province init" in capsys.readouterr().err
    settings.create(new, settings.read_values(lost) | {"sockets_at": "sockets"})
    assert restore() == 0
    councils = Province(settings.load(new)).councils
    assert [(it.record.title, it.record.organ_id) for it in councils.values()] == [
        ("Hội đồng nhân dân tỉnh Hương Giang", "H99.01"),
        ("Hội đồng nhân dân xã Tân Phú", "H99.01.001"),
    ]
    assert journal_of(councils["tan-phu"].data) == journal_of(lost / "councils/tan-phu/data")


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(280)
def test_a_damaged_byte_costs_a_province_one_file_which_it_names(tmp_path, monkeypatch, capsys):
    lost, new = unpack("f0fb27ca", "province", tmp_path), tmp_path / "new"
    code = json.loads((lost / "codes.json").read_bytes())["province"]
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    old, data = settings.load(lost), lost / "councils/tan-phu/data"
    digest = attach(data, "thumbnail.webp", b"a page")
    recovery.start_encrypting(data / "keys")
    monkeypatch.setattr(
        "office.administration.admin.backups.operations.recovery.are_saved", lambda *_: True
    )
    newest = back_up(data, lost / "backups/tan-phu")
    recovery.save_keys(data / "keys", newest.parent, old.keys_dir)
    records_backup.save(old, [], code)
    store = encrypted_backups.folder_of(newest, keys.read_key(data / "keys")).files

    def restore():
        monkeypatch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
        assert main(["province", "restore", str(lost), "--data", str(new)]) == 0
        return capsys.readouterr().out

    saved = records_backup.folder_for(lost / "backups", code) / "records"
    with damaged(store.path(digest), Random(81)), damaged(saved, Random(81)):
        told = restore()
    assert f"damaged in its backup: {digest} (thumbnail.webp" in told
    assert "Councils that are back: 4 of 4" in told
    assert journal_of(new / "councils/tan-phu/data") == journal_of(data)
    assert restore() == "Already restored; nothing was changed.\n"


@pytest.mark.parametrize("release", ["f0fb27ca", "6befadfa", "e35f973cc"])
def test_the_provinces_own_backup_gives_back_its_settings_councils_and_trays(release, tmp_path):
    lost = unpack(release, "province", tmp_path)
    code = recovery.parse_code(json.loads((lost / "codes.json").read_bytes())["province"])
    saved = records_backup.read(lost / "backups", code)
    assert saved.settings == (lost / "province.toml").read_bytes()
    assert [(it.name, it.state, it.quota_mb) for it in saved.councils] == [
        ("huong-giang", "active", 5120),
        ("tan-phu", "active", 777),
        ("uu-loc", "suspended", 5120),
        ("phong-hai", "moved", 5120),
    ]
    [package] = saved.packages
    content = records_backup.read_package(lost / "backups", code, package)
    assert (package.tray, content) == ("H99.01.003", b"<letter>on its way</letter>")
