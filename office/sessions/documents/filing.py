"""Adds the papers that the office writes itself to a session's documents."""

import io
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from typing import Any, Protocol

from sqlalchemy import Row

from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.download import make_file
from office.kit.files.content import save_file
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.sessions.documents.operations import Facts, add_document, add_version, issue
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import VersionDetails, documents
from office.text.official.document import Official
from office.text.official.files import MAKERS


class IssuedPaper(Protocol):
    @property
    def title(self) -> str: ...
    @property
    def notation(self) -> str: ...
    @property
    def day(self) -> date | None: ...
    @property
    def pdf(self) -> str | None: ...


@contextmanager
def typeset_draft(request: PageRequest, paper: Official, type: str = "pdf") -> Iterator[str]:
    """Typeset and store a paper, and yield the file's digest.

    The file is deleted again unless the `with` block files it.
    """
    office, settings = request.site.office, request.site.auth.settings
    digest = save_file(office, settings, io.BytesIO(make_file(MAKERS[type], paper)), request.now)
    try:
        yield digest
    finally:
        # A file that no dossier took could not be found again to erase a secret.
        discard(office, settings, [digest])


def file_version(
    tx: Change, facts: Facts, rendition: int, document: int | None, reason: str, *changed: str
) -> tuple[int, int]:
    """Add a version to `document`, or file a new document if there is none. Return both ids.

    An existing document takes over the facts that `changed` names.
    """
    if not document:
        return add_document(tx, facts, rendition)
    if changed:
        tx.update(documents, document, **{name: getattr(facts, name) for name in changed})
    return document, add_version(tx, document, rendition, reason)


def file_issued(
    tx: Change,
    paper: IssuedPaper,
    document: int | None = None,
    reason: str = "",
    *,
    session: int,
    item: str = "",
    kind: Kind = Kind.OTHER,
    body: str = "",
) -> tuple[int, int]:
    """File a signed PDF under its title, number and day. Return the document and version ids.

    With `document`, it becomes a new version of that one.
    """
    assert paper.pdf is not None  # a paper that the office made is issued with its signed file
    facts = Facts(
        session=session,
        title=paper.title,
        item=item,
        kind=kind,
        number=paper.notation,
        day=paper.day,
        body=body,
    )
    name = f"{paper.notation.replace('/', '-')}.pdf"
    rendition = start_rendition(tx.connection, paper.pdf, name, None)
    return file_version(tx, facts, rendition, document, reason, "title", "number", "day")


def issue_when_ready[Args](
    tx: Change, version: VersionDetails | Row[Any] | None, job: JobKind[Args], args: Args
) -> bool:
    """Issue a draft version if its pages are ready, and return whether it was issued.

    While they are still being made, queue the job again.
    """
    if version and version.rendition_state == "working":
        enqueue(tx.connection, job, args, at=queue_time(tx.connection) + 2 * SECOND)
    elif version and (version.rendition_state, version.state) == ("ready", State.DRAFT):
        issue(tx, version.id)
        return True
    return False
