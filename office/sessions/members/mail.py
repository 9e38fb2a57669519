"""Sends mail to delegates, at most once for each occasion, and records what became of it.

A letter is one e-mail. Its matter is the id of what it is about, such as a meeting's notice. An
occasion tells the letters about one matter apart, such as `reminder 2026-07-01`. A batch is the
letters that one job sends.
"""

import secrets
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from enum import StrEnum, auto
from functools import partial
from typing import NamedTuple

from msgspec import Struct, to_builtins
from sqlalchemy import ColumnElement, Connection, func, select

from db.engine import write
from hub.auth.posts import DELEGATION_POSTS
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.council.roster.in_office import Mandates
from office.kit.council.workspace import COUNCIL_WORK, current_workspace
from office.kit.database.records import fetch_all
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.notices.failures import FAILED, clear_failures, note_failure
from office.kit.notices.mail import RECEIVES_MAIL, get_mailbox, receiving_mailbox
from office.kit.notices.sender import (
    OUTAGES,
    UNREACHABLE,
    Enclosure,
    deliver_mail,
    mail_job,
    send_all,
)
from office.kit.notices.tables import mailbox
from office.kit.rights.actors import actor, suspended_on
from office.kit.zalo.consent import person_recipient
from office.kit.zalo.outbox import last_occasion, queue_message
from office.sessions.members.rules import Delegate
from office.sessions.members.tables import QueuedLetter, letters

REMINDER = "reminder"


class BatchArgs(Struct, frozen=True):
    batch: str


class State(StrEnum):
    WAITING = auto()
    SENT = auto()
    FAILED = auto()
    NEEDLESS = auto()  # overtaken by an answer or a newer letter while it waited


class Letter(NamedTuple):
    subject: str
    paragraphs: Sequence[str]
    files: Sequence[Enclosure] = ()


# Gets the letter's row and its reader's language; None if it is not needed any more.
Compose = Callable[[Job, QueuedLetter, str], Letter | None]


class Delivery(Struct):
    """Delegates by the state of their mail on one occasion. Errors are in `troubles`."""

    sent: list[Delegate] = []
    waiting: list[Delegate] = []
    due: list[Delegate] = []  # have an address, and no letter or one that failed
    unreached: list[Delegate] = []  # no address, a closed account, or no mail server
    troubles: dict[str, UserError] = {}


class Mailing(Struct, frozen=True):
    kind: JobKind[BatchArgs]
    matter: int
    path: str = "/my"  # the delegates' page about it

    def post(
        self, connection: Connection, occasion: str, to: Sequence[Delegate], day: date
    ) -> None:
        """Queue a letter to these delegates, replacing any that failed.

        Pass only those whom `delivery` has named as due within the same transaction.
        """
        if not to:
            return
        batch, people = secrets.token_hex(16), [delegate.id for delegate in to]
        failed = letters.c.occasion == occasion, letters.c.state == State.FAILED
        connection.execute(letters.delete().where(self.own, *failed, letters.c.person.in_(people)))
        clear_failures(
            connection, self.kind.name, FAILED.link == self.matter, FAILED.person.in_(people)
        )
        new = letters.insert().values(
            kind=self.kind.name, matter=self.matter, occasion=occasion, day=day, batch=batch
        )
        connection.execute(new, [{"person": person, "state": State.WAITING} for person in people])
        enqueue(connection, self.kind, BatchArgs(batch))

    def send(
        self,
        connection: Connection,
        settings: Settings,
        occasion: str,
        roster: Sequence[Delegate],
        day: date,
    ) -> None:
        """Queue a letter to everybody who can be reached and has none for this occasion."""
        due = self.delivery(connection, settings, occasion, roster).due
        self.post(connection, occasion, due, day)
        for delegate in roster if settings.uses_zalo else ():
            recipient = person_recipient(delegate.id)
            queue_message(connection, recipient, self.path, self._zalo_occasion(occasion))

    def _zalo_occasion(self, occasion: str) -> str:
        return f"{self.kind.name} {self.matter} {occasion}"

    def delivery(
        self, connection: Connection, settings: Settings, occasion: str, roster: Iterable[Delegate]
    ) -> Delivery:
        delivery = Delivery()
        receiving = select(mailbox.c.person).where(RECEIVES_MAIL)
        reached = set(connection.scalars(receiving)) if settings.sends_mail else set()
        posted = select(letters).where(self.own, letters.c.occasion == occasion)
        rows = {row.person: row for row in fetch_all(connection, QueuedLetter, posted)}
        for delegate in roster:
            row = rows.get(delegate.id)
            if row and row.trouble:
                delivery.troubles[delegate.id] = UserError(
                    row.trouble["key"], **row.trouble["values"]
                )
            if row and row.state != State.FAILED:
                (delivery.waiting if row.state == State.WAITING else delivery.sent).append(delegate)
            else:
                (delivery.due if delegate.id in reached else delivery.unreached).append(delegate)
        return delivery

    def recipients(self, connection: Connection) -> Sequence[str]:
        sent = select(letters.c.person).distinct().where(self.own, letters.c.state == State.SENT)
        return connection.scalars(sent).all()

    def last_day(self, connection: Connection) -> date | None:
        latest = select(func.max(letters.c.day)).where(self.own, _REMINDERS)
        day: date | None = connection.scalar(latest)
        if by_zalo := last_occasion(connection, self._zalo_occasion(f"{REMINDER} ")):
            return max(date.fromisoformat(by_zalo), day or date.min)
        return day

    def reminders(self, connection: Connection) -> int:
        days = select(func.count(letters.c.day.distinct())).where(self.own, _REMINDERS)
        return connection.execute(days.where(letters.c.state == State.SENT)).scalar_one()

    @property
    def own(self) -> ColumnElement[bool]:
        return (letters.c.kind == self.kind.name) & (letters.c.matter == self.matter)


