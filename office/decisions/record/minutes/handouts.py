"""Remembers fingerprints of each exported DOCX, to recognise an upload that lacks its origin.

The origin is the note inside a DOCX that says which paper it was exported from. A mark is the
fingerprint of one paragraph.
"""

from collections.abc import Sequence

from msgspec.structs import replace
from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.errors import UserError
from office.decisions.record.account import Account
from office.decisions.record.minutes.rules import fingerprint_paragraph
from office.decisions.record.minutes.tables import handouts
from office.kit.fingerprints import fingerprint_of
from office.text.official.document import Official, Paragraph

KEPT = 200  # notes a session


def record_export(office: Engine, account: Account, paper: Official, now: int) -> Official:
    """Store the fingerprints of a paper's paragraphs, and return it with keys that lead to them."""
    paragraphs = [block for block in paper.blocks if isinstance(block, Paragraph)]
    identity = {"session": account.session, "part": account.part}
    marks = [(paragraph.key, fingerprint_paragraph(paragraph)) for paragraph in paragraphs]
    id = fingerprint_of((identity, marks))[:10]
    newest = select(handouts.c.id).filter_by(**identity).order_by(handouts.c.at.desc()).limit(KEPT)
    with write(office) as connection:
        old = (handouts.c.id == id) | handouts.c.id.not_in(newest.correlate(None))
        connection.execute(handouts.delete().filter_by(**identity).where(old))
        connection.execute(handouts.insert().values(id=id, marks=marks, at=now, **identity))
    keyed = (replace(paragraph, key=f"{id}:{place}") for place, paragraph in enumerate(paragraphs))
    return replace(paper, blocks=tuple(keyed))


def marks_of(connection: Connection, account: Account, id: str) -> list[str]:
    """Return the fingerprints of an exported file's paragraphs, or refuse another paper's file."""
    query = select(handouts.c.marks).filter_by(id=id, session=account.session, part=account.part)
    if (marks := connection.scalar(query)) is None:
        raise UserError("paperwork.file_foreign")
    return [line_mark for _, line_mark in marks]


def require_own(connection: Connection, account: Account, paragraphs: Sequence[Paragraph]) -> None:
    """Refuse a file without keys unless a third of its paragraphs were exported from these minutes.

    Both parts are compared, so a file of the closed sittings never passes for the open one.
    """
    uploaded, best, part = set(map(fingerprint_paragraph, paragraphs)), 0.0, ""
    query = select(handouts).filter_by(session=account.session).order_by(handouts.c.at)
    for row in connection.execute(query):
        exported = {entry[1] for entry in row.marks}
        if (share := len(uploaded & exported) / len(uploaded | exported)) > best:
            best, part = share, row.part
    if best < 1 / 3 or part != account.part:
        raise UserError("paperwork.file_foreign")
