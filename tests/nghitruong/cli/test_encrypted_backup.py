"""An encrypted backup tells its finder nothing, and one damaged byte costs one file at most."""

import io
import json
import os
import shutil
from datetime import date
from hashlib import sha256
from random import Random

import pytest

from db.engine import LIVE_FILE, OFFICE_FILE, write
from hub import settings
from hub.auth import keys, recovery, restores
from hub.record import backups, disks, encrypted_backups
from hub.record.encryption import CHUNK_BYTES, EncryptedFiles
from office.kit.changes import change
from office.kit.files.content import save_file, storage_key
from office.oversight.centre.api_keys.keys import add as add_api_key
from office.oversight.centre.api_keys.keys import find_valid
from office.oversight.centre.api_keys.tables import api_keys
from office.sessions.documents.tables import documents, pages, renditions, versions
from tests.nghitruong.cli.encrypted_backup_helpers import attach, back_up, damaged, files_in
from tests.nghitruong.cli.office_backup_helpers import HOA, SCAN, everything, opened, work
from tests.nghitruong.cli.office_backup_helpers import data as data
from tests.nghitruong.cli.typed import asked, done, stopped

pytestmark = pytest.mark.slow

LETTER = "Kính gửi Hội đồng nhân dân".encode()


@pytest.fixture
def code(data):
    work(data)
    attach(data, "don-to-cao.txt", LETTER)
    made = recovery.create_code(data / "keys")
    recovery.mark_printed(data / "keys")
    return made


@pytest.fixture
def restore(monkeypatch, tmp_path):
    def run(source, code, *options):
        shutil.rmtree(tmp_path / "new", ignore_errors=True)
        monkeypatch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
        return asked("restore", source, "--keys", "--data", tmp_path / "new", *options)

    return run


def stored(data):
    return {file.name: file.read_bytes() for file in files_in(data / "files")}


def readable(stick):
    """Return which of the things that a finder might look for are in a name or a file."""
    found = b"".join(bytes(file.relative_to(stick)) + file.read_bytes() for file in files_in(stick))
    digest = sha256(LETTER).hexdigest().encode()
    wanted = (
        LETTER,
        SCAN[:40],
        b"don-to-cao",
        digest,
        b"SQLite format",
        b"floor",
        b"\x1f\x8b\x08\0\0",
    )
    return [text for text in wanted if text in found]


@pytest.mark.parametrize("size", [0, 1, 4096, CHUNK_BYTES - 1, CHUNK_BYTES, 2 * CHUNK_BYTES + 5])
def test_a_file_is_read_whole_or_not_at_all(tmp_path, size):
    store, content = EncryptedFiles(tmp_path, keys.Key(bytes(32))), Random(size).randbytes(size)
    store.put("a", io.BytesIO(content))
    assert b"".join(store.read("a")) == content
    assert store.has("a", size)
    sealed = store.path("a").read_bytes()
    store.put("b", io.BytesIO(b"another"))
    for wrong in (b"", sealed[:24], sealed[:-1], sealed[:-4113], store.path("b").read_bytes()):
        store.path("a").write_bytes(wrong)
        with pytest.raises(FileNotFoundError):
            list(store.read("a"))


def test_a_finder_reads_nothing_once_the_unencrypted_backups_are_gone(data, stick, code, restore):
    plain = back_up(data, stick)
    assert len(readable(stick)) == 6
    refusal = asked("backup", "--data", data, stick, "--remove-unencrypted")
    assert "Nothing was removed" in stopped(refusal)
    (upgrade := stick.with_name(disks.UPGRADE_FOLDER)).mkdir()
    before_upgrade = back_up(data, upgrade)
    recovery.start_encrypting(data / "keys")
    back_up(data, stick)
    assert (readable(stick), len(backups.list_backups(stick)), plain.exists()) == ([], 1, False)
    back_up(data, upgrade)
    done(restore(before_upgrade, code))
    back_up(data, upgrade, "--remove-unencrypted")
    assert (readable(upgrade), len(backups.list_backups(upgrade))) == ([], 2)

    new = stick.parent / "without-keys"
    assert "Add --keys" in stopped(asked("restore", stick, "--data", new))
    assert "confirmed the accounts" in done(restore(stick, code))


