"""Writers get the office's lock in turn, and a command waits for it."""

import fcntl
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from sqlalchemy.exc import OperationalError

from db import postgres, waiting
from db.engine import OFFICE_FILE, office_engine, write, write_rows
from db.faults import is_busy
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


def somebody_waits(folder) -> bool:
    with open(folder / f"{OFFICE_FILE}-wal") as wal:
        try:
            fcntl.flock(wal, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


@pytest.mark.parametrize("transaction", [write, write_rows])
def test_a_waiting_writer_goes_before_a_jobs_next_piece(tmp_path, monkeypatch, transaction):
    monkeypatch.setattr(waiting, "YIELD_SECONDS", PATIENCE)
    engine, order = office_engine(tmp_path), []

    def save():
        with transaction(engine):
            order.append("clerk")

    with write(engine) as connection:
        connection.exec_driver_sql("CREATE TABLE filler (content)")
    with ThreadPoolExecutor() as pool:
        for _ in range(3):
            with write(engine):
                order.append("job")
                pool.submit(save)
                wait_until(lambda: somebody_waits(tmp_path), PATIENCE)
    assert order == ["job", "clerk"] * 3


def test_a_suspended_waiter_stops_nobody(tmp_path, monkeypatch):
    monkeypatch.setattr(waiting, "YIELD_SECONDS", 0.01)
    engine = office_engine(tmp_path)
    with write(engine) as connection:
        connection.exec_driver_sql("CREATE TABLE filler (content)")
    with waiting.in_turn(str(tmp_path / OFFICE_FILE)), write(engine) as connection:
        assert somebody_waits(tmp_path)
        assert connection.exec_driver_sql("INSERT INTO filler VALUES (1)").rowcount == 1


@pytest.fixture
def impatient(tmp_path, office_url, monkeypatch):
    monkeypatch.setattr(postgres, "OFFICE_WAIT_MS", 20)
    engine = office_engine(tmp_path, office_url)
    yield engine
    engine.dispose()


def test_a_command_tries_until_the_lock_is_free(impatient):
    waits = []

    def on_wait():
        waits.append(1)
        if len(waits) == 3:
            holder.close()

    with ExitStack() as holder:
        holder.enter_context(write(impatient))
        with waiting.wait_longer(on_wait), write(impatient) as connection:
            connection.exec_driver_sql("CREATE TABLE filler (content TEXT)")
    with impatient.connect() as connection:
        assert connection.exec_driver_sql("SELECT count(*) FROM filler").scalar() == 0
    assert len(waits) == 3


def test_a_server_gives_up_after_one_wait(impatient):
    with write(impatient), pytest.raises(OperationalError) as failure, write(impatient):
        pass
    assert is_busy(failure.value)
