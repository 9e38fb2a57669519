"""Group commit: writes from many threads share statements, a transaction and one disk sync."""

import time
from collections.abc import Callable, Sequence
from concurrent.futures import Future, wait
from threading import Lock, Thread
from typing import Any, NamedTuple

from sqlalchemy import Connection, Engine

from db.engine import write
from hub.errors import UserError
from office.kit.registry import secrecy_slices

Outcome = tuple[Any, Exception | None]
WAIT_SECONDS = 30
PAUSE_SECONDS = 0.1  # between commits, so that writes accumulate and the office gets the lock


class PendingWrite(NamedTuple):
    work: Callable[[Connection, list[Any]], Sequence[Any]]
    item: Any
    future: Future[Any]


class GroupWriter:
    """Runs one writer thread while writes are pending. Callers block, which bounds the queue."""

    def __init__(self, office: Engine) -> None:
        self._office = office
        self._waiting: list[PendingWrite] = []
        self._lock = Lock()
        self._writing = False

    def write[Item, Result](
        self, work: Callable[[Connection, list[Item]], Sequence[Result]], item: Item
    ) -> Result:
        """Return an item's result once it is committed.

        `work` receives all its pending items and returns a result for each. It may be retried.
        """
        future = Future[Result]()
        with self._lock:
            if not self._writing:
                Thread(target=self._write_all, name="portal-commits", daemon=True).start()
            self._waiting.append(PendingWrite(work, item, future))
            self._writing = True
        if not wait([future], WAIT_SECONDS).done:
            raise UserError("kit.busy")  # it may still be written: its key makes a retry harmless
        return future.result()

    def _write_all(self) -> None:
        """Commit the pending writes in rounds, until none is left. This is the writer thread."""
        while True:
            with self._lock:
                waiting = self._waiting
                self._waiting = []
                self._writing = bool(waiting)
            if not waiting:
                return
            self._commit(waiting)
            time.sleep(PAUSE_SECONDS)

    def _commit(self, waiting: list[PendingWrite]) -> None:
        """Write all items in one transaction, and give each caller its result."""
        works = dict.fromkeys(pending.work for pending in waiting)
        groups = [[pending for pending in waiting if pending.work == work] for work in works]
        try:
            secrecy_slices()  # indexing the first row would import them under the lock
            with write(self._office) as connection:
                outcomes = [
                    outcome for group in groups for outcome in _write_group(connection, group)
                ]
        except Exception as failure:
            outcomes = [(None, failure)] * len(waiting)
        ordered = (pending.future for group in groups for pending in group)
        for future, (result, error) in zip(ordered, outcomes, strict=True):
            if error:
                future.set_exception(error)
            else:
                future.set_result(result)


def _write_group(connection: Connection, group: list[PendingWrite]) -> list[Outcome]:
    """Write a group in a savepoint. If that fails, retry its items one by one."""
    savepoint = connection.begin_nested()
    try:
        results = group[0].work(connection, [pending.item for pending in group])
        outcomes: list[Outcome] = [(result, None) for result, _ in zip(results, group, strict=True)]
    except Exception as error:
        savepoint.rollback()  # fails if the whole transaction is lost, and all groups with it
        if len(group) == 1:
            return [(None, error)]
        return [_write_group(connection, [pending])[0] for pending in group]
    savepoint.commit()
    return outcomes
