"""The installation that the checks look at, through read-only connections."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache
from typing import Any

from msgspec import MsgspecError
from sqlalchemy import Engine, Row, Select, Table, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db import journal
from db.audit import audit
from db.engine import LIVE_FILE, OFFICE_FILE, read_only_engine
from hub.app.session_index import SessionIndex
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.registry import decode_event
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import SessionPlanned
from hub.settings import Settings
from office.kit.stored_settings.store import with_stored
from office.kit.stored_settings.tables import stored_setting

SET_UP_PERIOD = 3 * DAY  # until then, unfinished set-up is only a warning
SCAN_SECONDS = 2.0


class Installation:
    """Gives the checks an installation's settings, time and databases.

    `running` is true inside a hub, and false for `nghitruong doctor`.
    """

    def __init__(
        self,
        settings: Settings,
        now: int,
        language: str,
        *,
        running: bool,
        schedule: Callable[[], Schedule] | None = None,
    ) -> None:
        self.settings = settings
        self.now = now
        self.language = language
        self.running = running
        self.schedule = cache(schedule or self._read_schedule)  # a hub has it in memory
        self.scan_seconds = SCAN_SECONDS  # for the pages of each SQLite file
        self.live = self._open(LIVE_FILE)
        self.office = self._open(OFFICE_FILE)

    def close(self) -> None:
        self.live.dispose()
        self.office.dispose()

    def has_database(self, name: str = LIVE_FILE) -> bool:
        return bool(self.settings.database_url) or (self.settings.data_dir / name).exists()

    def audit_rows(self, query: Select[*tuple[Any, ...]]) -> Sequence[Row[*tuple[Any, ...]]]:
        """Run a query on the live database. It gives no rows if that has no audit table yet."""
        return _read(self.live, audit, query) if self.has_database() else ()

    def office_rows(
        self, table: Table, query: Select[*tuple[Any, ...]]
    ) -> Sequence[Row[*tuple[Any, ...]]]:
        """Run a query on an office table. It gives no rows if the database lacks that table."""
        return _read(self.office, table, query) if self.has_database(OFFICE_FILE) else ()

    def effective_settings(self) -> Settings:
        """Return the settings with those stored from the administrator's pages."""
        rows = self.office_rows(stored_setting, select(stored_setting))
        return with_stored(self.settings, {row.name: row.value for row in rows})

    def is_new(self) -> bool:
        """Return whether the installation is still within its first days of set-up."""
        first = self.audit_rows(select(audit.c.at).order_by(audit.c.number).limit(1))
        return not first or self.now - first[0].at < SET_UP_PERIOD

    def is_trial(self) -> bool:
        """Return whether the folder was made for a demonstration or a rehearsal."""
        with suppress(SQLAlchemyError, MsgspecError), self.live.connect() as connection:
            query = select(journal.event.c.body).order_by(*journal.event.primary_key).limit(1)
            if body := connection.scalar(query):
                first = decode_event(body)
                return isinstance(first, SessionPlanned) and first.plan.marked is not None
        return False

    def _read_schedule(self) -> Schedule:
        return Schedule(SessionIndex(self.live).outlines(), localtime(self.now))

    def _open(self, name: str) -> Engine:
        settings = self.settings
        return read_only_engine(
            settings.data_dir, settings.database_url, name, idle=not self.running
        )


def _read(
    engine: Engine, table: Table, query: Select[*tuple[Any, ...]]
) -> Sequence[Row[*tuple[Any, ...]]]:
    with engine.connect() as connection:
        return connection.execute(query).all() if inspect(connection).has_table(table.name) else ()
