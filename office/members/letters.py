"""Letters to delegates: each goes once for an occasion, and what became of it is kept."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterable, Sequence
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec import Struct, to_builtins
from sqlalchemy import func, select

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.notices.mail import mailbox_of
from office.kit.notices.tables import mailbox
from office.members.rules import Delegate
from office.members.tables import letters

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.settings import Settings
    from office.kit.notices.smtp import Enclosure

REMINDER = "reminder"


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
Compose = Callable[[Job, "Row[Any]", str], Letter | None]


class Delivery(Struct):
    """Where the letters of one occasion are. `troubles` holds reasons, by person."""

    sent: list[Delegate] = []
    waiting: list[Delegate] = []
    due: list[Delegate] = []  # have an address, and no letter or one that failed
    unreached: list[Delegate] = []  # have no address, or there is no mail server
    troubles: dict[str, Refused] = {}


class Mailing(Struct, frozen=True):
    """All letters about one notice or form."""

    kind: JobKind
    matter: int

    def post(
        self, connection: Connection, occasion: str, to: Sequence[Delegate], day: date
    ) -> None:
        """Queue a letter to those whom `delivery` names as due, in the same transaction."""
        if not to:
            return
        batch, people = secrets.token_hex(16), [one.id for one in to]
        failed = letters.c.occasion == occasion, letters.c.state == State.FAILED
        connection.execute(letters.delete().where(self.own, *failed, letters.c.person.in_(people)))
        new = letters.insert().values(
            kind=self.kind.name, matter=self.matter, occasion=occasion, day=day, batch=batch
        )
        connection.execute(new, [{"person": one, "state": State.WAITING} for one in people])
        enqueue(connection, self.kind, {"batch": batch})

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

    def delivery(
        self, connection: Connection, settings: Settings, occasion: str, roster: Iterable[Delegate]
    ) -> Delivery:
        found, reached = Delivery(), addresses(connection) if settings.sends_mail else {}
        posted = select(letters).where(self.own, letters.c.occasion == occasion)
        rows = {row.person: row for row in connection.execute(posted)}
        for one in roster:
            row = rows.get(one.id)
            if row and row.trouble:
                found.troubles[one.id] = Refused(row.trouble["key"], **row.trouble["values"])
            if row and row.state != State.FAILED:
                (found.waiting if row.state == State.WAITING else found.sent).append(one)
            else:
                (found.due if one.id in reached else found.unreached).append(one)
        return found

    def last_day(self, connection: Connection) -> date | None:
        """Return when delegates were last reminded."""
        latest = select(func.max(letters.c.day)).where(self.own, _REMINDERS)
        day: date | None = connection.scalar(latest)
        return day

    def reminders(self, connection: Connection) -> int:
        """Return on how many days reminders went out."""
        days = select(func.count(letters.c.day.distinct())).where(self.own, _REMINDERS)
        return connection.execute(days.where(letters.c.state == State.SENT)).scalar_one()

    @property
    def own(self) -> ColumnElement[bool]:
        return (letters.c.kind == self.kind.name) & (letters.c.matter == self.matter)


_REMINDERS = letters.c.occasion.startswith(REMINDER)


def reminder_of(day: date) -> str:
    """Name a reminder by its day: clerk and clock together send one a day at most."""
    return f"{REMINDER} {day}"


def addresses(connection: Connection) -> dict[str, str]:
    known = select(mailbox.c.person, mailbox.c.address).where(mailbox.c.address != "")
    return {row.person: row.address for row in connection.execute(known)}


def letter_job(name: str, compose: Compose) -> JobKind:
    """Return the kind of job that words and sends one sort of letter, for about a day."""
    return JobKind(name, lambda job: _deliver(job, compose), attempts=30, stopped=_give_up)


def mail(settings: Settings, address: str, letter: Letter) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    body = "\n\n".join(filter(None, letter.paragraphs))
    send_mail(settings, address, letter.subject, body, letter.files)


def way_in(settings: Settings, language: str, path: str) -> str:
    """Return the lines of a letter that lead to a delegate's page."""
    return f"{text(language, 'members.way_in')}\n{settings.public_origins[0]}{path}"


def _deliver(job: Job, compose: Compose) -> None:
    with job.office.connect() as connection:
        waiting = select(letters).where(_waiting(job.args)).order_by(letters.c.id)
        rows = connection.execute(waiting).all()
    later = None
    for done, row in enumerate(rows):
        job.progress(done, len(rows))
        try:
            _mark(job, letters.c.id == row.id, _send(job, row, compose))
        except Retry as passing:
            if passing.reason != "notices.mail_refused":  # it is not about this one mailbox
                _mark(job, _waiting(job.args), State.WAITING, passing)
                raise
            _mark(job, letters.c.id == row.id, State.WAITING, later := passing)
        except Refused as refusal:
            _mark(job, letters.c.id == row.id, State.FAILED, refusal)
    if later:
        raise later


def _send(job: Job, row: Row[Any], compose: Compose) -> State:
    with job.office.connect() as connection:
        box = mailbox_of(connection, row.person)
    if box is None or not box.address:
        raise Refused("members.no_address")
    letter = compose(job, row, box.language)
    if letter is None:
        return State.NEEDLESS
    mail(job.settings, box.address, letter)
    return State.SENT


def _mark(job: Job, which: ColumnElement[bool], state: State, why: Refused | None = None) -> None:
    trouble = why and {"key": why.reason, "values": why.values}
    with write(job.office) as connection:
        connection.execute(letters.update().where(which).values(state=state, trouble=trouble))


def _give_up(connection: Connection, args: dict[str, Any], outcome: Outcome | None) -> None:
    trouble = to_builtins(outcome or Outcome("notices.mail_unreachable"))
    left = letters.update().where(_waiting(args))
    connection.execute(left.values(state=State.FAILED, trouble=trouble))


def _waiting(args: dict[str, Any]) -> ColumnElement[bool]:
    return (letters.c.batch == str(args["batch"])) & (letters.c.state == State.WAITING)
