"""Commits the writes of many threads at once, so that they share one wait for the disk."""

from __future__ import annotations

from concurrent.futures import Future
from threading import Lock
from typing import TYPE_CHECKING, Any, TypeVar

from db.engine import write
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from sqlalchemy import Connection, Engine

    Waiting = tuple[Callable[[Connection], Any], Future[Any]]

Result = TypeVar("Result")
WAIT_SECONDS = 30


class Together:
    """Whoever finds the pen free writes for all who wait. The threads bound the queue."""

    def __init__(self, office: Engine) -> None:
        self._office = office
        self._waiting: list[Waiting] = []
        self._list, self._pen = Lock(), Lock()

    def write(self, work: Callable[[Connection], Result]) -> Result:
        """Return what `work` returns, once it is committed. It may be called twice."""
        mine = Future[Result]()
        with self._list:
            self._waiting.append((work, mine))
        if self._pen.acquire(timeout=WAIT_SECONDS):
            try:
                if not mine.done():
                    self._commit()
            finally:
                self._pen.release()
        if not mine.done():  # it may still be written: the key makes a second try harmless
            raise Refused("kit.busy")
        return mine.result()

    def _commit(self) -> None:
        with self._list:
            group, self._waiting = self._waiting, []
        outcomes: Sequence[tuple[Any, Exception | None]]
        try:
            with write(self._office) as connection:
                works = [work for work, _ in group]
                results, fault = _tried(connection, lambda to: [work(to) for work in works])
                # A savepoint for each costs time, so only a group that has failed gets them.
                each = (_tried(connection, it) for it in works)
                outcomes = list(each) if fault else [(it, None) for it in results]
        except Exception as failure:
            outcomes = [(None, failure)] * len(group)
        for (_, future), (result, fault) in zip(group, outcomes, strict=True):
            if fault:
                future.set_exception(fault)
            else:
                future.set_result(result)


def _tried(
    connection: Connection, work: Callable[[Connection], object]
) -> tuple[Any, Exception | None]:
    step = connection.begin_nested()
    try:
        result = work(connection)
    except Exception as fault:
        step.rollback()  # fails if the whole transaction is lost, and the group with it
        return None, fault
    step.commit()
    return result, None
