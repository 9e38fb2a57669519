"""A backup succeeds whatever the office does between the copy of its tables and of its files."""

import io
import json
from random import Random

import pytest
from sqlalchemy import select

from db.engine import write
from hub import settings as hub_settings
from hub.auth import recovery
from hub.record.backups import SHARED_FILES
from office.administration.admin.backups import extras
from office.kit.changes import change
from office.kit.database import backup, backup_files
from office.kit.files.content import inspect_file, register_files, save_file, storage_key
from office.kit.files.maintenance import is_needed
from office.kit.files.store import open_store
from office.kit.files.tables import attachments, files
from office.sessions.documents.pipeline.erasure import discard, erase
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.tables import renditions
from tests.hub.served import closed_port
from tests.nghitruong.cli.office_backup_helpers import HOA, opened
from tests.nghitruong.cli.typed import asked, done, stopped

pytestmark = pytest.mark.slow


class Office:
    """Does to files what conversions, uploads and erasures do."""

    def __init__(self, engine, settings):
        self.engine, self.settings = engine, settings
        self.count = 0

    def save(self):
        self.count += 1
        return save_file(self.engine, self.settings, io.BytesIO(b"file %d" % self.count), 1)

    def attach(self, digest):
        with change(self.engine, HOA, 1) as tx:
            tx.insert(attachments, table_name="unit", row_id="1", file=digest, name="a", added_at=1)
        return digest

    def begin_conversion(self):
        source, pdf = self.save(), self.save()
        with write(self.engine) as connection:
            new = renditions.insert().values(name="a.docx", state="working", source=source)
            id = connection.scalar(new.returning(renditions.c.id))
            connection.execute(unfinished.insert().values(rendition=id, job=0, pdf=pdf))
        return id, source

    def end_conversions(self):
        with write(self.engine) as connection:
            pdfs = connection.scalars(unfinished.delete().returning(unfinished.c.pdf)).all()
        discard(self.engine, self.settings, pdfs)

    def begin_upload(self):
        self.count += 1
        with write(self.engine) as connection:
            register_files(connection, [inspect_file(io.BytesIO(b"half %d" % self.count), 1)])

    def erase(self, rendition):
        erase(self.engine, self.settings, rendition)

    def needed(self):
        with self.engine.connect() as connection:
            return set(connection.scalars(select(files.c.digest).where(is_needed())))

    def run(self, command, *arguments, **environment):
        environment["DATABASE_URL"] = self.settings.database_url
        return asked(command, "--data", self.settings.data_dir, *arguments, **environment)


@pytest.fixture
def office(hub, request):
    database = ""
    if getattr(request, "param", "") == "postgres":
        database = request.getfixturevalue("postgres").new_database("races")
        done(asked("copy", hub.data, database))
    with opened(hub.data, database) as engine:
        yield Office(engine, hub_settings.load(hub.data, database_url=database, files_spare_mb=0))


@pytest.fixture
def meanwhile(monkeypatch):
    """A list of acts. The next one happens each time that the tables have been copied."""
    acts, extract = [], backup.extract

    def extract_and_act(*arguments):
        extract(*arguments)
        if acts:
            acts.pop(0)()

    monkeypatch.setattr(backup, "extract", extract_and_act)
    return acts


def back_up(office, stick):
    return json.loads(done(office.run("backup", stick, "--json")))["copy"]


def stored(folder):
    return {file.name for file in folder.glob("??/*")}


def restored_files(copy, target):
    done(asked("restore", "--data", target, copy))
    done(asked("verify", "--data", target))
    return stored(target / "files")


@pytest.mark.parametrize(
    "office", ["sqlite", pytest.param("postgres", marks=pytest.mark.long)], indirect=True
)
def test_a_conversion_ends(office, stick, meanwhile, tmp_path):
    _, source = office.begin_conversion()
    meanwhile.append(office.end_conversions)
    assert restored_files(back_up(office, stick), tmp_path / "new") == {source}


def test_conversions_never_stop(office, stick, meanwhile):
    office.begin_conversion()
    meanwhile += [lambda: (office.end_conversions(), office.begin_conversion())] * 20
    copy = back_up(office, stick)
    meanwhile.clear()
    done(asked("verify", "--data", copy))


