"""Adds the documents that were issued for the session, in their original format and as PDF.

The open archive leaves out what happened behind closed doors; the whole archive includes it. A
rendition is an uploaded file as converted to PDF and pages for reading.
"""

from sqlalchemy import select

from hub.catalogue import text
from office.documents.access import NOT_SECRET, select_versions
from office.documents.closed import is_closed
from office.documents.redaction.remarks import SIGNED_COPY, hidden_content
from office.documents.rules import State
from office.documents.tables import VersionDetails, documents, pages, versions
from office.kit.database.records import fetch_all
from office.record.account import Part
from office.record.archive.holdings import ArchivedPaper, ArchiveWriter, Group, slug


def issued_versions(writer: ArchiveWriter) -> list[VersionDetails]:
    """Return the issued document versions that belong in the archive.

    The open archive has those that all delegates received. The whole one also has closed business
    and those with restricted recipients. Neither has a secret.
    """
    account = writer.account
    condition = (
        (documents.c.session == account.session) & (versions.c.state == State.ISSUED) & NOT_SECRET
    )
    condition &= ~is_closed(account.session, account.closed)
    with writer.office.connect() as connection:
        query = select_versions(condition).order_by(documents.c.id, versions.c.number)
        issued = fetch_all(connection, VersionDetails, query)
    whole = account.part is Part.WHOLE
    return [
        version
        for version in issued
        if writer.may_include(version.item) and (version.to_all or whole)
    ]


def add_document(writer: ArchiveWriter, version: VersionDetails) -> None:
    """Copy a version's original file and its PDF into the archive, and list it.

    A signed original goes in as it is. The open archive has other files without hidden content,
    and leaves out an original that cannot be cleaned.
    """
    if version.id in writer.private_versions:
        writer.left_out.add(version.title)
        return
    place = writer.account.places.get(version.item)
    stem = f"{place or 0:03}-{version.document}-v{version.number}-{slug(version.title)}"
    extensions = {version.source: slug(version.name.rpartition(".")[2]), version.pdf: "pdf"}
    if version.pdf and len(set(extensions.values())) < len(
        extensions
    ):  # a PDF made anew for the tablets
        extensions[version.source] = "original.pdf"
    if writer.account.part is not Part.WHOLE:
        hidden = hidden_content(version.remarks)
        wanted = {version.pdf: "pdf"} if hidden and SIGNED_COPY not in hidden else extensions
        extensions = {writer.cleaned(digest): end for digest, end in wanted.items() if digest}
    path = f"{Group.DOCUMENTS}/{stem}"
    holding = ArchivedPaper(
        group=Group.DOCUMENTS,
        abstract=version.title,
        files=[
            writer.copy_stored(f"{path}.{extension}", digest)
            for digest, extension in extensions.items()
            if digest
        ],
        status="issued",
        organ=version.body,
        kind=text(writer.language, f"documents.kind_{version.kind}"),
        notation=version.document_number,
        date=version.day.isoformat() if version.day else "",
        pages=version.pages,
        remarks=text(writer.language, "archive.version", number=version.number),
        item=place,
        text=_text_of(writer, version.rendition),
    )
    writer.holdings.append(holding)


def _text_of(writer: ArchiveWriter, rendition: int) -> str:
    """Return the text of all pages of a rendition."""
    query = select(pages.c.text).filter_by(rendition=rendition).order_by(pages.c.number)
    with writer.office.connect() as connection:
        return "\n".join(filter(None, connection.scalars(query)))
