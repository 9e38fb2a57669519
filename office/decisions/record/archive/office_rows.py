"""Exports the office's rows behind an archive's papers as `office.json`, and imports them.

These are the database rows from which an office can be restored. They are copied whole, so only the
whole archive has them. A speech is `spoken` if the archive has its transcript.
"""

import json
from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path
from typing import Any

from sqlalchemy import Column, Connection, Date, Engine, Table, select

from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings
from office.decisions.record.annexes.tables import extracts
from office.decisions.record.archive.holdings import ArchiveWriter
from office.decisions.record.archive.record import write_json
from office.decisions.record.archive.verify import hashes
from office.decisions.record.minutes.earlier_papers import note_as_unread
from office.decisions.record.minutes.tables import editions, with_reasons
from office.decisions.record.resolutions.tables import relations, resolutions, texts
from office.decisions.record.transcripts.tables import passages, transcripts
from office.kit.changes import Change, change
from office.kit.database.rows import Values
from office.kit.files.content import save_file
from office.kit.search.index import index
from office.papers.outgoing.tables import deliveries, outgoing, signers
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.tables import (
    VersionDetails,
    documents,
    paper_items,
    recipients,
    versions,
)

OFFICE = "office.json"
Rows = list[Values]  # as they are written to the file, and inserted again
# Each table follows those it refers to. Ids are kept, so the office must be empty.
OF_DOCUMENTS = (paper_items, documents, recipients, versions)
LOGGED = (*OF_DOCUMENTS, outgoing, signers, deliveries, resolutions, relations)
UNLOGGED = (extracts, editions, with_reasons, texts, transcripts, passages)


def write_rows(
    writer: ArchiveWriter, issued: Sequence[VersionDetails], spoken: Collection[str]
) -> None:
    """Write `office.json`, with the rows of these versions, the papers and these speeches."""
    session, digests = writer.account.session, set(writer.digests.values())
    with writer.office.connect() as connection:
        result = {
            paper_items: _rows(connection, paper_items.c.session, [session]),
            **_documents(connection, issued, writer.copies),
            **_papers(connection, writer, digests),
            **_transcripts(connection, session, spoken),
        }
    # Clear references to rows that the archive lacks: their ids will be given out again.
    for table, column, other in (
        (resolutions, "document", documents),
        (texts, "version", versions),
    ):
        for row in result[table]:
            row[column] = row[column] if row[column] in _ids(result[other]) else None
    for row in result[texts]:
        if row["voted"] and row["voted"]["version"] not in (None, *_ids(result[versions])):
            row["voted"] = None
    write_json(writer.folder / OFFICE, {table.name: rows for table, rows in result.items()})


def _rows(connection: Connection, column: Column[Any], among: Collection[object]) -> Rows:
    query = select(column.table).where(column.in_(among)).order_by(*column.table.primary_key)
    return [dict(row) for row in connection.execute(query).mappings()]


def _ids(rows: Rows) -> list[int]:
    return [row["id"] for row in rows]


def _documents(
    connection: Connection, issued: Sequence[VersionDetails], copies: dict[str, str | None]
) -> dict[Table, Rows]:
    """Return the rows of these versions and their documents. A rendition is named by its file."""
    ids, files = {entry.document for entry in issued}, {entry.id: entry for entry in issued}
    rows = _rows(connection, versions.c.id, files)
    for row in rows:
        version = files[row["id"]]
        source, pdf = version.source or "", version.pdf or ""
        held = copies.get(source) or copies.get(pdf)  # the open archive has them cleaned
        row["rendition"] = {"digest": held or source or pdf, "name": version.name}
    return {
        documents: _rows(connection, documents.c.id, ids),
        recipients: _rows(connection, recipients.c.document, ids),
        versions: rows,
        extracts: _rows(connection, extracts.c.document, ids),
    }


def _papers(connection: Connection, writer: ArchiveWriter, digests: set[str]) -> dict[Table, Rows]:
    """Return the rows of the numbered papers and their resolutions. `digests` are the files held.

    Annulled papers come without their files, so that their numbers stay taken.
    """
    session = [writer.account.session]
    papers = [row for row in _rows(connection, outgoing.c.session, session) if row["notation"]]
    for row in papers:
        row.update({end: None for end in ("pdf", "docx") if row[end] not in digests})
    adopted = _rows(connection, resolutions.c.session, session)
    adopted = [
        row for row in adopted if row["paper"] in _ids(papers) and writer.may_include(row["item"])
    ]
    return {
        outgoing: papers,
        signers: _rows(connection, signers.c.outgoing, _ids(papers)),
        deliveries: _rows(connection, deliveries.c.outgoing, _ids(papers)),
        editions: _rows(connection, editions.c.paper, _ids(papers)),
        with_reasons: _rows(connection, with_reasons.c.paper, _ids(papers)),
        resolutions: adopted,
        texts: _rows(connection, texts.c.id, _ids(adopted)),
        relations: _rows(connection, relations.c.resolution, _ids(adopted)),
    }


def _transcripts(
    connection: Connection, session: int, spoken: Collection[str]
) -> dict[Table, Rows]:
    rows = [
        row
        for row in _rows(connection, transcripts.c.session, [session])
        if row["speech"] in spoken
    ]
    return {transcripts: rows, passages: _rows(connection, passages.c.transcript, _ids(rows))}


def read_rows(archive: Path, settings: Settings, office: Engine) -> None:
    """Fill an empty office from an archive. The worker makes the documents' pages again."""
    tables, now = json.loads((archive / OFFICE).read_bytes()), machine_time()
    wanted = {row[end] for row in tables[outgoing.name] for end in ("pdf", "docx")}
    wanted |= {row["rendition"]["digest"] for row in tables[versions.name]}
    for path, digest in hashes(archive).items():
        if digest in wanted:
            with (archive / path).open("rb") as opened:
                save_file(office, settings, opened, now)
    with change(office, ActingUser(HUB_ACTOR, ""), now) as tx:
        for table in (*LOGGED, *UNLOGGED):
            for row in tables.get(table.name, ()):
                _insert(tx, table, _convert_row(table, row))
        if with_reasons.name not in tables:
            note_as_unread(tx.connection)


def _convert_row(table: Table, row: Values) -> Values:
    """Return a row from the file with its dates parsed, and without unknown columns."""
    known = ((column, row[column.name]) for column in table.c if column.name in row)
    return {
        column.name: date.fromisoformat(value) if value and isinstance(column.type, Date) else value
        for column, value in known
    }


def _insert(tx: Change, table: Table, row: Values) -> None:
    """Insert a restored row: through the change log, or else directly and into the search."""
    if table is versions:
        row["rendition"] = start_rendition(tx.connection, **row["rendition"], owner=None)
    if table in LOGGED:
        tx.insert(table, **row)
    else:
        tx.connection.execute(table.insert().values(row))
        index(tx.connection, table, row.get("id"))
