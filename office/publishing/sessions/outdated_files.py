"""Lists the documents that hide content, or whose file on the portal is not their public copy.

Hidden content is what a file holds but its pages do not show. A public copy is the file as cleaned
or blacked out for the portal. The overview is the office's publishing page.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from sqlalchemy import Connection, Select, exists, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.documents.access import Reader, findable, reader_of, select_versions
from office.documents.redaction.audit import UNCHECKED
from office.documents.redaction.remarks import still_hides
from office.documents.redaction.tables import PUBLIC_FILE, audits, public_copies
from office.documents.rules import State
from office.documents.tables import documents, renditions, versions
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.today import Todo
from office.publishing.sessions.file_notes import VersionWithPublicFile, file_notes
from office.publishing.sessions.public import sessions

PATH = "/office/publishing#documents"

_HIDES = exists().where(audits.c.rendition == renditions.c.id, audits.c.checked)
_HAS_COPY = renditions.c.id.in_(select(public_copies.c.rendition))


class _CheckedVersion(VersionWithPublicFile, frozen=True):
    hides: bool  # it has hidden content, or could not be checked


class AffectedFile(NamedTuple):
    version: _CheckedVersion
    session: str  # its name, if the document is on the portal


@cached_sql
def _candidates(reader: Reader) -> Select[*tuple[Any, ...]]:
    """Return the query for the reader's versions that have a finding or a public copy."""
    wanted = select_versions(findable(reader) & (_HIDES | _HAS_COPY))
    light = (column for column in wanted.selected_columns if column.name != "outline")
    wanted = wanted.with_only_columns(*light, PUBLIC_FILE.label("file"), _HIDES.label("hides"))
    return wanted.order_by(documents.c.session.desc(), versions.c.id)


def affected(connection: Connection, request: PageRequest) -> list[AffectedFile]:
    """Return the documents that hide content, then those whose public file is outdated."""
    candidates = fetch_all(connection, _CheckedVersion, _candidates(reader_of(request)))
    if not candidates:
        return []
    public = sessions(connection, request.now)
    names = {id: session.name for session in public for id in session.document_ids}
    files = {paper.id: paper.file for session in public for paper in session.documents}
    hiding = [
        version
        for version in candidates
        if version.hides and (version.id in names or version.state == State.ISSUED)
    ]
    hiding.sort(key=lambda version: version.id not in names)
    outdated = [
        version
        for version in candidates
        if not version.hides and files.get(version.id, version.file) != version.file
    ]
    return [AffectedFile(version, names.get(version.id, "")) for version in (*hiding, *outdated)]


def load(request: PageRequest) -> dict[str, object]:
    """Return the values of the overview's panel on these documents."""
    with request.site.office.connect() as connection:
        affected_files = affected(connection, request)
        notes = file_notes(connection, [affected_file.version for affected_file in affected_files])
        left = connection.scalar(select(func.count()).select_from(UNCHECKED.subquery()))
    return {"affected": affected_files, "notes": notes, "left": left}


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for the files that need work. It is urgent if one is on the portal."""
    with request.site.office.connect() as connection:
        affected_files = affected(connection, request)
    # A file that could not be checked stays on the list, but nobody can finish that work.
    due = [
        affected_file
        for affected_file in affected_files
        if still_hides(affected_file.version.remarks) or not affected_file.version.hides
    ]
    if due:
        language = request.user.language
        title = text(language, "redaction.todo", count=len(due))
        action, urgent = (
            text(language, "redaction.review"),
            any(affected_file.session for affected_file in due),
        )
        yield Todo(title=title, path=PATH, act=action, urgent=urgent)
