"""Whatever has happened to an installation, a backup that was called good restores from the sheet.

`HISTORY_SEEDS=30` tries more histories.
"""

import json
import os
import shutil
from itertools import count
from random import Random

import pytest
from sqlalchemy import select

from db.audit import audit
from db.engine import live_engine
from hub import settings
from hub.auth import keys, recovery
from hub.auth.key_history import register_key
from hub.auth.service import AuthService
from hub.record import backups
from office.kit.files.tables import attachments
from tests.nghitruong.cli.backup_histories_helpers import with_code
from tests.nghitruong.cli.encrypted_backup_helpers import attach
from tests.nghitruong.cli.office_backup_helpers import data as data
from tests.nghitruong.cli.office_backup_helpers import opened
from tests.nghitruong.cli.typed import asked, done, stopped

pytestmark = pytest.mark.slow

SEEDS = range(int(os.environ.get("HISTORY_SEEDS", "4")))
STEPS = 12


def start_hub(data):
    """Do to the keys what a starting hub does, and return its key."""
    engine = live_engine(data)
    key = keys.load_key(data / "keys")
    register_key(AuthService(engine, key, settings.load(data)), 1)
    engine.dispose()
    return key


def attached(data):
    with opened(data) as office, office.connect() as connection:
        return set(connection.scalars(select(attachments.c.name)))


class Council:
    """Acts as a technician does, and remembers what each good backup must give back."""

    def __init__(self, data, stick, random):
        self.data, self.stick, self.random = data, stick, random
        self.numbers = count()
        self.key = start_hub(data)
        self.paper = recovery.create_code(data / "keys")
        recovery.mark_printed(data / "keys")
        self.unconfirmed = ""
        self.disk_sheet = self.paper  # a disk keeps its code until the next backup to it
        self.is_encrypted = False
        self.good = {}
        self.plain = []

    def back_up(self):
        name = f"paper-{next(self.numbers)}"
        attach(self.data, name, name.encode())
        answer = asked("backup", "--data", self.data, self.stick, "--json")
        copy = self.stick / json.loads(done(answer))["copy"]
        assert backups.is_encrypted(copy) == self.is_encrypted
        if self.is_encrypted:  # it has replaced the plain ones that were not spared
            gone = [old for old in self.plain if not old.exists()]
            self.good = {old: self.good[old] for old in self.good if old not in gone}
        else:
            self.plain.append(copy)
        self.good[copy] = (attached(self.data), self.key.seal(name.encode()))
        self.disk_sheet = self.paper if self.is_encrypted else self.unconfirmed or self.paper

    def restore(self):
        """Go on with a new PC, whose hub has started once with a key of its own."""
        if self.good:
            copy = self.random.choice(list(self.good))
            self.data = self.restored(copy, on_used_pc=True)
            self.paper, self.unconfirmed = self.disk_sheet, ""
            self.is_encrypted = any(map(backups.is_encrypted, self.good))
            self.key = start_hub(self.data)

    def lose_key(self):
        for file in (self.data / "keys").glob("installation*.key"):
            file.unlink()
        self.key = start_hub(self.data)

    def bring_key_back(self):
        if self.good:
            with_code(self.disk_sheet, "restore", self.stick, "--keys-only", "--data", self.data)
            self.key = start_hub(self.data)
            assert all(self.key.can_unseal(sealed) for _, sealed in self.good.values())

    def replace_code(self):
        self.unconfirmed = recovery.create_code(self.data / "keys")
        if self.random.random() < 0.5:
            self.confirm_code()

    def confirm_code(self):
        recovery.mark_printed(self.data / "keys")
        self.paper, self.unconfirmed = self.unconfirmed or self.paper, ""

    def encrypt(self):
        self.confirm_code()
        recovery.start_encrypting(self.data / "keys")
        self.is_encrypted = True

    def restored(self, copy, *, on_used_pc=False):
        new = self.stick.with_name(f"pc-{next(self.numbers)}")
        if on_used_pc:
            keys.load_key(new / "keys")
        done(with_code(self.disk_sheet, "restore", copy, "--keys", "--data", new))
        names, sealed = self.good[copy]
        assert attached(new) == names
        assert keys.read_key(new / "keys").can_unseal(sealed)
        return new

    def play(self, *steps):
        for step in steps:
            print(step)
            getattr(self, step)()
        for copy in self.good:
            shutil.rmtree(self.restored(copy))


