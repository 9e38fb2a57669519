"""What a clerk is told beside a document's title before publishing it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import func, select

from office.documents.content import Remark
from office.documents.dossiers.paths import public_copy_path
from office.documents.redaction import remarks
from office.documents.redaction.tables import public_copies
from office.documents.tables import versions

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, Row

_BARS = func.json_array_length(public_copies.c.bars)
_REDACTED = (
    select(versions.c.id, versions.c.document, _BARS.label("bars"))
    .join(public_copies, public_copies.c.rendition == versions.c.rendition)
    .where(_BARS > 0)
)


class FileNotes(NamedTuple):
    path: str  # of the page of its public copy
    remarks: list[Remark]
    blocked: bool


def file_notes(connection: Connection, papers: Iterable[Row[Any]]) -> dict[int, FileNotes]:
    """Return the notes on versions, which come with their public `file`."""
    redacted = connection.execute(_REDACTED).all()
    bars, documents = {row.id: row.bars for row in redacted}, {row.document for row in redacted}
    result = {}
    for paper in papers:
        told, is_original = remarks.warnings(paper.remarks), paper.file == paper.source
        if remarks.SIGNED_COPY in told and is_original:
            told = [Remark("redaction.signed_original")]
        if remarks.SIGNED_AUTHOR in told and paper.file != paper.pdf:
            told.remove(remarks.SIGNED_AUTHOR)
        if paper.id in bars:
            told.append(Remark("redaction.has_bars", {"count": bars[paper.id]}))
        elif paper.document in documents:
            told.append(Remark("redaction.earlier_bars"))
        result[paper.id] = FileNotes(
            public_copy_path(paper.id), told, remarks.still_hides(paper.remarks)
        )
    return result