def test_a_plain_backup_with_work_that_the_record_lacks_is_spared(
    data, stick, code, restore, tmp_path
):
    first = back_up(data, stick)
    attach(data, "later", b"later")
    later = back_up(data, stick)
    done(restore(first, code))
    recovery.start_encrypting(tmp_path / "new/keys")
    back_up(tmp_path / "new", stick)
    assert not first.exists()
    done(restore(later, code))
    assert b"later" in stored(tmp_path / "new").values()


def test_backups_share_blocks_and_outlive_their_code_and_key(
    data, stick, code, restore, tmp_path, monkeypatch
):
    recovery.start_encrypting(data / "keys")
    first, before = back_up(data, stick), everything(data)
    size = sum(file.stat().st_size for file in files_in(stick))
    attach(data, "later", b"later")
    back_up(data, stick)
    grown = sum(file.stat().st_size for file in files_in(stick)) - size
    assert grown < (data / OFFICE_FILE).stat().st_size / 10

    keys.write_private(data / "keys" / keys.FILE, bytes(range(32)))
    back_up(data, stick)
    newer = recovery.create_code(data / "keys")
    last = back_up(data, stick)
    assert backups.is_encrypted(last)
    done(restore(last, code))  # the new sheet is not on paper yet
    recovery.mark_printed(data / "keys")
    back_up(data, stick)
    done(restore(first, newer))
    assert everything(tmp_path / "new") == before
    monkeypatch.setattr("sys.stdin", io.StringIO(newer))
    assert "Office: 4 changes" in done(asked("verify", "--data", first))


@pytest.mark.timeout(280)
@pytest.mark.parametrize("is_encrypted", [True, False])
def test_one_damaged_byte_costs_one_file_at_most(
    data, stick, code, restore, tmp_path, is_encrypted
):
    if is_encrypted:
        recovery.start_encrypting(data / "keys")
    newest, new = back_up(data, stick), tmp_path / "new"
    random, originals = Random(os.environ.get("DAMAGE_SEED", "81")), stored(data)
    losses, repaired = [], []
    for file in files_in(stick):
        with damaged(file, random):
            answer = restore(stick, code, "--json")
        assert answer.returncode == 0, (file, answer.stderr)
        told = json.loads(answer.stdout)
        lost = originals.keys() - stored(new).keys()
        assert (told["copy"], told["office"]["changes"]) == (str(newest), 4)
        assert stored(new).items() <= originals.items()
        assert len(lost) <= 1
        assert {name.split()[0] for name in told.get("damaged", [])} == lost
        losses += told.get("damaged", [])
        repaired += told.get("repaired", [])
        assert ("disk is damaged" in answer.stderr) == ("repaired" in told)
    assert sum(name.startswith("nghitruong.keys-") for name in repaired) == 2
    if is_encrypted:
        assert repaired.count(f"{newest.name}/manifest") == 2
        assert {LIVE_FILE, OFFICE_FILE} <= set(repaired)
    else:
        assert repaired.count(newest.name) == 3  # both databases and the list of files
    assert len(losses) == 2
    assert any("don-to-cao.txt" in name for name in losses)


def test_a_restore_names_a_damaged_page_by_its_document(data, stick, code, restore):
    with opened(data) as office:
        picture = save_file(office, settings.load(data), io.BytesIO(b"a page"), 1)
        with write(office) as connection:
            page = {"number": 1, "width": 1, "height": 1, "scanned": False, "paragraphs": []}
            document = {"session": 1, "item": "", "kind": "report", "number": "", "body": ""}
            version = {"number": 1, "state": "draft", "author": "", "added_at": 1, "reason": ""}
            for table, values in (
                (renditions, {"name": "bc.docx"}),
                (pages, page | {"rendition": 1, "picture": picture, "thumbnail": picture}),
                (documents, document | {"title": "Báo cáo ngân sách"}),
                (versions, version | {"document": 1, "rendition": 1}),
            ):
                connection.execute(table.insert().values(values))
    back_up(data, stick)
    with damaged(stick / backups.SHARED_FILES / storage_key(picture), Random(1)):
        assert f"{picture} (Báo cáo ngân sách, bc.docx)" in restore(stick, code).stderr


