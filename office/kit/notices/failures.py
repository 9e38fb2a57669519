"""Notes each mail that has finally failed, until it is sent again or dismissed.

A note only points to what the mail was about. Whether that still matters, and to whom, is asked of
its `MailKind` on each read.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any

from msgspec import Struct
from sqlalchemy import (
    ColumnElement,
    Connection,
    Select,
    SQLColumnExpression,
    Text,
    literal,
    select,
)

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.hooks import Hook
from office.kit.jobs import Outcome
from office.kit.notices.tables import failed_mails

FAILED = failed_mails.c
NO_TEXT = literal("", Text)


class MailKind(Struct, frozen=True, kw_only=True):
    """How the failed mails of one kind come to the attention of those who needed them to arrive."""

    name: str  # of the table that an outbox's `link` points to, or of the job that sends them
    title: str  # a catalogue key, which may quote `about` and `to`
    # Narrows `select_failed` to the mails that still matter, and that are this user's concern.
    query: Callable[[PageRequest], Select[*tuple[Any, ...]]]
    paths: Sequence[str]  # with `{}` for the matter. The first that the user may open is used
    # Keeps those of some matters that the user may read, where SQL cannot tell.
    readable: Callable[[PageRequest, Connection, Collection[int]], Collection[int]] | None = None
    format_about: Callable[[str], str] = str
    blocks_work: bool = True  # so a refusal is urgent


MAIL_KINDS = Hook[Callable[[], Iterable[MailKind]]]()


def select_failed(
    matter: SQLColumnExpression[int] = FAILED.link,
    about: SQLColumnExpression[str] = NO_TEXT,
    to: SQLColumnExpression[str] = NO_TEXT,
) -> Select[*tuple[Any, ...]]:
    """Select failed mails with their matter's id and name. `to` defaults to the person's name."""
    return select(
        *FAILED["id", "person", "status"],
        matter.label("matter"),
        about.label("about"),
        to.label("recipient"),
    ).select_from(failed_mails)


def refusal_status(error: UserError | Outcome) -> str:
    """Return the code with which a server refused a mail, or "". Its words may quote an address."""
    return str(error.values.get("status") or error.values.get("answer", ""))[:3]


def note_failure(
    connection: Connection,
    kind: str,
    link: int,
    error: UserError | Outcome,
    now: int,
    *,
    person: str = "",
    key: str = "",
) -> None:
    """Note that a mail is given up, in place of an earlier one to the same recipient."""
    clear_failures(connection, kind, FAILED.link == link, FAILED.person == person)
    row = {"kind": kind, "link": link, "person": person, "key": key, "at": now}
    connection.execute(failed_mails.insert().values(**row, status=refusal_status(error)))


def clear_failures(connection: Connection, kind: str, *conditions: ColumnElement[bool]) -> None:
    """Forget failed mails, because another has gone or is on its way in their place."""
    connection.execute(failed_mails.delete().where(FAILED.kind == kind, *conditions))
