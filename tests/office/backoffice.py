"""The office's real pages behind the real guard, in this process and without a session."""

import time
from datetime import date
from functools import cached_property
from pathlib import Path
from types import SimpleNamespace

from msgspec.structs import replace
from sqlalchemy import Engine, Table, event, select
from starlette.applications import Starlette

import hub.clock
from hub.auth.service import Door
from hub.web.guard import build_middleware
from hub.web.routes import base_routes
from office.kit.changes import change
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.kit.rights.actors import posts_of
from office.kit.rights.tables import post, unit
from office.routes import office_routes, upload_paths
from tests.hub.auth.hall import CLERK, THE_HUB
from tests.hub.web.guests import House, log_server_error
from tests.office.secretariat import Visitor

_open: list[BackOffice] = []
_office_time = SimpleNamespace(
    **vars(time) | {"time_ns": lambda: max(office.now for office in _open) * 1000}
)


class BackOffice(House):
    """Pages, jobs and the database all read one clock, `now`, which moves only when told."""

    def __init__(self, folder: Path, office: Engine) -> None:
        super().__init__(folder, files_spare_mb=0)
        self.office.dispose()
        self.office = office
        self.site = replace(
            self.app.state.site, office=office, posts_of=lambda who: posts_of(office, who, self.now)
        )
        routes = [*base_routes(), *office_routes()]
        self.app = Starlette(routes=routes, middleware=build_middleware(self.site, upload_paths()))
        self.app.add_exception_handler(500, log_server_error)
        self.app.state.site = self.site
        _open.append(self)
        hub.clock.time = _office_time
        event.listen(office, "before_cursor_execute", self._set_database_time, retval=True)

    def close(self) -> None:
        super().close()
        self._release_clock()

    def _release_clock(self) -> None:
        if self in _open:
            _open.remove(self)
            event.remove(self.office, "before_cursor_execute", self._set_database_time)
        if not _open:
            hub.clock.time = time

    def _set_database_time(self, _connection, _cursor, statement, parameters, *_):
        return statement.replace("clock_timestamp()", f"to_timestamp({self.now / 1e6})"), parameters

    def go_to_today(self) -> None:
        """For tests whose certificates, files or other processes are dated by the machine."""
        self.now = time.time_ns() // 1000
        self._release_clock()  # its jobs must keep up with those processes

    def guest(self) -> Visitor:
        self._guests.append(Visitor(self.origin))
        return self._guests[-1]

    @cached_property
    def clerk(self) -> Visitor:
        return self.signed_in(CLERK, Door.DESK)

    def committee(self, *members: str) -> list[Visitor]:
        """Found a committee and return its members, signed in."""
        with change(self.office, THE_HUB, self.now) as tx:
            made = tx.insert(
                unit, kind="committee", name="Ban", name_order="", words="", identity=""
            )
            held = {"unit": made, "rank": "member", "title": "", "first_day": date(2020, 1, 1)}
            for person in members:
                tx.insert(post, person=person, **held)
        return [self.signed_in(person, Door.DESK) for person in members]

    def work(self) -> int:
        """Run the jobs that are due, and return how many there were."""
        return Worker(self.office, self.doors.settings, job_kinds().values()).run_due()

    def rows(self, table: Table, *columns: str) -> list[tuple]:
        with self.office.connect() as connection:
            found = connection.execute(select(*table.c[columns]).order_by(table.c.id))
            return [tuple(row) for row in found]