_REMINDERS = letters.c.occasion.startswith(REMINDER)


def reminder_of(day: date) -> str:
    """Return the occasion of a day's reminder.

    Manual and automatic reminders share it, so a delegate gets at most one a day.
    """
    return f"{REMINDER} {day}"


def addresses(connection: Connection) -> dict[str, str]:
    query = select(mailbox.c.person, mailbox.c.address).where(mailbox.c.address != "")
    return {row.person: row.address for row in connection.execute(query)}


def letter_job(name: str, compose: Compose) -> JobKind[BatchArgs]:
    send = partial(_send, compose)
    return mail_job(
        name,
        lambda job: send_all(job, _batch(job), send, _record_failure),
        _give_up,
        args=BatchArgs,
    )


def mail(job: Job, address: str, letter: Letter) -> None:
    body = "\n\n".join(filter(None, letter.paragraphs))
    deliver_mail(job, address, letter.subject, body, letter.files)


def way_in(settings: Settings, language: str, path: str) -> str:
    return f"{text(language, 'members.way_in')}\n{settings.public_origins[0]}{path}"


def _batch(job: Job[BatchArgs]) -> Iterator[QueuedLetter]:
    with job.office.connect() as connection:
        waiting = select(letters).where(_waiting(job.args)).order_by(letters.c.id)
        rows = fetch_all(connection, QueuedLetter, waiting)
    for done, queued in enumerate(rows):
        job.progress(done, len(rows))
        yield queued


def _send(compose: Compose, job: Job, queued: QueuedLetter) -> None:
    """Compose and send one letter, or mark it as needless. Raise UserError if nobody can get it."""
    with job.office.connect() as connection:
        if _has_left(connection, queued.person, job.now):
            _mark(job, letters.c.id == queued.id, State.NEEDLESS)
            return
        box = get_mailbox(connection, queued.person)
        if box is None or not box.address:
            raise UserError("members.no_address")
        if receiving_mailbox(connection, queued.person) is None:
            raise UserError("notices.account_closed")
    letter = compose(job, queued, box.language)
    if letter:
        mail(job, box.address, letter)
    _mark(job, letters.c.id == queued.id, State.SENT if letter else State.NEEDLESS)


def _has_left(connection: Connection, person: str, now: int) -> bool:
    """Return whether a person's mandate has ended or is suspended, so that they get no letter.

    A former delegate who still holds a post does get it. A suspended one gets only the delegation's
    letters, if they have a post there.
    """
    today = localtime(now).date()
    if not Mandates(connection).former([person], today):
        return False
    roles = {post.role for post in actor(connection, person, now).posts}
    is_suspended = person in connection.scalars(suspended_on(today)).all()
    if is_suspended:
        return current_workspace() == COUNCIL_WORK or not roles & DELEGATION_POSTS
    return not roles


def _record_failure(job: Job[BatchArgs], queued: QueuedLetter, error: UserError) -> None:
    """Store an error on a letter, or on the whole batch if the mail server is down."""
    own = letters.c.id == queued.id
    if isinstance(error, Retry):
        _mark(job, _waiting(job.args) if error.reason in OUTAGES else own, State.WAITING, error)
        return
    with write(job.office) as connection:
        _fail(connection, own, Outcome(error.reason, error.values), job.now)


def _mark(
    job: Job, which: ColumnElement[bool], state: State, reason: UserError | None = None
) -> None:
    trouble = reason and {"key": reason.reason, "values": reason.values}
    with write(job.office) as connection:
        connection.execute(letters.update().where(which).values(state=state, trouble=trouble))


def _give_up(connection: Connection, args: BatchArgs, outcome: Outcome | None) -> None:
    _fail(connection, _waiting(args), outcome or Outcome(UNREACHABLE), queue_time(connection))


def _fail(connection: Connection, which: ColumnElement[bool], why: Outcome, now: int) -> None:
    update = letters.update().where(which).values(state=State.FAILED, trouble=to_builtins(why))
    for row in connection.execute(update.returning(letters)).all():
        note_failure(
            connection, row.kind, row.matter, why, now, person=row.person, key=row.occasion
        )


def _waiting(args: BatchArgs) -> ColumnElement[bool]:
    return (letters.c.batch == args.batch) & (letters.c.state == State.WAITING)
