"""What a clerk is told beside a document's title before publishing it."""

from collections.abc import Iterable
from typing import NamedTuple

from sqlalchemy import Connection, func, select

from office.sessions.documents.content import Remark
from office.sessions.documents.dossiers.paths import public_copy_path
from office.sessions.documents.redaction import remarks
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.tables import VersionDetails, versions

_BARS = func.json_array_length(public_copies.c.bars)
_REDACTED = (
    select(versions.c.id, versions.c.document, _BARS.label("bars"))
    .join(public_copies, public_copies.c.rendition == versions.c.rendition)
    .where(_BARS > 0)
)


class VersionWithPublicFile(VersionDetails, frozen=True):
    """A document's version with the file that the portal would serve for it."""

    file: str | None  # a digest; None while its public copy is being made


class FileNotes(NamedTuple):
    path: str  # of the page of its public copy
    remarks: list[Remark]
    blocked: bool


def file_notes(
    connection: Connection, listed: Iterable[VersionWithPublicFile]
) -> dict[int, FileNotes]:
    """Return by version the warnings about its file, and whether they block its publication."""
    redacted = connection.execute(_REDACTED).all()
    bars, documents = {row.id: row.bars for row in redacted}, {row.document for row in redacted}
    result = {}
    for version in listed:
        warnings = remarks.warnings(version.remarks)
        if remarks.SIGNED_AUTHOR in warnings and version.file != version.pdf:
            warnings.remove(remarks.SIGNED_AUTHOR)
        if version.id in bars:
            warnings.append(Remark("redaction.has_bars", {"count": bars[version.id]}))
        elif version.document in documents:
            warnings.append(Remark("redaction.earlier_bars"))
        result[version.id] = FileNotes(
            public_copy_path(version.id), warnings, remarks.still_hides(version.remarks)
        )
    return result
