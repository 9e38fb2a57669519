"""Whether the record's file is damaged, as SQLite sees it."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from typing import TYPE_CHECKING

from db.engine import LIVE_FILE, reading_engine

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

SOUND = "ok"
STEPS = 100_000  # of SQLite's, between two questions whether to go on


class Damaged(Exception):
    """Pages of the record's file are not what SQLite wrote."""


def is_damage(failure: BaseException) -> bool:
    """Say whether an error comes of a damaged file, so that trying again is of no use."""
    cause = getattr(failure, "orig", None) or failure  # what SQLAlchemy has wrapped
    code = getattr(cause, "sqlite_errorcode", 0) & 0xFF
    return code in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB)


def damage_in(
    data: Path, given_up: Callable[[], bool] = lambda: False, name: str = LIVE_FILE
) -> str:
    """Look at every page of a folder's record; return the first damage, or nothing."""
    try:
        with closing(reading_engine(data, name=name).raw_connection()) as connection:
            connection.set_progress_handler(given_up, STEPS)
            ((told,),) = connection.execute("PRAGMA quick_check(1)")
    except sqlite3.Error as failure:
        if not is_damage(failure):
            raise
        told = str(failure)
    return "" if told == SOUND else " ".join(told.split())
