"""Renders the dossiers' templates with the values that they all use."""

from collections.abc import Collection, Iterable
from functools import partial
from textwrap import shorten
from typing import Any

from starlette.responses import Response

from hub.catalogue import catalogue, text
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.kit.text import format_timestamp
from office.sessions.documents.access import APPROVERS, KEEPERS
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    FiledDocument,
    Folder,
    partly_sent,
    version_status,
)
from office.sessions.documents.dossiers.rules import UNSENT, Act, VersionStatus, may, next_act


def render_page(
    request: PageRequest, name: str, roles: frozenset[Role], /, **values: Any
) -> Response:
    language = request.user.language
    shared = {
        "paths": paths,
        "keeps": bool(roles & KEEPERS),
        "approves": bool(roles & APPROVERS),
        "standing": version_status,
        "name_of": partial(name_of, language),
        "remarks_of": partial(_remarks, language),
        "when": format_timestamp,
        "result_message": _result_message(request),
    }
    return render(request, f"dossiers/{name}.html", **shared | values)


def name_of(language: str, folder: Folder) -> str:
    """Return what a folder is called. The title of a secret item may be secret itself."""
    if folder.withheld == "paper":
        return text(language, "documents.paper_only")
    if folder.item:
        return folder.item.title
    return text(language, "dossiers.item_gone" if folder.id else "dossiers.general")


def places_in(language: str, folders: Iterable[Folder], own: str = "") -> dict[str, str]:
    """Return the choices of folder to move a document to.

    `own` is its folder now, which is always offered.
    """
    return {
        folder.id or paths.GENERAL: (f"{folder.number}. " if folder.number else "")
        + shorten(name_of(language, folder), 110, placeholder=" …")
        for folder in folders
        if folder.id == own or not (folder.stray or folder.withheld)
    }


def next_step_context(
    roles: frozenset[Role], documents: Collection[FiledDocument]
) -> dict[str, object]:
    statuses = {document.latest.id: document.standing for document in documents}
    unsent = [id for id, status in statuses.items() if status in UNSENT]
    return {
        "step": next_act(roles, statuses),
        "unsent": unsent if may(roles, Act.ISSUE) else [],
        "partial": partly_sent(documents) if may(roles, Act.ISSUE) else [],
        "submitted": list(statuses.values()).count(VersionStatus.SUBMITTED),
    }


def _remarks(language: str, version: DossierVersion) -> list[str]:
    return [text(language, remark["key"], **remark.get("values", {})) for remark in version.remarks]


def _result_message(request: PageRequest) -> str:
    key = f"dossiers.did_{request.query.get('did', '')}"
    count, left = (request.query.get(name, "0")[:5] for name in ("count", "left"))
    if key not in catalogue(request.user.language) or not (count + left).isdecimal():
        return ""
    rest = text(request.user.language, "dossiers.left_alone", count=left) if left != "0" else ""
    return f"{text(request.user.language, key, count=count)} {rest}".strip()
