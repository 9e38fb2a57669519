"""Adds the documents that were issued for the session, in their original format and as PDF."""

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import UserError
from office.decisions.record.account import Part
from office.decisions.record.archive.holdings import ArchivedPaper, ArchiveWriter, Group, slug
from office.decisions.record.archive.secrecy import BARRED
from office.kit.database.records import fetch_all
from office.sessions.documents.access import NOT_SECRET, select_versions
from office.sessions.documents.closed import is_closed
from office.sessions.documents.redaction.barred_text import page_texts
from office.sessions.documents.redaction.copies import copy_of
from office.sessions.documents.redaction.outbound import is_signed
from office.sessions.documents.redaction.remarks import SIGNED_COPY, hidden_content
from office.sessions.documents.rules import State
from office.sessions.documents.tables import VersionDetails, documents, pages, versions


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
    and leaves out an original that cannot be cleaned or that shows what is blacked out.
    """
    if version.id in writer.private_versions:
        writer.left_out.add(version.title)
        return
    place = writer.account.places.get(version.item)
    remarks = text(writer.language, "archive.version", number=version.number)
    stem = f"{place or 0:03}-{version.document}-v{version.number}-{slug(version.title)}"
    extensions = {version.source: slug(version.name.rpartition(".")[2]), version.pdf: "pdf"}
    if version.pdf and len(set(extensions.values())) < len(
        extensions
    ):  # a PDF made anew for the tablets
        extensions[version.source] = "original.pdf"
    is_open = writer.account.part is Part.OPEN
    barred = _barred_versions(writer, version) if is_open else set()
    if barred:
        extensions = _barred_files(writer, version, has_bars=version.id in barred)
        if not extensions:
            writer.left_out.add(f"{version.title} ({remarks})")
            return
    elif is_open:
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
        remarks=remarks,
        item=place,
        text="" if barred and version.id not in barred else text_of(writer, version.rendition),
    )
    writer.holdings.append(holding)


def _barred_versions(writer: ArchiveWriter, version: VersionDetails) -> set[int]:
    """Return those with black bars among a version and its successors, whose words it may show."""
    later = (versions.c.document == version.document) & (versions.c.number >= version.number)
    with writer.office.connect() as connection:
        return set(connection.scalars(BARRED.where(later)))


def _barred_files(
    writer: ArchiveWriter, version: VersionDetails, *, has_bars: bool
) -> dict[str | None, str]:
    """Return by digest the extensions of the blacked-out copy and of a signed original."""
    extensions: dict[str | None, str] = {}
    if has_bars:
        with writer.office.connect() as connection:
            copy = copy_of(connection, version.rendition)
        if not (copy and copy.file):
            raise UserError("archive.copy_not_ready", title=version.title)
        extensions[copy.file] = "pdf"
    if version.source and is_signed(writer.office, writer.settings, version.source):
        extensions[version.source] = f"original.{slug(version.name.rpartition('.')[2])}"
    return extensions


def text_of(writer: ArchiveWriter, rendition: int) -> str:
    """Return the text of all pages of a rendition. The open archive has none under a black bar."""
    query = select(pages.c.text).filter_by(rendition=rendition).order_by(pages.c.number)
    with writer.office.connect() as connection:
        if writer.account.part is Part.OPEN:
            return "\n".join(words for _, words in page_texts(connection, rendition) if words)
        return "\n".join(filter(None, connection.scalars(query)))
