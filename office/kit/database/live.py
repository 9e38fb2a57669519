"""Reads the hub's live tables, such as journals and accounts, where no request is at hand."""

from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import Connection

from db.engine import read_only_engine
from hub.settings import Settings


@contextmanager
def read_live(settings: Settings) -> Iterator[Connection]:
    engine = read_only_engine(settings.data_dir, settings.database_url)
    try:
        with engine.connect() as connection:
            yield connection
    finally:
        engine.dispose()
