"""Detect a corrupt SQLite file."""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from sqlalchemy import Engine

from db.engine import LIVE_FILE, read_only_engine

OK = "ok"
FULL_TEXT_TABLES = (
    "SELECT name FROM sqlite_master WHERE sql LIKE 'CREATE VIRTUAL TABLE%USING fts5%'"
)
STEPS = 100_000  # SQLite instructions between checks for cancellation


class CorruptDatabase(Exception):
    """The database file is corrupt."""


def is_corruption(error: BaseException) -> bool:
    """Return whether an error means corruption, so that retrying is useless."""
    cause = getattr(error, "orig", None) or error  # unwrap SQLAlchemy's error
    code = getattr(cause, "sqlite_errorcode", 0) & 0xFF
    return code in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB)


def find_corruption(
    data: Path, cancelled: Callable[[], bool] = lambda: False, name: str = LIVE_FILE
) -> str:
    """Check every page of a database file. Return the first problem, or an empty string."""
    return check_pages(read_only_engine(data, name=name), cancelled)


def check_pages(engine: Engine, cancelled: Callable[[], bool]) -> str:
    try:
        with closing(engine.raw_connection()) as connection:
            connection.set_progress_handler(cancelled, STEPS)
            ((result,),) = connection.execute("PRAGMA quick_check(1)")
    except sqlite3.Error as error:
        if not is_corruption(error):
            raise
        result = str(error)
    return "" if result == OK else " ".join(result.split())
