"""What every template of the dossiers has at hand."""

from __future__ import annotations

from functools import partial
from textwrap import shorten
from typing import TYPE_CHECKING, Any

from hub.catalogue import catalogue, text
from hub.clock import hall_time
from office.documents.access import APPROVERS, KEEPERS
from office.documents.dossiers import paths
from office.documents.dossiers.folders import standing
from office.documents.dossiers.rules import UNSENT, Act, Standing, may, next_act
from office.kit.rendering import show

if TYPE_CHECKING:
    from collections.abc import Iterable

    from starlette.responses import Response

    from hub.meeting.people import Role
    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Folder, Paper, Version


def show_page(ask: Ask, name: str, roles: frozenset[Role], /, **values: Any) -> Response:
    """Answer with a template of this slice; with 400 if it tells of a `refusal`."""
    language = ask.here.language
    at_hand = {
        "paths": paths,
        "keeps": bool(roles & KEEPERS),
        "approves": bool(roles & APPROVERS),
        "standing": standing,
        "name_of": partial(name_of, language),
        "remarks_of": partial(_remarks, language),
        "when": when,
        "told": _told(ask),
    }
    return show(
        ask, f"dossiers/{name}.html", 400 if values.get("refusal") else 200, **at_hand | values
    )


def when(at: int) -> str:
    return f"{hall_time(at):%H:%M %d/%m/%Y}"


def name_of(language: str, folder: Folder) -> str:
    """Return what a folder is called. The title of a secret item may be secret itself."""
    if folder.withheld == "paper":
        return text(language, "documents.paper_only")
    if folder.item:
        return folder.item.title
    return text(language, "dossiers.item_gone" if folder.id else "dossiers.general")


def places_in(language: str, folders: Iterable[Folder], own: str = "") -> dict[str, str]:
    """Return the folders that a document can be moved to, and its `own`, as a form offers them."""
    return {
        one.id or paths.GENERAL: (f"{one.number}. " if one.number else "")
        + shorten(name_of(language, one), 110, placeholder=" …")
        for one in folders
        if one.id == own or not (one.stray or one.withheld)
    }


def pending(roles: frozenset[Role], papers: Iterable[Paper]) -> dict[str, object]:
    """Return the values of the strip that offers the next step for some documents."""
    standings = {paper.latest.id: paper.standing for paper in papers}
    unsent = [id for id, its in standings.items() if its in UNSENT]
    return {
        "step": next_act(roles, standings),
        "unsent": unsent if may(roles, Act.ISSUE) else [],
        "submitted": list(standings.values()).count(Standing.SUBMITTED),
    }


def _remarks(language: str, version: Version) -> list[str]:
    return [text(language, one["key"], **one.get("values", {})) for one in version.remarks]


def _told(ask: Ask) -> str:
    """Return what the act that led here has done, as `paths.after` says it."""
    key = f"dossiers.did_{ask.query.get('did', '')}"
    count, left = (ask.query.get(name, "0")[:5] for name in ("count", "left"))
    if key not in catalogue(ask.here.language) or not (count + left).isdecimal():
        return ""
    rest = text(ask.here.language, "dossiers.left_alone", count=left) if left != "0" else ""
    return f"{text(ask.here.language, key, count=count)} {rest}".strip()
