"""Gives tasks for some of the made-up council's decisions; the others wait for the visitor."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from db.engine import write
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.web.users import Site
from nghitruong.demo.office import resolutions
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.store import amend
from office.casework.petitions.tables import petitions
from office.casework.tasks.giving.operations import give_ready
from office.casework.tasks.giving.sheet import Sheet
from office.casework.tasks.giving.sources import passages_of
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, jobs
from office.oversight.ledger.sync import FOLLOW
from office.oversight.ledger.tables import promises

ARTICLE = "i35:2"
PROMISED = ("Hoàn thành kè", "Giao đất cho 42 hộ")
PETITIONED = ("Trạm y tế xã không có bác sĩ", "Tàu khai thác cát")
ADDED = "Đề nghị công khai kết quả kiểm tra."
PAUSE = 4 * SECOND


def add_demo_giving(site: Site) -> None:
    with write(site.office) as connection:
        _later(connection, site.sessions.current() or 1)


def _later(connection: Connection, session: int) -> None:
    enqueue(connection, MAKE, SessionArgs(session), at=queue_time(connection) + PAUSE)


def _make(job: Job[SessionArgs]) -> None:
    """It waits for the jobs that make the resolutions and copy the promises, which must end."""
    session, today = job.args.session, localtime(job.now).date()
    first = select(jobs.c.id).where(jobs.c.kind.in_((resolutions.MAKE.name, FOLLOW.name)))
    with change(job.office, CLERK, job.now) as tx:
        if tx.connection.scalar(first.where(jobs.c.state.in_(ACTIVE))):
            _later(tx.connection, session)
            return
        for subject in list(_subjects(tx.connection, session)):
            give_ready(tx, Sheet(tx.connection, passages_of(tx.connection, subject, None), today))
    _correct_petition(job)


def _correct_petition(job: Job) -> None:
    """Leave one task whose source has changed."""
    uncorrected = petitions.c.text.startswith(PETITIONED[1]), ~petitions.c.text.endswith(ADDED)
    with change(job.office, CLERK, job.now) as tx:
        if row := tx.connection.execute(select(petitions).where(*uncorrected)).first():
            amend(tx, row.id, text=f"{row.text} {ADDED}")


def _subjects(connection: Connection, session: int) -> Iterator[str]:
    yield f"resolution:{session}:{ARTICLE}"
    for kind, table, starts in (
        ("promise", promises, PROMISED),
        ("petition", petitions, PETITIONED),
    ):
        for start in starts:
            result = connection.scalars(select(table.c.id).where(table.c.text.startswith(start)))
            yield from (f"{kind}:{id}" for id in result)


MAKE = JobKind("giving.demo", _make, args=SessionArgs)
