"""A council moves between machines with its recordings, keys and portable settings."""

import io
import json
import shutil
from hashlib import sha256

import pytest

from db.engine import LIVE_FILE, live_engine, write
from db.migrate import upgrade
from hub import settings
from hub.auth import recovery
from hub.auth.audit import ActingUser
from hub.auth.keys import load_key
from hub.record import disks
from hub.record.backups import list_backups
from nghitruong.cli import load_office_settings
from nghitruong.cli.recovery import install_confirmed
from office.administration.admin.backups import extras, restoring
from office.kit.stored_settings import store
from tests.nghitruong.cli.office_backup_helpers import opened
from tests.nghitruong.cli.typed import asked, done, stopped

pytestmark = pytest.mark.slow

RECORDINGS = {"1/s%3A1/floor.opus": b"floor", "1/s%3A1/made/speech-1.mp3": b"clip", "2/empty": b""}
CLIP = sha256(b"clip").hexdigest()
PROVINCE = {"NGHITRUONG_PROVINCE_SOCKET": "workers.sock"}
EXCHANGE = {
    "exchange_organ_id": "H01.23",
    "exchange_protocol": "simple",
    "exchange_url": "http://truc.tinh.example",
    "exchange_allow_http": True,
    "exchange_token": "a-token",
}


@pytest.fixture
def data(hub):
    hub.prepare()
    hub.engine.dispose()
    recovery.create_code(hub.doors.settings.keys_dir)
    for name, content in RECORDINGS.items():
        file = hub.data / "recordings" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
    with opened(hub.data) as office, write(office) as connection:
        store.save(connection, hub.doors.settings, {"portal_origin": "https://old.example"})
    return hub.data


@pytest.fixture
def restore(data, monkeypatch):
    def run(source, target, *options, **environment):
        monkeypatch.setattr("sys.stdin", io.StringIO(recovery.read_code(data / "keys")))
        return asked("restore", source, "--keys", "--data", target, *options, **environment)

    return run


def move(data, folder, *options):
    folder.mkdir(parents=True, exist_ok=True)
    return asked("backup", folder, "--move", "--data", data, *options)


def write_settings(data, **values):
    lines = (f"{name} = {json.dumps(value)}\n" for name, value in values.items())
    (data / settings.FILE).write_text("".join(lines))


def recordings(data):
    folder = data / "recordings"
    files = (file for file in folder.rglob("*") if file.is_file())
    return {str(file.relative_to(folder)): file.read_bytes() for file in files}


def test_the_browser_restores_recordings_keys_and_the_exchange(data, stick, tmp_path, monkeypatch):
    write_settings(data, **EXCHANGE)
    done(move(data, stick / "xa"))
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(stick, 1, 1)])
    pc = settings.Settings(data_dir=tmp_path / "pc", files_spare_mb=0)
    pc.data_dir.mkdir()
    engine = live_engine(pc.data_dir)
    upgrade(engine)
    engine.dispose()
    source, keys = restoring.unlock(restoring.find_sources(pc), recovery.read_code(data / "keys"))
    preparation = restoring.Preparation(pc, source, keys, ActingUser("C1", ""))
    preparation.run()
    assert (preparation.error, preparation.extras) == (None, (3, [], True, ()))
    assert preparation.skipped_settings == ["portal_origin"]
    assert recordings(pc.data_dir) == {}
    preparation.confirm(replace_accounts=False)
    install_confirmed(pc)

    assert recordings(pc.data_dir) == RECORDINGS
    assert load_key(pc.keys_dir).fingerprint == load_key(data / "keys").fingerprint
    restored = load_office_settings(pc.data_dir)
    assert {name: getattr(restored, name) for name in EXCHANGE} == EXCHANGE
    assert restored.portal_origin == ""


def test_the_code_finds_its_folder_and_a_later_backup_keeps_the_recordings(
    data, stick, tmp_path, restore
):
    own, other = stick / disks.FOLDER / "own", stick / disks.FOLDER / "other"
    (data / "recordings/link").symlink_to(data / LIVE_FILE)
    done(move(data, own))
    done(asked("backup", own, "--data", data))
    newer = other / "nghitruong-20990101T000000"
    shutil.copytree(list_backups(own)[-1].path, newer)
    assert "several folders" in stopped(asked("restore", stick, "--data", tmp_path / "new"))
    assert str(list_backups(own)[-1].path) in done(restore(stick, tmp_path / "new"))
    assert recordings(tmp_path / "new") == RECORDINGS

    done(asked("backup", own, "--keep", "1", "--data", data))
    assert [file.name for file in own.glob("*.extras")] == [extras.SHARED]
    assert list((own / extras.SHARED).iterdir()) == []


