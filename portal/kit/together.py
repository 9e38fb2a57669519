"""Commits the writes of many threads at once: they share statements and one wait for the disk."""

from __future__ import annotations

import time
from concurrent.futures import Future, wait
from threading import Lock, Thread
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from db.engine import write
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from sqlalchemy import Connection, Engine

Item = TypeVar("Item")
Result = TypeVar("Result")
Outcome = tuple[Any, Exception | None]
WAIT_SECONDS = 30
PAUSE_SECONDS = 0.1  # between two commits: a group gathers, and the office's clerks get the lock


class Waiting(NamedTuple):
    work: Callable[[Connection, list[Any]], Sequence[Any]]
    item: Any
    future: Future[Any]


class Together:
    """One thread writes for all who wait, and ends when nobody does. Their number bounds it."""

    def __init__(self, office: Engine) -> None:
        self._office = office
        self._waiting: list[Waiting] = []
        self._list, self._writing = Lock(), False

    def write(
        self, work: Callable[[Connection, list[Item]], Sequence[Result]], item: Item
    ) -> Result:
        """Return an item's result once it is committed.

        `work` gets all items that wait for it and returns a result for each. It may be repeated.
        """
        mine = Future[Result]()
        with self._list:
            if not self._writing:
                Thread(target=self._write_all, name="portal-commits", daemon=True).start()
            self._waiting.append(Waiting(work, item, mine))
            self._writing = True
        if not wait([mine], WAIT_SECONDS).done:
            raise Refused("kit.busy")  # it may still be written: its key makes a retry harmless
        return mine.result()

    def _write_all(self) -> None:
        while True:
            with self._list:
                waiting, self._waiting = self._waiting, []
                self._writing = bool(waiting)
            if not waiting:
                return
            self._commit(waiting)
            time.sleep(PAUSE_SECONDS)

    def _commit(self, waiting: list[Waiting]) -> None:
        works = dict.fromkeys(it.work for it in waiting)
        groups = [[it for it in waiting if it.work == work] for work in works]
        try:
            with write(self._office) as connection:
                outcomes = [it for group in groups for it in _outcomes(connection, group)]
        except Exception as failure:
            outcomes = [(None, failure)] * len(waiting)
        ordered = (it.future for group in groups for it in group)
        for future, (result, fault) in zip(ordered, outcomes, strict=True):
            if fault:
                future.set_exception(fault)
            else:
                future.set_result(result)


def _outcomes(connection: Connection, group: list[Waiting]) -> list[Outcome]:
    """A group that fails is written again one by one."""
    step = connection.begin_nested()
    try:
        results = group[0].work(connection, [it.item for it in group])
        outcomes: list[Outcome] = [(it, None) for it, _ in zip(results, group, strict=True)]
    except Exception as fault:
        step.rollback()  # fails if the whole transaction is lost, and all groups with it
        if len(group) == 1:
            return [(None, fault)]
        return [_outcomes(connection, [it])[0] for it in group]
    step.commit()
    return outcomes
