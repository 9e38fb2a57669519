"""Notices for the holders of links. They wait in a table until the mail server takes them."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import contextmanager, suppress
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Row, Table, Text, select

from db.engine import write
from db.tables import office
from hub.auth.doors import DAY, MINUTE
from hub.catalogue import LANGUAGES
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.settings import Settings
from hub.web.rendering import reason
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.link_keys import DAYS, Keys
from office.kit.tables.cells import written

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import Connection

AGAIN_AFTER = 10 * MINUTE
TRIED_FOR = 30 * DAY
LANGUAGE = LANGUAGES[0]


def mail_table(name: str, links: Table) -> Table:
    return Table(
        name,
        office,
        Column("id", Integer, primary_key=True),
        Column("link", ForeignKey(links.c.id), nullable=False, index=True),
        Column("key", Text, nullable=False),  # with `facts`, as in a notice
        Column("facts", JSON, nullable=False),
        Column("at", BigInteger, nullable=False),
        Column("next_at", BigInteger, index=True),  # none once it is sent or given up
        Column("sent_at", BigInteger),
        Column("failure", Text, nullable=False, default=""),
        sqlite_autoincrement=True,
    )


class Outbox(Struct, frozen=True):
    """The mails in a `mail_table`. Its slice also calls `send_waiting` from a job that repeats."""

    table: Table
    job_name: str
    send: Callable[[Job, Row[Any]], None]
    is_set_up: Callable[[Settings], bool] = attrgetter("sends_mail")
    halts: tuple[str, ...] = ("notices.mail_unreachable",)  # refusals that would meet the next too

    @property
    def job(self) -> JobKind:
        return JobKind(self.job_name, self.send_waiting, quiet=True)

    def post(
        self, connection: Connection, link: int, key: str, facts: Mapping[str, Any], now: int
    ) -> None:
        """Have a notice mailed to a link, in the caller's transaction."""
        row = {"link": link, "key": key, "facts": dict(facts), "at": now, "next_at": 0}
        connection.execute(self.table.insert().values(row))
        with suppress(Refused):  # with a full queue it goes out with the job that repeats
            enqueue(connection, self.job)

    def send_waiting(self, job: Job) -> None:
        """Send oldest first, until none waits or the server does not answer."""
        while mail := self._claim(job):
            job.progress(0, 1)
            try:
                self.send(job, mail)
                self._note(job, mail, next_at=None, sent_at=job.now, failure="")
            except Refused as refusal:
                passing = isinstance(refusal, Retry) or not self.is_set_up(job.settings)
                again = job.now + AGAIN_AFTER if passing and job.now < mail.at + TRIED_FOR else None
                self._note(job, mail, next_at=again, failure=reason(LANGUAGE, refusal))
                if refusal.reason in self.halts:
                    return

    def _claim(self, job: Job) -> Row[Any] | None:
        """Take the next mail, so that another worker passes over it."""
        mails = self.table
        due = select(mails).where(mails.c.next_at <= job.now).order_by(mails.c.id).limit(1)
        with write(job.office) as connection:
            if mail := connection.execute(due).first():
                later = job.now + AGAIN_AFTER
                connection.execute(mails.update().filter_by(id=mail.id).values(next_at=later))
            return mail

    def _note(self, job: Job, mail: Row[Any], **values: object) -> None:
        with write(job.office) as connection:
            connection.execute(self.table.update().filter_by(id=mail.id).values(values))


@contextmanager
def fresh_key(job: Job, keys: Keys, link: int) -> Iterator[dict[str, str]]:
    """Give the `url` of a new key and the day `until` which it opens; drop it if no mail leaves."""
    with write(job.office) as connection:
        key = keys.new(connection, link, job.now)
    until = written(hall_time(job.now + DAYS * DAY).date())
    try:
        yield {"url": keys.url(job.settings, key), "until": until}
    except Refused:
        with write(job.office) as connection:
            keys.drop(connection, key)
        raise
