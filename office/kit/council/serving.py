"""Gives code that has no connection access to the database of the running page or job."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from sqlalchemy import Connection, Engine

_served: ContextVar[tuple[Engine, dict[object, Any]] | None] = ContextVar("served", default=None)


@contextmanager
def serving(office: Engine) -> Iterator[None]:
    """Let `read_once` read this database within the block. Entering runs no query."""
    token = _served.set((office, {}))
    try:
        yield
    finally:
        _served.reset(token)


def read_once[Result](read: Callable[[Connection], Result]) -> Result | None:
    """Return `read(connection)`, cached for the running page or job. Outside both, return None."""
    if (served := _served.get()) is None:
        return None
    office, results = served
    if read not in results:
        with office.connect() as connection:
            results[read] = read(connection)
    result: Result = results[read]
    return result
