"""What `test_nothing_written.py` shares with other tests."""

import time

from sqlalchemy import select

from office.kit.jobs.tables import State, jobs
from tests.office.secretariat import Secretariat
from tests.support.pace import PATIENCE


def work_off(office: Secretariat) -> None:
    """Let the worker do every job now, the morning's digest too."""
    once, deadline = jobs.c.periodic.is_(None), time.monotonic() + 2 * PATIENCE
    left = select(jobs.c.kind, jobs.c.state).where(once, jobs.c.state != State.DONE)
    with office.tables() as engine, engine.connect() as connection:
        connection.execute(
            jobs.update().where(once, jobs.c.state == State.WAITING).values(due_at=1)
        )
        connection.commit()
        while unfinished := connection.execute(left).all():
            connection.rollback()
            assert time.monotonic() < deadline, unfinished
            time.sleep(0.1)
