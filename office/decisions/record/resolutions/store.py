"""Loads and stores resolutions with their texts, and builds their addresses and subjects."""

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, Any, TypedDict, Unpack
from urllib.parse import quote

from msgspec import to_builtins
from sqlalchemy import ColumnElement, Connection, select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.decisions.record.resolutions.tables import Resolution, resolutions, texts
from office.decisions.record.resolutions.text.details import Details
from office.decisions.record.resolutions.text.extraction import extract_draft
from office.decisions.record.resolutions.text.fragments import Fragment, parse_blocks
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.roles import ORGANIZERS, RECORD_READERS
from office.kit.slice import SESSION
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Official

if TYPE_CHECKING:
    from office.decisions.record.resolutions.annexes import AttachedAnnex
    from office.decisions.record.resolutions.text.final_text import Edit
    from office.decisions.record.resolutions.voted_draft import VotedDraft


class DraftColumns(TypedDict, total=False):
    """The columns of `texts` that reading a draft fills."""

    draft: list[Fragment]
    doubts: list[str]
    details: Details
    title: str


class TextColumns(TypedDict, total=False):
    """Columns of `texts`. One that is left out stays as it is."""

    basis: str
    title: str
    version: int | None
    chosen: Edit | None
    reading: bool
    issued_at: int | None
    draft: Sequence[Fragment]
    doubts: list[str]
    edits: Sequence[Edit | dict[str, Any]]  # a dict is stored as it is
    locked: Official | None
    notation: str
    day: date | None
    annexes: Sequence[AttachedAnnex] | None
    details: Details | dict[str, Any] | None
    voted: VotedDraft | None


WRITERS, READERS = ORGANIZERS, ORGANIZERS | RECORD_READERS
LIST = f"{SESSION}/resolutions"
ONE = LIST + "/items/{item}"
ISSUED = "/office/resolutions"
HUB = ActingUser("hub", "")
UNREAD: TextColumns = {
    "version": None,
    "issued_at": None,
    "reading": False,
    "draft": [],
    "details": None,
    "voted": None,
    "doubts": [],
    "edits": [],
}

KEPT = resolutions.join(texts).outerjoin(outgoing, outgoing.c.id == resolutions.c.paper)
_PAPER = outgoing.c["state", "reason", "pdf", "docx", "owner"]
_WITH_TEXT = select(
    resolutions, *(column for column in texts.c if column.name != "id"), *_PAPER
).select_from(KEPT)


class ResolutionWithText(Resolution, frozen=True):
    """A resolution with its row of `texts`, and the state of the paper that was submitted last."""

    basis: str
    title: str
    version: int | None
    chosen: dict[str, Any] | None
    reading: bool
    issued_at: int | None
    draft: list[dict[str, Any]]
    doubts: list[str]
    edits: list[dict[str, Any]]
    locked: dict[str, Any] | None
    notation: str
    day: date | None
    annexes: list[dict[str, Any]] | None
    details: dict[str, Any] | None
    voted: dict[str, Any] | None
    # These are the outgoing paper's, and None until one is submitted.
    state: str | None
    reason: str | None
    pdf: str | None
    docx: str | None
    owner: str | None


def list_path(session: int) -> str:
    return LIST.format(session=session)


def path_of(session: int, item: str) -> str:
    return ONE.format(session=session, item=quote(item, safe=""))


def subject_of(session: int, item: str) -> str:
    return f"resolution:{session}:{item}"


def without_article(subject: str) -> str:
    """Return the resolution's subject, given that of one of its articles."""
    return ":".join(subject.split(":")[:3])


def list_resolutions(
    connection: Connection, condition: ColumnElement[bool]
) -> list[ResolutionWithText]:
    return fetch_all(connection, ResolutionWithText, _WITH_TEXT.where(condition))


def resolutions_by_item(connection: Connection, session: int) -> dict[str, ResolutionWithText]:
    return {row.item: row for row in list_resolutions(connection, resolutions.c.session == session)}


def find_resolution(connection: Connection, session: int, item: str) -> ResolutionWithText | None:
    condition = (resolutions.c.session == session) & (resolutions.c.item == item)
    return fetch_first(connection, ResolutionWithText, _WITH_TEXT.where(condition))


def get_or_create_resolution(tx: Change, session: int, item: str) -> ResolutionWithText:
    """Return an item's resolution, and create it with an empty text if there is none."""
    identity = {"session": session, "item": item}
    id = tx.connection.scalar(select(resolutions.c.id).filter_by(**identity))
    if find_resolution(tx.connection, session, item) is None:
        id = id or tx.insert(resolutions, **identity)
        tx.connection.execute(texts.insert().values(id=id, basis=""))
    return list_resolutions(tx.connection, resolutions.c.id == id)[0]


def store_text(connection: Connection, id: int, **values: Unpack[TextColumns]) -> None:
    """Update columns of a resolution's text. Structs among the values are stored as JSON."""
    plain = {name: value if name == "day" else to_builtins(value) for name, value in values.items()}
    connection.execute(texts.update().filter_by(id=id).values(plain))


def detail_columns(details: Details) -> DraftColumns:
    """Return the text columns for a draft's details. An empty title leaves the stored one."""
    return {"details": details, "title": details.title} if details.title else {"details": details}


def lacks_details(row: ResolutionWithText | None) -> bool:
    """Return whether an earlier release read the draft without its title and recipients."""
    return bool(row and row.version and row.draft and row.details is None)


def store_typed_draft(connection: Connection, id: int, words: str, chosen: Edit) -> None:
    """Store typed text as a resolution's draft. `chosen` says who typed it and why."""
    details, draft = extract_draft(parse_blocks(words))
    if not draft:
        raise UserError("resolutions.text_needed")
    columns: TextColumns = {**UNREAD, "draft": draft, "chosen": chosen, **detail_columns(details)}
    store_text(connection, id, **columns)
