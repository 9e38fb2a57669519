"""The tasks that a source has led to."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.slice import GivenTask
from office.tasks.records import COUNTED, PATH
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import Connection

AT_ONCE = 500  # subjects in one query


def for_ledger(connection: Connection, subjects: Collection[str]) -> Iterator[GivenTask]:
    wanted = sorted(subjects)
    own = select(*tasks.c["id", "subject", "title", "due", "done_on"]).where(COUNTED)
    for start in range(0, len(wanted), AT_ONCE):
        some = own.where(tasks.c.subject.in_(wanted[start : start + AT_ONCE]))
        for id, subject, title, due, done in connection.execute(some.order_by(tasks.c.id)):
            yield GivenTask(subject=subject, title=title, path=f"{PATH}/{id}", due=due, done=done)
