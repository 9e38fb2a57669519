"""Withholds the papers that mention an item which has become a state secret."""

from collections.abc import Collection, Iterable

from sqlalchemy import Connection, select

from office.kit.changes import Change, history
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.redaction import redact_rows
from office.papers.outgoing.operations import give_back
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import say
from office.papers.paperwork.store import (
    UNNUMBERED,
    Edition,
    erase_texts,
    load_editions,
    with_corrections,
)
from office.papers.paperwork.tables import withheld
from office.sessions.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles, discard
from office.sessions.documents.pipeline.traces import NO_NAME, forget_name, overwrite_deleted

WITHHELD = select(withheld.c.paper)
IS_WITHHELD = outgoing.c.id.in_(WITHHELD)


def is_withheld(connection: Connection, edition: Edition) -> bool:
    """Return whether an edition is issued or on its way, but withheld as secret."""
    query = WITHHELD.filter_by(paper=edition.id)
    return edition.stands and connection.scalar(query) is not None


def withhold_editions(tx: Change, ids: Collection[int]) -> None:
    """Withhold these editions from everybody.

    Those without a number are taken back, and their files erased. A numbered edition stays in the
    register, because only its annulment ends it.
    """
    connection = tx.connection
    for edition in load_editions(connection, outgoing.c.id.in_(ids), ~IS_WITHHELD):
        connection.execute(withheld.insert().values(paper=edition.id))
        if edition.number:
            continue
        files = files_of(connection, [edition.id])
        redact_rows(tx, outgoing.c.id, [edition.id], pdf=None, docx=None)
        if edition.state in UNNUMBERED:
            give_back(tx, edition.id, say("paperwork.why_secret"))
        if files:
            enqueue(connection, FINISH_ERASING, ErasedFiles(files))


def withhold_paper(tx: Change, subject: str) -> None:
    """Erase a paper's words, and withhold its editions and their corrections."""
    erase_texts(tx, [subject])
    withhold_editions(tx, [edition.id for edition in _editions_of(tx.connection, [subject])])


def erase_papers(tx: Change, subjects: Collection[str]) -> None:
    """Withhold papers that are wholly about a secret, and erase their titles and files.

    Unlike `withhold_editions`, it also erases those of numbered editions.
    """
    connection = tx.connection
    editions = _editions_of(connection, subjects)
    ids = [edition.id for edition in editions]
    enqueue(connection, ERASE, FilesArgs(files_of(connection, ids)))
    for title in {edition.title for edition in editions} - {NO_NAME}:
        forget_name(connection, title, None)
    redact_rows(tx, outgoing.c.id, ids, title=NO_NAME, note="", reason="", pdf=None, docx=None)
    withhold_editions(tx, ids)


def _editions_of(connection: Connection, subjects: Collection[str]) -> list[Edition]:
    return load_editions(connection, outgoing.c.subject.in_(with_corrections(connection, subjects)))


def files_of(connection: Connection, ids: Iterable[int]) -> tuple[str, ...]:
    """Return every file that the editions ever had. Each signature or scan makes a new PDF."""
    rows = [revision.after or {} for id in ids for revision in history(connection, outgoing, id)]
    return tuple(
        sorted({str(row[kind]) for row in rows for kind in ("pdf", "docx") if row.get(kind)})
    )


def _erase(job: Job[FilesArgs]) -> None:
    """Delete the unused files. A dossier that holds a signed file hides and erases it itself."""
    discard(job.office, job.settings, job.args.files)
    overwrite_deleted(job.office)


ERASE = JobKind("resolutions.erasing", _erase, args=FilesArgs, attempts=30)
