"""Lists the documents that hide content.

Hidden content is what a file holds but its pages do not show.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from sqlalchemy import Select, exists, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.today import Todo
from office.public.publishing.sessions.file_notes import VersionWithPublicFile, file_notes
from office.public.publishing.sessions.public import sessions
from office.sessions.documents.access import Reader, findable, reader_of, select_versions
from office.sessions.documents.redaction.audit import UNCHECKED
from office.sessions.documents.redaction.remarks import still_hides
from office.sessions.documents.redaction.tables import PUBLIC_FILE, audits
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, renditions, versions

PATH = "/office/publishing#documents"

_HIDES = exists().where(audits.c.rendition == renditions.c.id, audits.c.checked)


class AffectedFile(NamedTuple):
    version: VersionWithPublicFile
    session: str  # its name, if the document is on the portal


@cached_sql
def _candidates(reader: Reader) -> Select[*tuple[Any, ...]]:
    """Return the query for the reader's versions that hide content or could not be checked."""
    wanted = select_versions(findable(reader) & _HIDES)
    light = (column for column in wanted.selected_columns if column.name != "outline")
    wanted = wanted.with_only_columns(*light, PUBLIC_FILE.label("file"))
    return wanted.order_by(documents.c.session.desc(), versions.c.id)


def affected(request: PageRequest) -> list[AffectedFile]:
    """Return the documents that hide content, those on the portal first."""
    candidates = fetch_all(request.db, VersionWithPublicFile, _candidates(reader_of(request)))
    if not candidates:
        return []
    public = sessions(request.db, request.now)
    names = {id: session.name for session in public for id in session.document_ids}
    hiding = [
        version for version in candidates if version.id in names or version.state == State.ISSUED
    ]
    hiding.sort(key=lambda version: version.id not in names)
    return [AffectedFile(version, names.get(version.id, "")) for version in hiding]


def load(request: PageRequest) -> dict[str, object]:
    affected_files = affected(request)
    notes = file_notes(request.db, [affected_file.version for affected_file in affected_files])
    left = request.db.scalar(select(func.count()).select_from(UNCHECKED.subquery()))
    return {"affected": affected_files, "notes": notes, "left": left}


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for the files that need work. It is urgent if one is on the portal."""
    affected_files = affected(request)
    # A file that could not be checked stays on the list, but nobody can finish that work.
    due = [
        affected_file
        for affected_file in affected_files
        if still_hides(affected_file.version.remarks)
    ]
    if due:
        language = request.user.language
        title = text(language, "redaction.todo", count=len(due))
        action, urgent = (
            text(language, "redaction.review"),
            any(affected_file.session for affected_file in due),
        )
        yield Todo(title=title, path=PATH, act=action, urgent=urgent)