def test_a_council_that_lost_a_file_goes_on_backing_up(data, stick, code, restore, tmp_path):
    recovery.start_encrypting(data / "keys")
    store = encrypted_backups.folder_of(back_up(data, stick), keys.read_key(data / "keys")).files
    with damaged(store.path(storage_key(sha256(LETTER).hexdigest())), Random(1)):
        assert "don-to-cao.txt" in restore(stick, code).stderr
    (other := tmp_path / "other").mkdir()
    back_up(tmp_path / "new", other, "--move")
    assert len(backups.complete_backups(other)) == 1
    assert "don-to-cao.txt" in stopped(asked("verify", "--data", tmp_path / "new"))


def test_a_move_brings_its_recordings_also_after_an_hourly_backup(
    data, stick, code, restore, tmp_path
):
    recovery.start_encrypting(data / "keys")
    (data / "recordings").mkdir()
    (data / "recordings/floor.opus").write_bytes(b"the floor")
    back_up(data, stick, "--move")
    (data / "recordings/later.opus").write_bytes(b"after the move")
    back_up(data, stick)
    assert readable(stick) == []
    assert "no room: 1, the first is recordings/later.opus" in done(restore(stick, code))
    assert (tmp_path / "new/recordings/floor.opus").read_bytes() == b"the floor"
    assert (tmp_path / "new" / LIVE_FILE).exists()
    assert recovery.encrypts_backups(tmp_path / "new/keys")


def revoke_api_key(data, database=""):
    with opened(data, database) as office, change(office, HOA, 7) as tx:
        tx.update(api_keys, 1, revoked_on=date(2026, 12, 1))


@pytest.fixture
def api_key(data):
    with opened(data) as office, change(office, HOA, 6) as tx:
        add_api_key(tx, "secret", "Sở Y tế", "data")


@pytest.mark.usefixtures("api_key")
def test_a_restore_repeats_what_a_later_encrypted_backup_has_revoked(data, stick, code, restore):
    recovery.start_encrypting(data / "keys")
    first = back_up(data, stick)
    revoke_api_key(data)
    back_up(data, stick)
    assert "API key revoked: Sở Y tế" in done(restore(first, code))
    assert "API key revoked" not in done(restore(stick, code))


@pytest.mark.usefixtures("api_key")
@pytest.mark.parametrize("newer", ["database", pytest.param("dump", marks=pytest.mark.long)])
def test_a_restore_into_postgresql_follows_newer_data(data, stick, postgres, tmp_path, newer):
    first, second = (postgres.new_database(f"{newer}-{age}") for age in ("old", "new"))
    done(asked("copy", data, first))
    done(asked("backup", "--data", data, stick, DATABASE_URL=first))
    [dump] = stick.glob("*.dump")
    revoke_api_key(data, first)
    if newer == "dump":
        done(asked("backup", "--data", data, stick, DATABASE_URL=first))
    options = ("--newer", first) if newer == "database" else ()
    told = done(asked("restore", dump, "--data", tmp_path / "new", *options, DATABASE_URL=second))
    assert ("API key revoked: Sở Y tế" in told, "Not repeated" in told) == (True, False)
    with opened(data, second) as office, office.connect() as connection:
        assert find_valid(connection, "secret", "data") is None
        assert restores.is_waiting(office)  # one database has the tables of both
    done(asked("verify", "--data", tmp_path / "new", DATABASE_URL=second))


def test_a_postgresql_dump_is_encrypted_and_restores_into_both_databases(
    data, stick, code, restore, postgres, tmp_path, monkeypatch
):
    first, second = postgres.new_database("first"), postgres.new_database("second")
    before = everything(data)
    done(asked("copy", data, first))
    cluster = tmp_path / "cluster"
    shutil.copytree(data / "keys", cluster / "keys")
    recovery.start_encrypting(cluster / "keys")
    for _ in range(2):
        done(asked("backup", "--data", cluster, stick, DATABASE_URL=first))
    assert readable(stick) == []
    assert not any(backups.DUMP_BEGINS in file.read_bytes() for file in files_in(stick))

    done(restore(backups.list_backups(stick)[0].path, code))
    assert everything(tmp_path / "new") == before
    assert stored(tmp_path / "new") == stored(data)
    monkeypatch.setattr("sys.stdin", io.StringIO(code))
    done(asked("restore", stick, "--keys", "--data", tmp_path / "bare", DATABASE_URL=second))
    assert everything(tmp_path / "bare", second) == before
