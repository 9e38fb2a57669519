"""Lists a session's documents by agenda item, with views of what is missing or waiting."""

from collections.abc import Callable, Collection, Iterator

from msgspec.structs import replace
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.search.rules import clean_query, parse, terms_of
from office.sessions.documents.dossiers.audience import before_votes, reach_of
from office.sessions.documents.dossiers.context import next_step_context, render_page
from office.sessions.documents.dossiers.folders import (
    FiledDocument,
    Folder,
    documents_in,
    folders_of,
)
from office.sessions.documents.dossiers.rules import VersionStatus
from office.sessions.documents.rules import Kind
from office.sessions.session.access import get_session

DocumentFilter = Callable[[Folder, FiledDocument], bool]
BY_STANDING = {
    "unsent": (VersionStatus.DRAFT, VersionStatus.APPROVED, VersionStatus.WORKING),
    "submitted": (VersionStatus.SUBMITTED,),
    "trouble": (VersionStatus.RETURNED, VersionStatus.FAILED),
    "partial": (VersionStatus.PARTIAL,),
    "issued": (VersionStatus.ISSUED,),
    "withdrawn": (VersionStatus.WITHDRAWN,),
}


def index(request: PageRequest) -> Response:
    context = get_session(request)
    folders = folders_of(request.db, request, context)
    issued = [document.issued for document in documents_in(folders) if document.issued]
    reach = reach_of(request.db, context.meeting, issued)
    unopened = {
        row.document for row in before_votes(context.meeting, folders) if reach[row.id].unopened
    }
    views = _views(folders, unopened)
    view = request.query.get("view", "") if request.query.get("view") in views else ""
    raw_value, kind = clean_query(request.query.get("q", "")), request.query.get("kind", "")
    shown = _search(views[view], raw_value, kind) if raw_value or kind else views[view]
    counts = {
        name: len(in_view if name == "missing" else documents_in(in_view))
        for name, in_view in views.items()
    }
    asked = {"view": view, "typed": raw_value, "kind": kind, "kinds": list(Kind), "counts": counts}
    listed = {folder.id for folder in views[""]} if counts[""] else set()
    rest = [folder for folder in folders if folder.number and folder.id not in listed]
    rows = {"folders": shown, "rest": rest, "reach": reach, "rows": len(documents_in(shown))}
    on_agenda = documents_in(folder for folder in folders if folder.number)
    rows["has_issued"] = any(document.issued for document in on_agenda)
    step = next_step_context(
        context.roles, documents_in(folder for folder in shown if not folder.stray)
    )
    return render_page(request, "list", context.roles, held=context, **asked, **rows, **step)


def _views(folders: list[Folder], unopened: Collection[int]) -> dict[str, list[Folder]]:
    return {
        "": [folder for folder in folders if folder.documents or folder.missing or folder.withheld],
        "missing": [replace(folder, documents=[]) for folder in folders if folder.missing],
        **{
            name: [*_filter_folders(folders, _has_status(among))]
            for name, among in BY_STANDING.items()
        },
        "unopened": [
            *_filter_folders(folders, lambda _, document: document.latest.document in unopened)
        ],
        "stray": [*_filter_folders(folders, lambda folder, _: folder.stray)],
    }


def _has_status(among: Collection[VersionStatus]) -> DocumentFilter:
    return lambda _, document: document.standing in among


def _search(folders: list[Folder], raw_value: str, kind: str) -> list[Folder]:
    query = parse(raw_value)

    def fits(folder: Folder, document: FiledDocument) -> bool:
        row, item = document.latest, folder.item.title if folder.item else ""
        words = " ".join((row.title, row.document_number, row.body, row.name, item))
        return kind in ("", row.kind) and (not raw_value or query.matches(terms_of("", words)))

    return [*_filter_folders(folders, fits)]


def _filter_folders(folders: list[Folder], test: DocumentFilter) -> Iterator[Folder]:
    for folder in folders:
        if documents := [document for document in folder.documents if test(folder, document)]:
            yield replace(folder, documents=documents)
