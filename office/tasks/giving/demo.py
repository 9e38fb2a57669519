"""Gives tasks for some of the made-up council's decisions; the others wait for the visitor."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.clock import hall_time
from hub.meeting.base import SECOND
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, jobs
from office.ledger.following import FOLLOW
from office.ledger.tables import promises
from office.petitions.tables import petitions
from office.record.resolutions import demo as resolutions
from office.registers.demo import CLERK
from office.tasks.giving.acts import give_ready
from office.tasks.giving.sheet import Sheet
from office.tasks.giving.sources import passages_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from hub.web.visit import Site

ARTICLE = "i35:2"
PROMISED = ("Hoàn thành kè", "Giao đất cho 42 hộ")
PETITIONED = ("Trạm y tế xã không có bác sĩ", "Tàu khai thác cát")
PAUSE = 4 * SECOND


def add_demo_giving(site: Site) -> None:
    with write(site.office) as connection:
        _later(connection, site.sessions.current() or 1)


def _later(connection: Connection, session: int) -> None:
    enqueue(connection, MAKE, {"session": session}, at=queue_time(connection) + PAUSE)


def _make(job: Job) -> None:
    """It waits for the jobs that make the resolutions and copy the promises, which must end."""
    session, today = job.args["session"], hall_time(job.now).date()
    first = select(jobs.c.id).where(jobs.c.kind.in_((resolutions.MAKE.name, FOLLOW.name)))
    with change(job.office, CLERK, job.now) as c:
        if c.connection.scalar(first.where(jobs.c.state.in_(ACTIVE))):
            _later(c.connection, session)
            return
        for subject in list(_subjects(c.connection, session)):
            give_ready(c, Sheet(c.connection, passages_of(c.connection, subject, None), today))


def _subjects(connection: Connection, session: int) -> Iterator[str]:
    yield f"resolution:{session}:{ARTICLE}"
    for kind, table, starts in (
        ("promise", promises, PROMISED),
        ("petition", petitions, PETITIONED),
    ):
        for start in starts:
            found = connection.scalars(select(table.c.id).where(table.c.text.startswith(start)))
            yield from (f"{kind}:{id}" for id in found)


MAKE = JobKind("giving.demo", _make)
