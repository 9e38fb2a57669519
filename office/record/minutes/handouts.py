"""Notes what each DOCX of the minutes held, to know a file that does not say where it is from."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from office.kit.fingerprints import fingerprint_of
from office.official.document import Paragraph
from office.record.minutes.rules import mark
from office.record.minutes.tables import handouts

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Engine

    from office.official.document import Official
    from office.record.account import Account

KEPT = 200  # notes a session


def record_export(office: Engine, account: Account, paper: Official, now: int) -> Official:
    """Note what a paper holds, and return it with keys that lead to the note."""
    paragraphs = [block for block in paper.blocks if isinstance(block, Paragraph)]
    own = {"session": account.session, "part": account.part}
    marks = [(paragraph.key, mark(paragraph)) for paragraph in paragraphs]
    id = fingerprint_of((own, marks))[:10]
    newest = select(handouts.c.id).filter_by(**own).order_by(handouts.c.at.desc()).limit(KEPT)
    with write(office) as connection:
        old = (handouts.c.id == id) | handouts.c.id.not_in(newest.correlate(None))
        connection.execute(handouts.delete().filter_by(**own).where(old))
        connection.execute(handouts.insert().values(id=id, marks=marks, at=now, **own))
    keyed = (replace(paragraph, key=f"{id}:{place}") for place, paragraph in enumerate(paragraphs))
    return replace(paper, blocks=tuple(keyed))


def marks_of(connection: Connection, account: Account, id: str) -> list[str]:
    """Return the marks of the lines of a file that went out, or refuse another paper's file."""
    query = select(handouts.c.marks).filter_by(id=id, session=account.session, part=account.part)
    if (marks := connection.scalar(query)) is None:
        raise UserError("paperwork.file_foreign")
    return [line_mark for _, line_mark in marks]


def require_own(connection: Connection, account: Account, paragraphs: Sequence[Paragraph]) -> None:
    """Refuse a file without keys unless a third of its lines went out with these minutes.

    Both parts compete, so a file of the closed sittings never passes for the open one.
    """
    own, best, part = set(map(mark, paragraphs)), 0.0, ""
    every = select(handouts).filter_by(session=account.session).order_by(handouts.c.at)
    for row in connection.execute(every):
        went = {entry[1] for entry in row.marks}
        if (share := len(own & went) / len(own | went)) > best:
            best, part = share, row.part
    if best < 1 / 3 or part != account.part:
        raise UserError("paperwork.file_foreign")