def test_an_ordinary_backup_has_no_recordings_and_keeps_the_portal(data, stick, tmp_path, restore):
    done(asked("backup", stick, "--data", data))
    done(restore(stick, tmp_path / "new"))
    assert list(stick.glob("*.extras")) == []
    assert load_office_settings(tmp_path / "new").portal_origin == "https://old.example"


def test_a_move_needs_a_code_and_a_folder_of_its_own(data, stick):
    (stick / recovery.SEALED_FILE.format("another")).touch()
    assert "backups of another council" in stopped(move(data, stick))
    (data / "keys" / recovery.CODE_FILE).unlink()
    assert "no recovery code" in stopped(move(data, stick / "own"))
    assert list_backups(stick) == list_backups(stick / "own") == []


def test_a_bad_disk_leaves_no_backup_that_lacks_recordings(data, stick, monkeypatch):
    monkeypatch.setattr(extras.shutil, "copyfile", lambda _, target: target.write_bytes(b"other"))
    assert "can't be read back" in move(data, stick).stderr
    assert list_backups(stick) == list((stick / extras.SHARED).iterdir()) == []


def test_a_damaged_recording_is_named_and_the_next_move_repairs_it(data, stick, tmp_path, restore):
    done(move(data, stick))
    (stick / extras.SHARED / CLIP).write_bytes(b"clap")
    told = restore(stick, tmp_path / "other")
    assert (told.returncode, "speech-1.mp3" in told.stderr) == (0, True)
    assert len(recordings(tmp_path / "other")) == 2
    (stick / extras.SHARED / CLIP).unlink()  # as in a folder that was copied in part
    new = tmp_path / "new"
    assert "speech-1.mp3" in stopped(restore(stick, new))
    assert not (new / LIVE_FILE).exists()
    assert recordings(new) == {}
    assert restore(stick, new, "--damaged-office").returncode == 0
    assert len(recordings(new)) == 2

    done(move(data, stick))
    (new / "recordings/2/empty").write_bytes(b"grown")
    done(restore(stick, new, "--replace"))
    assert recordings(new) == RECORDINGS | {"2/empty": b"grown"}


def test_a_list_leads_nowhere_but_to_the_recordings(data, stick, tmp_path):
    done(move(data, stick))
    names = ["recordings/../out", "/out", "recordings//out", "settings.toml", "recordings"]
    entries = [{"name": name, "digest": CLIP, "size": 4, "modified_ns": 0} for name in names]
    next(stick.glob("nghitruong-*.extras")).write_text(json.dumps(entries))
    pc = settings.Settings(data_dir=tmp_path / "pc", files_spare_mb=0)
    assert extras.stage(list_backups(stick)[0].path, pc, tmp_path) == (0, names, False, ())


def test_a_shared_server_takes_no_path_program_or_address(data, stick, tmp_path, restore):
    foreign = {
        "files_at": str(tmp_path / "elsewhere"),
        "media_janus": ["dummy"],
        "sms_url": "http://127.0.0.1:1/sms",
        "smtp_security": "none",  # the server's password would go out unencrypted
    }
    write_settings(data, offline_hours=5, **foreign)
    done(asked("backup", stick, "--data", data))
    new = tmp_path / "new"
    said = done(restore(stick, new, **PROVINCE, NGHITRUONG_SMTP_PASSWORD="secret"))
    assert ", ".join([*foreign, "portal_origin"]) in said
    assert (new / settings.FILE).read_text() == "offline_hours = 5\n"
    assert load_office_settings(new).portal_origin == ""

    file = list_backups(stick)[0].path / settings.FILE
    file.unlink()
    file.symlink_to(data / settings.FILE)
    assert "symbolic link" in stopped(restore(stick, tmp_path / "linked", **PROVINCE))
