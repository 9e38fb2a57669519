"""The messages that councils send each other as data.

Each travels as an ordinary document with a readable text and a JSON file.
"""

import secrets
from collections.abc import Iterable
from datetime import date
from typing import Annotated

import msgspec
from msgspec import Meta, Struct

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import Change
from office.papers.exchange.edxml.messages import (
    Attachment,
    Document,
    DocumentReference,
    Hop,
    Message,
    Organ,
    document_id,
)
from office.papers.exchange.outbox import queue

DATA_FILE, TEXT_FILE = "nghitruong.json", "noi-dung.txt"
MAX_BYTES = 1 << 20
TOTALS = ("sessions", "resolutions", "petitions", "overdue")

ShortText = Annotated[str, Meta(max_length=2000)]
LongText = Annotated[str, Meta(max_length=200_000)]
Revision = Annotated[int, Meta(ge=1, lt=1 << 62)]
ResultName = Annotated[
    str, Meta(pattern=r"\A(resolved|in_progress|planned|explained|not_resolved)\Z")
]
Total = Annotated[int, Meta(ge=0, le=10_000_000)]


class PassedPetition(Struct, frozen=True, kw_only=True, tag="petition"):
    """A voter's petition that a commune passes up to its province."""

    text: Annotated[str, Meta(pattern=r"\S", max_length=10_000)]
    received: date
    place: ShortText = ""
    source: ShortText = ""


class PassedAnswer(Struct, frozen=True, kw_only=True):
    """The answer that the province has accepted for a passed petition."""

    body: Annotated[str, Meta(min_length=1, max_length=2000)]
    text: LongText
    notation: ShortText = ""
    day: date | None = None
    result: ResultName | None = None
    result_due: date | None = None
    reason: LongText = ""  # why it cannot be resolved


class Reply(Struct, frozen=True, kw_only=True, tag="reply"):
    """How a passed petition stands now. With neither field, an earlier answer is withdrawn."""

    revision: Revision
    answer: PassedAnswer | None = None
    returned: ShortText = ""  # the reason


class Totals(Struct, frozen=True, kw_only=True, tag="totals"):
    """A commune's totals for the year up to `day`, and what is overdue on that day.

    A total that is None is not shared.
    """

    revision: Revision
    day: date
    sessions: Total | None = None
    resolutions: Total | None = None
    petitions: Total | None = None
    overdue: Total | None = None


LevelMessage = PassedPetition | Reply | Totals


def next_revision(last: int, now: int) -> int:
    """Return a revision above all earlier ones.

    The time keeps them rising after a restore, and `last` does after a clock was set back.
    """
    return max(last + 1, now)


def make_document(
    sender: Organ,
    to: Organ,
    now: int,
    *,
    code: str,
    subject: str,
    answers: tuple[DocumentReference, ...] = (),
) -> Document:
    """Build the document that carries a message.

    Part of its id is random, because a restored backup gives out the same code again.
    """
    moment = localtime(now)
    return Document(
        sender=sender,
        to=(to,),
        id=document_id(sender.id, moment.date(), f"{code}-{secrets.token_hex(6)}"),
        number=code,
        notation="",
        subject=subject,
        issued=moment.date(),
        type_name=text("vi", "exchange.data_kind"),
        answers=answers,
        hops=(Hop(sender.id, moment),),
    )


def queue_data(tx: Change, document: Document, data: LevelMessage, lines: Iterable[str]) -> int:
    """Queue a document with a message attached, and return the package's id.

    `lines` say the same in words, for a clerk whose system does not read the data.
    """
    readable = "\n\n".join((document.subject, *filter(None, lines)))
    files = (
        Attachment(TEXT_FILE, f"{readable}\n".encode()),
        Attachment(DATA_FILE, msgspec.json.encode(data)),
    )
    whole = msgspec.structs.replace(document, attachments=files)
    return queue(tx, whole, code=document.code, topic=str(data.__struct_config__.tag))


def read_data(message: Message) -> LevelMessage | None:
    """Return the data that a message carries, or None if it is any other message.

    One that has further files is for the clerk to read.
    """
    files = message.attachments if isinstance(message, Document) else ()
    if sorted(file.name for file in files) not in ([DATA_FILE], sorted((DATA_FILE, TEXT_FILE))):
        return None
    with next(file for file in files if file.name == DATA_FILE).open() as opened:
        raw = opened.read(MAX_BYTES + 1)
    if len(raw) > MAX_BYTES or rb"\u0000" in raw:  # PostgreSQL stores no NUL
        return None
    try:
        data: LevelMessage = msgspec.json.decode(raw, type=LevelMessage)
    except msgspec.DecodeError, UnicodeError, RecursionError:
        return None
    return data
