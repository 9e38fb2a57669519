"""A snapshot gives the state that the journal gives, and never hides a change to it."""

import os
import pickle
from types import SimpleNamespace

import msgspec
import pytest

from bench.ballots import council, delegates, opening
from bench.long_sitting import acts
from db import journal, journal_checksum
from hub.app import snapshots
from hub.app.operations import create_session
from hub.app.snapshots import Snapshot, SnapshotStore
from hub.auth.keys import Key
from hub.batch import EMPTY_CHECKPOINT, BrokenJournal, replay_rows
from hub.clock import localtime
from nghitruong.app import snapshot_saver
from nghitruong.app.application import Application
from nghitruong.demo.story import Story, demonstration_plan, shift_dates
from tests.hub.served import a_hub

CHANGES = [
    "UPDATE event SET at = at + 1 WHERE number = 40",
    "UPDATE event SET actor = 'A99' WHERE number = 40",
    "UPDATE event SET command_id = 'x' WHERE number = 40",
    "UPDATE event SET name = 'x' WHERE number = 1",
    "UPDATE event SET body = CAST(replace(body, 'for', 'against') AS BLOB) WHERE number = 40",
    "UPDATE event SET salt = zeroblob(16) WHERE number = 40",
    "UPDATE event SET digest = zeroblob(32) WHERE number = 40",
    "UPDATE event SET number = 40.5 WHERE number = 40",
    "DELETE FROM event WHERE number = 40",
]


@pytest.fixture
def hub(tmp_path, monkeypatch):
    monkeypatch.setattr(journal_checksum, "CHUNK_SIZE", 16)
    with a_hub(tmp_path) as made:
        made.prepare(council(20), *opening(20)[:2], *acts(delegates(20), 1))
        yield made


@pytest.fixture
def store(hub):
    return SnapshotStore(hub.data, hub.engine, hub.doors.key)


def replayed(hub, count=None, session=1):
    with hub.engine.connect() as connection:
        rows = list(journal.read(connection, session))[:count]
    return replay_rows(session, EMPTY_CHECKPOINT, rows)[0]


def change(hub, statement):
    with hub.engine.begin() as connection:
        assert connection.exec_driver_sql(statement).rowcount


def started(hub):
    app = Application(hub.doors.settings)
    try:
        app.load()
        return app.meetings[1].processor.meeting
    finally:
        app.close()


def test_a_start_replays_only_the_events_after_the_snapshot(hub, store, monkeypatch):
    whole = replayed(hub).meeting
    store.save(1, replayed(hub, 50))
    read, starts = journal.read, []
    monkeypatch.setattr(journal, "read", lambda *args: starts.append(args[2]) or read(*args))
    assert started(hub) == whole
    assert starts == [50, whole.number - 1]  # the second read gives the tail its last row


def test_the_demonstrations_whole_story_survives_a_snapshot(hub, store):
    now = hub.clock.now()
    story = Story(shift_dates(demonstration_plan(), localtime(now)), now)
    number = create_session(hub.engine, story.tell).number
    checkpoint = replayed(hub, session=number)
    store.save(number, checkpoint)
    assert store.load(number) == checkpoint


@pytest.mark.parametrize("statement", CHANGES)
def test_a_journal_changed_under_a_snapshot_stops_the_start(hub, store, statement):
    store.save(1, replayed(hub))
    change(hub, statement)
    with pytest.raises(BrokenJournal):
        started(hub)


@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE event SET body = CAST(body AS TEXT) WHERE number = 40",
        "UPDATE event SET actor = CAST(actor AS BLOB) WHERE number = 40",
        "DELETE FROM event WHERE number > 60",
    ],
)
def test_other_types_and_a_shorter_journal_void_the_snapshot(hub, store, statement):
    store.save(1, replayed(hub))
    change(hub, statement)
    assert store.load(1) == EMPTY_CHECKPOINT


@pytest.mark.parametrize("statement", [CHANGES[4], "DELETE FROM event WHERE number > 60"])
def test_a_journal_changed_while_the_hub_runs_gets_no_snapshot(hub, store, statement):
    in_memory = replayed(hub)
    change(hub, statement)
    with pytest.raises(BrokenJournal):
        store.save(1, in_memory)


@pytest.mark.parametrize(
    "damage", [lambda _: b"", lambda it: it[:-9], lambda it: it.replace(b"A17", b"A71")]
)
def test_a_damaged_snapshot_is_ignored(hub, store, damage):
    store.save(1, replayed(hub))
    file = hub.data / "snapshots" / "session-1"
    file.write_bytes(damage(file.read_bytes()))
    assert started(hub) == replayed(hub).meeting


def test_another_key_or_version_ignores_the_snapshot(hub, store, monkeypatch):
    store.save(1, replayed(hub))
    assert SnapshotStore(hub.data, hub.engine, Key(bytes(32))).load(1) == EMPTY_CHECKPOINT
    monkeypatch.setattr(snapshots, "_rules_digest", lambda: b"later")
    assert SnapshotStore(hub.data, hub.engine, hub.doors.key).load(1) == EMPTY_CHECKPOINT


def test_even_a_signed_snapshot_names_no_function(hub, store):
    checkpoint, state = replayed(hub), pickle.dumps(os.getpid)
    store.save(1, checkpoint)
    checksum = journal_checksum.of_stored(hub.engine, 1, checkpoint.head.number)
    forged = Snapshot(checkpoint.head, state, store._sign(checkpoint.head, checksum, state))
    (hub.data / "snapshots" / "session-1").write_bytes(msgspec.msgpack.encode(forged))
    assert store.load(1) == EMPTY_CHECKPOINT


async def test_a_snapshot_waits_for_the_vote_and_goes_with_its_session(hub, store, monkeypatch):
    monkeypatch.setattr(snapshot_saver, "EVENTS_BETWEEN", 10)
    loaded = {1: SimpleNamespace(processor=replayed(hub, 40))}
    saver = snapshot_saver.SnapshotSaver(store, loaded)
    await saver.save_due()
    assert store.load(1) == EMPTY_CHECKPOINT
    loaded[1].processor = replayed(hub)
    await saver.save_due()
    assert store.load(1) == replayed(hub)
    loaded.clear()
    await saver.save_due()
    assert store.load(1) == EMPTY_CHECKPOINT