@pytest.mark.timeout(280)
@pytest.mark.parametrize("seed", SEEDS)
def test_every_good_backup_of_a_random_history_restores_from_the_sheet(data, stick, seed):
    random = Random(seed)
    weights = {"back_up": 4, "restore": 2, "lose_key": 2, "replace_code": 2, "encrypt": 2}
    weights |= {"confirm_code": 1, "bring_key_back": 1}
    steps = random.choices(list(weights), list(weights.values()), k=STEPS)
    Council(data, stick, random).play(*steps, "back_up")


@pytest.mark.parametrize(
    "history",
    [
        "encrypt back_up restore back_up lose_key back_up",
        "encrypt back_up lose_key replace_code confirm_code back_up",
    ],
)
def test_backups_from_before_and_after_a_lost_key_restore(data, stick, history):
    Council(data, stick, Random(0)).play(*history.split())


def test_a_folder_that_an_earlier_version_left_with_two_sets_of_keys_opens(data, stick):
    council = Council(data, stick, Random(0))
    council.play("encrypt", "back_up", "restore", "back_up")
    earlier = {file: file.read_bytes() for file in stick.glob("nghitruong.keys-*")}
    council.lose_key()
    for file in earlier:  # so that the new set does not take them in
        file.unlink()
    asked("backup", "--data", council.data, stick)
    for file, content in earlier.items():
        file.write_bytes(content)
    new = stick.with_name("new")
    done(with_code(council.paper, "restore", stick, "--keys", "--data", new))
    assert keys.read_key(new / "keys").fingerprint == council.key.fingerprint
    council.play()


def test_without_its_keys_folder_it_writes_nothing_until_one_step_brings_them_back(data, stick):
    council = Council(data, stick, Random(0))
    (data / "keys/authority.key").write_bytes(b"the one that tablets trust")
    council.play("encrypt", "back_up")
    attach(data, "later work", b"later work")
    shutil.rmtree(data / "keys")
    assert "--keys-only" in stopped(asked("backup", "--data", data, stick))
    start_hub(data)
    assert "no confirmed recovery sheet" in stopped(asked("backup", "--data", data, stick))
    assert len(backups.list_backups(stick)) == 1
    assert f"restore --data {data} --keys-only" in asked("doctor", "--data", data).stdout

    arguments = ("restore", stick.parent, "--keys-only", "--data", data)
    other = recovery.create_code(stick.with_name("other"))
    assert "does not open" in stopped(with_code(other, *arguments))
    (data / "keys/authority.key").write_bytes(b"made at the start")
    assert "Restart the hub" in done(with_code(council.paper, *arguments))
    assert (data / "keys/authority.key").read_bytes() == b"the one that tablets trust"
    assert "Nothing was changed" in done(with_code(council.paper, *arguments))
    assert "later work" in attached(data)
    assert "--keys-only" not in asked("doctor", "--data", data).stdout
    council.key = start_hub(data)
    council.play("bring_key_back", "back_up")


def test_backups_under_a_lost_key_and_sheet_are_kept_and_named_as_that(data, stick):
    council = Council(data, stick, Random(0))
    council.play("encrypt", "back_up")
    shutil.rmtree(data / "keys")
    start_hub(data)
    code = recovery.create_code(data / "keys")
    recovery.mark_printed(data / "keys")
    answer = asked("backup", "--data", data, stick, "--keep", "1")
    assert "a key that this installation has lost: 1" in answer.stderr
    assert "lacks office work" not in answer.stdout
    first = backups.list_backups(stick)[0].path
    arguments = ("restore", first, "--keys", "--data", stick.with_name("new"))
    assert "does not open" in stopped(with_code(code, *arguments))

    done(with_code(council.paper, "restore", stick, "--keys-only", "--data", data))
    done(asked("backup", "--data", data, stick))
    assert "does not open" in stopped(with_code(council.paper, *arguments))
    done(with_code(code, *arguments))


def test_the_log_names_the_sheets_holder_for_a_restore(data, stick):
    council = Council(data, stick, Random(0))
    council.play("back_up", "restore")
    engine = live_engine(council.data)
    with engine.connect() as connection:
        query = select(audit.c.actor).where(audit.c.detail.contains("backups.restore"))
        assert connection.scalars(query).all() == [f"sheet:{recovery.sheet_number(council.paper)}"]
    engine.dispose()
