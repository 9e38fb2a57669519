"""A resolution's rows, and the address and subject by which others know it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from msgspec import to_builtins
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.kit.roles import ORGANIZERS, RECORD_READERS
from office.kit.slice import SESSION
from office.outgoing.tables import outgoing
from office.record.resolutions.tables import resolutions, texts
from office.record.resolutions.text.extraction import extract_draft
from office.record.resolutions.text.pieces import parse_blocks

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row

    from office.kit.changes import Change
    from office.record.resolutions.text.details import Details
    from office.record.resolutions.text.final_text import Edit

WRITERS, READERS = ORGANIZERS, ORGANIZERS | RECORD_READERS
LIST = f"{SESSION}/resolutions"
ONE = LIST + "/items/{item}"
ISSUED = "/office/resolutions"
HUB = ActingUser("hub", "")
UNREAD: dict[str, object] = {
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
WHOLE = select(
    resolutions, *(column for column in texts.c if column.name != "id"), *_PAPER
).select_from(KEPT)


def list_path(session: int) -> str:
    return LIST.format(session=session)


def path_of(session: int, item: str) -> str:
    return ONE.format(session=session, item=quote(item, safe=""))


def subject_of(session: int, item: str) -> str:
    return f"resolution:{session}:{item}"


def without_article(subject: str) -> str:
    """Return the resolution's subject, given that of one of its articles."""
    return ":".join(subject.split(":")[:3])


def rows_where(connection: Connection, condition: ColumnElement[bool]) -> list[Row[Any]]:
    """Return resolutions with their texts and the state of their last paper."""
    return list(connection.execute(WHOLE.where(condition)))


def rows_in(connection: Connection, session: int) -> dict[str, Row[Any]]:
    return {row.item: row for row in rows_where(connection, resolutions.c.session == session)}


def row_of(connection: Connection, session: int, item: str) -> Row[Any] | None:
    own = (resolutions.c.session == session) & (resolutions.c.item == item)
    return connection.execute(WHOLE.where(own)).first()


def get_or_create_row(tx: Change, session: int, item: str) -> Row[Any]:
    """Return a resolution's row, made now if it has none."""
    own = {"session": session, "item": item}
    id = tx.connection.scalar(select(resolutions.c.id).filter_by(**own))
    if row_of(tx.connection, session, item) is None:
        id = id or tx.insert(resolutions, **own)
        tx.connection.execute(texts.insert().values(id=id, basis=""))
    return rows_where(tx.connection, resolutions.c.id == id)[0]


def store_text(connection: Connection, id: int, **values: object) -> None:
    plain = {name: value if name == "day" else to_builtins(value) for name, value in values.items()}
    connection.execute(texts.update().filter_by(id=id).values(plain))


def detail_columns(details: Details) -> dict[str, Any]:
    return {"details": details} | ({"title": details.title} if details.title else {})


def lacks_details(row: Row[Any] | None) -> bool:
    """Say whether an earlier release read the draft's file, without title and recipients."""
    return bool(row and row.version and row.draft and row.details is None)


def keep_typed(connection: Connection, id: int, words: str, chosen: Edit) -> None:
    """Let typed words be the draft."""
    details, draft = extract_draft(parse_blocks(words))
    if not draft:
        raise UserError("resolutions.text_needed")
    own = {"draft": draft, "chosen": chosen} | detail_columns(details)
    store_text(connection, id, **UNREAD | own)
