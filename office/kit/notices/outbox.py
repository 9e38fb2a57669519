"""A mail queue for recipients who have a link instead of an account.

A queued mail's own `key` names its translated text, and `facts` fill the placeholders.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import (
    JSON,
    BigInteger,
    Column,
    Connection,
    ForeignKey,
    Integer,
    Row,
    Table,
    Text,
    func,
    select,
)

from db.engine import write
from db.tables import office
from hub.auth.service import DAY
from hub.catalogue import LANGUAGES
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from hub.web.rendering import error_message
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.link_keys import VALID_DAYS, LinkKeys
from office.kit.notices.failures import FAILED, clear_failures, note_failure, refusal_status
from office.kit.notices.sender import (
    FAULT,
    OUTAGES,
    RETRY_INTERVAL,
    RETRY_PERIOD,
    UNCONFIRMED,
    mail_is_set_up,
    send_all,
)
from office.kit.tabular.cells import format_value

LANGUAGE = LANGUAGES[0]


def mail_table(name: str, links: Table) -> Table:
    """Define a table of queued mails, each for one row of `links`."""
    table = Table(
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
    citizen_words.masked(table.c.facts, Whose.CODE, "facts")
    return table


def kind_of(mails: Table) -> str:
    """Return the name of the `MailKind` of a `mail_table`: that of its table of links."""
    (link,) = mails.c.link.foreign_keys
    return link.column.table.name


class Outbox(Struct, frozen=True):
    """The queue in a `mail_table`. Register both its `job` and a `retry_job`."""

    table: Table
    job_name: str
    send: Callable[[Job, Row[Any]], None]
    is_set_up: Callable[[Settings], bool] = mail_is_set_up
    halts: tuple[str, ...] = OUTAGES  # see `send_all`

    @property
    def job(self) -> JobKind:
        """The job that sends the waiting mails right after one is posted."""
        return JobKind(self.job_name, self.send_waiting, quiet=True)

    def retry_job(self, name: str, minutes: int = 15) -> JobKind:
        """Return the periodic job that sends what the first attempt has left."""
        every = timedelta(minutes=minutes)
        return JobKind(name, self.send_waiting, every=every, next_run=self.next_run)

    def next_run(self, connection: Connection, settings: Settings, _now: int) -> int | None:
        """Return when the next mail is due, or None if there is none or no way to send it."""
        if not self.is_set_up(settings):
            return None
        due_at: int | None = connection.scalar(select(func.min(self.table.c.next_at)))
        return due_at

    def post(
        self,
        connection: Connection,
        link: int,
        key: str,
        facts: Mapping[str, Any],
        now: int,
        *,
        not_before: int = 0,
    ) -> None:
        """Queue a notice for a link's address, in the caller's transaction."""
        row = {"link": link, "key": key, "facts": dict(facts), "at": max(now, not_before)}
        if not_before > now:  # the periodic job sends it
            connection.execute(self.table.insert().values(**row, next_at=not_before))
            return
        connection.execute(self.table.insert().values(**row, next_at=0))
        with suppress(UserError):  # if the job queue is full, the periodic job sends it
            enqueue(connection, self.job)

    def send_waiting(self, job: Job) -> None:
        """Send oldest first, until none waits or the server does not answer."""
        mails = iter(lambda: self._claim(job), None)
        try:
            send_all(
                job,
                mails,
                self._send,
                self._record_failure,
                is_set_up=self.is_set_up,
                halts=self.halts,
            )
        except Retry as error:  # each row has its own retry time, so the job is not repeated
            if error.reason == FAULT:
                raise UserError(FAULT, **error.values) from error

    def _send(self, job: Job, mail: Row[Any]) -> None:
        job.progress(0, 1)
        self.send(replace(job, mail=f"{self.table.name} {mail.id} {mail.at}"), mail)
        with write(job.office) as connection:
            self._update(connection, mail, next_at=None, sent_at=job.now, failure="")
            clear_failures(connection, kind_of(self.table), FAILED.link == mail.link)

    def _record_failure(self, job: Job, mail: Row[Any], error: UserError) -> None:
        retry = isinstance(error, Retry) and job.now < mail.at + RETRY_PERIOD
        next_at = job.now + RETRY_INTERVAL if retry else None
        with write(job.office) as connection:
            self._update(connection, mail, next_at=next_at, failure=error_message(LANGUAGE, error))
            # Any other error says that the mail was no longer needed, or had no address.
            if not retry and (isinstance(error, Retry) or refusal_status(error)):
                kind = kind_of(self.table)
                note_failure(connection, kind, mail.link, error, job.now, key=mail.key)

    def _claim(self, job: Job) -> Row[Any] | None:
        """Lease the next due mail, so that other workers skip it."""
        mails = self.table
        due = select(mails).where(mails.c.next_at <= job.now).order_by(mails.c.id).limit(1)
        with write(job.office) as connection:
            if mail := connection.execute(due).first():
                later = job.now + RETRY_INTERVAL
                connection.execute(mails.update().filter_by(id=mail.id).values(next_at=later))
            return mail

    def _update(self, connection: Connection, mail: Row[Any], **values: object) -> None:
        connection.execute(self.table.update().filter_by(id=mail.id).values(values))


def next_mail(
    outboxes: Iterable[Outbox], connection: Connection, settings: Settings, now: int
) -> int | None:
    """Return the `next_run` of a job that serves several outboxes."""
    times = (outbox.next_run(connection, settings, now) for outbox in outboxes)
    return min((at for at in times if at is not None), default=None)


@contextmanager
def fresh_key(job: Job, keys: LinkKeys, link: int) -> Iterator[dict[str, str]]:
    """Yield a new key's `url` and earliest end `until`. Delete the key if its mail did not go."""
    with write(job.office) as connection:
        key = keys.new(connection, link, job.now)
    until = format_value(localtime(job.now + VALID_DAYS * DAY).date())
    try:
        yield {"url": keys.url(job.settings, key), "until": until}
    except UserError as error:
        if error.reason != UNCONFIRMED:
            with write(job.office) as connection:
                keys.drop(connection, key)
        raise