@pytest.mark.parametrize("backed_up_before", [False, True])
def test_an_erased_file_does_not_come_back(office, stick, meanwhile, tmp_path, backed_up_before):
    rendition, secret = office.begin_conversion()
    office.attach(secret)  # this row outlasts the erasure
    kept = office.attach(office.save())
    if backed_up_before:
        back_up(office, stick)
    meanwhile.append(lambda: office.erase(rendition))
    assert restored_files(back_up(office, stick), tmp_path / "new") == {kept}
    done(office.run("verify"))
    done(office.run("backup", stick, "--keep", "1"))
    assert stored(stick / SHARED_FILES) == {kept}


def test_a_file_that_is_erased_just_after_its_copy_leaves_the_disk(office, stick, monkeypatch):
    rendition, _ = office.begin_conversion()
    copy = backup_files.FileCopier.copy

    def copy_and_erase(*arguments):
        lost = copy(*arguments)
        office.erase(rendition)
        return lost

    monkeypatch.setattr(backup_files.FileCopier, "copy", copy_and_erase)
    back_up(office, stick)
    assert stored(stick / SHARED_FILES) == set()


def test_a_lost_file_is_damage_also_while_others_go(office, stick, meanwhile):
    office.begin_conversion()
    lost = office.attach(office.save())
    open_store(office.settings).delete(storage_key(lost))
    meanwhile.append(office.end_conversions)
    assert "missing, changed" in stopped(office.run("backup", stick))


def test_a_store_that_is_away_is_no_damage(office, stick, tmp_path):
    office.attach(office.save())
    with closed_port() as port:
        given = {"ENDPOINT": f"http://127.0.0.1:{port}", "BUCKET": "b"}
        given |= {"ACCESS_KEY": "dummy", "SECRET_KEY": "dummy"}
        bucket = {f"NGHITRUONG_S3_{name}": value for name, value in given.items()}
        for store in (bucket, {"NGHITRUONG_FILES_AT": str(tmp_path / "unmounted")}):
            told = office.run("backup", stick, **store)
            assert (told.returncode, "can't be reached" in told.stderr) == (3, True)


def test_recordings_may_grow_and_go_during_a_move(office, stick, monkeypatch):
    recovery.create_code(office.settings.keys_dir)
    office.settings.recordings_dir.mkdir()
    floor, gone = (office.settings.recordings_dir / name for name in ("floor", "gone"))
    floor.write_bytes(b"flo")
    gone.write_bytes(b"clip")
    copyfile = extras.shutil.copyfile

    def change_and_write(*arguments):
        with floor.open("ab") as file:
            file.write(b"or")
        gone.unlink()
        return copyfile(*arguments)

    monkeypatch.setattr(extras.shutil, "copyfile", change_and_write)
    done(office.run("backup", stick, "--move"))
    assert [file.read_bytes() for file in (stick / extras.SHARED).iterdir()] == [b"flo"]


@pytest.mark.parametrize(
    "seed", [1, *(pytest.param(n, marks=pytest.mark.long) for n in range(2, 9))]
)
def test_random_work(office, stick, meanwhile, tmp_path, seed):
    chance, begun, erased = Random(seed), [], set()

    def erase_one():
        if begun:
            rendition, source = begun.pop(chance.randrange(len(begun)))
            office.erase(rendition)
            erased.add(source)

    def work():
        acts = [
            lambda: begun.append(office.begin_conversion()),
            lambda: begun and office.attach(chance.choice(begun)[1]),
            lambda: office.attach(office.save()),
            office.end_conversions,
            office.begin_upload,
            erase_one,
        ]
        for act in chance.choices(acts, [3, 1, 1, 2, 1, 2], k=5):
            act()

    for number in range(2):
        work()
        before = office.needed()
        meanwhile += [work] * chance.randint(1, backup_files.FRESH_ATTEMPTS)
        copy = back_up(office, stick)
        meanwhile.clear()
        restored = restored_files(copy, tmp_path / str(number))
        assert restored >= before & office.needed()
        assert restored.isdisjoint(erased)
