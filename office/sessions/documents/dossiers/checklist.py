"""Adds the state of the documents to a session's checklist.

A partial one has not reached all the delegates who need it.
"""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.meeting.conditions import has_begun
from hub.web.requests import PageRequest
from office.sessions.documents.access import KEEPERS
from office.sessions.documents.dossiers.folders import documents_in, folders_of, partly_sent
from office.sessions.documents.dossiers.paths import list_path
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    t = partial(text, request.user.language)
    if not context.roles & KEEPERS:
        return
    folders = [folder for folder in folders_of(request.db, request, context) if not folder.stray]
    documents = [document for document in documents_in(folders) if document.is_living]
    issued, partly = sum(document.is_sent for document in documents), len(partly_sent(documents))
    waiting = len(documents) - issued - partly
    missing = sum(folder.missing is not None for folder in folders)
    counts = {"issued": issued, "partial": partly, "waiting": waiting, "missing": missing}
    parts = (t(f"dossiers.step_{name}", count=count) for name, count in counts.items() if count)
    is_owed = bool(partly or waiting or missing)
    # On the day itself the hall comes first: the documents may have gone out on paper.
    is_late = has_begun(context.meeting) or context.meeting.session.starts <= str(request.today)
    yield ChecklistItem(
        phase=Phase.PAPERS,
        title=t("dossiers.title"),
        detail=", ".join(parts) or t("dossiers.step_none"),
        act=t("dossiers.see_documents"),
        path=list_path(context.number) + ("?view=partial" if partly else ""),
        done=bool(issued) and not is_owed,
        optional=is_late or not is_owed,
    )
