"""What councils tell each other as data: an ordinary document with a text and a JSON file."""

from __future__ import annotations

import secrets
from datetime import date
from typing import TYPE_CHECKING, Annotated

import msgspec
from msgspec import Meta, Struct

from hub.catalogue import text
from hub.clock import localtime
from office.exchange.edxml.messages import Attachment, Document, Hop, document_id
from office.exchange.outbox import queue
from office.petitions.rules import Result

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.exchange.edxml.messages import DocumentReference, Message, Organ
    from office.kit.changes import Change

DATA_FILE, TEXT_FILE = "nghitruong.json", "noi-dung.txt"
MAX_BYTES = 1 << 20
TOTALS = ("sessions", "resolutions", "petitions", "overdue")

Line = Annotated[str, Meta(max_length=2000)]
Words = Annotated[str, Meta(max_length=200_000)]
Revision = Annotated[int, Meta(ge=1, lt=1 << 62)]
Total = Annotated[int, Meta(ge=0, le=10_000_000)]


class Petition(Struct, frozen=True, kw_only=True, tag="petition"):
    text: Annotated[str, Meta(pattern=r"\S", max_length=10_000)]
    received: date
    place: Line = ""
    source: Line = ""


class Answer(Struct, frozen=True, kw_only=True):
    body: Annotated[str, Meta(min_length=1, max_length=2000)]
    text: Words
    notation: Line = ""
    day: date | None = None
    result: Result | None = None
    result_due: date | None = None
    reason: Words = ""  # why it cannot be resolved


class Reply(Struct, frozen=True, kw_only=True, tag="reply"):
    """How a petition stands now. With neither field, an earlier answer is withdrawn."""

    revision: Revision
    answer: Answer | None = None
    returned: Line = ""  # the reason


class Totals(Struct, frozen=True, kw_only=True, tag="totals"):
    """The year of `day` so far, and what is overdue on it. None is not shared."""

    revision: Revision
    day: date
    sessions: Total | None = None
    resolutions: Total | None = None
    petitions: Total | None = None
    overdue: Total | None = None


Data = Petition | Reply | Totals


def next_revision(last: int, now: int) -> int:
    """The time keeps revisions rising after a restore, and `last` after a clock was set back."""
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
    """Its id is random in part, because a restored backup gives a code out again."""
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


def queue_data(tx: Change, document: Document, data: Data, lines: Iterable[str]) -> int:
    """`lines` say the same to a clerk, for a system that does not take the data."""
    readable = "\n\n".join((document.subject, *filter(None, lines)))
    files = (
        Attachment(TEXT_FILE, f"{readable}\n".encode()),
        Attachment(DATA_FILE, msgspec.json.encode(data)),
    )
    whole = msgspec.structs.replace(document, attachments=files)
    return queue(tx, whole, code=document.code, topic=data.__struct_config__.tag)


def read_data(message: Message) -> Data | None:
    """Return None for any other message. One with further files is for the clerk to read."""
    files = message.attachments if isinstance(message, Document) else ()
    if sorted(file.name for file in files) not in ([DATA_FILE], sorted((DATA_FILE, TEXT_FILE))):
        return None
    with next(file for file in files if file.name == DATA_FILE).open() as opened:
        raw = opened.read(MAX_BYTES + 1)
    if len(raw) > MAX_BYTES or rb"\u0000" in raw:  # PostgreSQL stores no NUL
        return None
    try:
        data: Data = msgspec.json.decode(raw, type=Data)
    except (msgspec.DecodeError, UnicodeError, RecursionError):
        return None
    return data
