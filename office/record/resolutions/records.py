"""A resolution's rows, and the address and subject by which others know it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from msgspec import to_builtins
from sqlalchemy import select

from hub.auth.audit import By
from hub.meeting.base import Refused
from office.kit.roles import HEARING, SET_UP
from office.kit.slice import SESSION
from office.outgoing.tables import outgoing
from office.record.resolutions.tables import resolutions, texts
from office.record.resolutions.text.extracting import extracted
from office.record.resolutions.text.pieces import typed

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row

    from office.kit.changes import Change
    from office.record.resolutions.text.revising import Edit

WRITERS, READERS = SET_UP, SET_UP | HEARING
LIST = f"{SESSION}/resolutions"
ONE = LIST + "/items/{item}"
ISSUED = "/office/resolutions"
HUB = By("hub", "")
UNREAD: dict[str, object] = {
    "version": None,
    "issued_at": None,
    "reading": False,
    "draft": [],
    "doubts": [],
    "edits": [],
}

KEPT = resolutions.join(texts).outerjoin(outgoing, outgoing.c.id == resolutions.c.paper)
_PAPER = outgoing.c["state", "reason", "pdf", "docx", "owner"]
WHOLE = select(resolutions, *(one for one in texts.c if one.name != "id"), *_PAPER).select_from(
    KEPT
)


def list_path(session: int) -> str:
    return LIST.format(session=session)


def path_of(session: int, item: str) -> str:
    return ONE.format(session=session, item=quote(item, safe=""))


def subject_of(session: int, item: str) -> str:
    return f"resolution:{session}:{item}"


def rows_where(connection: Connection, condition: ColumnElement[bool]) -> list[Row[Any]]:
    """Return resolutions with their texts and the state of their last paper."""
    return list(connection.execute(WHOLE.where(condition)))


def rows_in(connection: Connection, session: int) -> dict[str, Row[Any]]:
    return {row.item: row for row in rows_where(connection, resolutions.c.session == session)}


def row_of(connection: Connection, session: int, item: str) -> Row[Any] | None:
    own = (resolutions.c.session == session) & (resolutions.c.item == item)
    return connection.execute(WHOLE.where(own)).first()


def made_row(c: Change, session: int, item: str) -> Row[Any]:
    """Return a resolution's row, made now if it has none."""
    own = {"session": session, "item": item}
    id = c.connection.scalar(select(resolutions.c.id).filter_by(**own))
    if row_of(c.connection, session, item) is None:
        id = id or c.insert(resolutions, **own)
        c.connection.execute(texts.insert().values(id=id, basis=""))
    return rows_where(c.connection, resolutions.c.id == id)[0]


def keep_text(connection: Connection, id: int, **values: object) -> None:
    plain = {name: one if name == "day" else to_builtins(one) for name, one in values.items()}
    connection.execute(texts.update().filter_by(id=id).values(plain))


def keep_typed(connection: Connection, id: int, words: str, chosen: Edit) -> None:
    """Let typed words be the draft."""
    title, draft = extracted(typed(words))
    if not draft:
        raise Refused("resolutions.text_needed")
    own = {"draft": draft, "chosen": chosen} | ({"title": title} if title else {})
    keep_text(connection, id, **UNREAD | own)
