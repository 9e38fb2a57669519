"""State secrets that are noticed late: erasing a document, and marking an item as paper only."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.compare.tables import responses
from office.documents.dossiers import paths
from office.documents.dossiers.dossier import asked_version, show_dossier, unerased
from office.documents.dossiers.folders import folder_of
from office.documents.dossiers.tables import returns
from office.documents.filing import mark_paper_item
from office.documents.pipeline import erase
from office.documents.tables import documents, paper_items, versions
from office.kit.acts import act_once
from office.kit.jobs import Retry
from office.kit.striking import strike
from office.session.visiting import held

if TYPE_CHECKING:
    from collections.abc import Collection

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

NAMELESS = {"title": "…", "number": "", "body": "", "day": None}


def ask_about_document(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        paper, row = asked_version(connection, ask, found)
    return show_dossier(ask, found, row.item, "secret", about=paper, version=row)


def erase_document(ask: Ask) -> Response:
    """Erase every version. The mark comes first: it hides them even if the erasing is cut off."""
    found = held(ask)

    def hide(c: Change) -> tuple[str, list[int]]:
        _, row = asked_version(c.connection, ask, found)
        if row.item:
            mark_paper_item(c, found.number, found.meeting, row.item)
        return row.item, _unname(c, [row.document])

    item, renditions = act_once(ask, hide) or ("", [])
    return ask.go(paths.after(paths.item_path(found.number, item), _erase(ask, renditions)))


def ask_about_item(ask: Ask) -> Response:
    """Ask whether to mark an item, or, of a marked one, whether to erase what it hides."""
    return show_dossier(ask, held(ask), _item(ask), "paper")


def change_item(ask: Ask) -> Response:
    """Mark an item, take the mark back, or erase the documents that it hides."""
    found, item, act = held(ask), _item(ask), ask.form.get("act")

    def work(c: Change) -> list[int]:
        marked = folder_of(c.connection, ask, found, item).withheld == "paper"
        if act == "mark":
            mark_paper_item(c, found.number, found.meeting, item)
        elif act == "unmark" and marked:
            c.delete(paper_items, mark_paper_item(c, found.number, found.meeting, item))
        elif act == "erase" and marked:
            return _unname(c, c.connection.scalars(unerased(found.number, item)).all())
        else:
            raise Refused("changed_meanwhile")
        return []

    renditions = act_once(ask, work) or []
    back = paths.back_path(found.number, item if item in found.meeting.agenda else None)
    return ask.go(paths.after(back, _erase(ask, renditions) if act == "erase" else str(act)))


def _item(ask: Ask) -> str:
    if not (item := paths.item_in(ask.path["item"])):
        raise Refused("doors.no_page")
    return item


def _unname(c: Change, ids: Collection[int]) -> list[int]:
    """Take the words of some documents out of tables, log and search; return their renditions."""
    strike(c, documents.c.id, ids, **NAMELESS)
    ever = strike(c, versions.c.document, ids, reason="", withdrawn_because="")
    strike(c, returns.c.version, ever, reason="")
    strike(c, responses.c.version, ever, text="")
    shown = select(versions.c.rendition).where(versions.c.document.in_(ids))
    return list(c.connection.scalars(shown))


def _erase(ask: Ask, renditions: list[int]) -> str:
    """Erase them all, and return the end of the key that says how far it came."""
    did = "erase"
    for rendition in renditions:
        try:
            erase(ask.site.office, ask.site.doors.settings, rendition, ask.by)
        except Retry:  # a job finishes it
            did = "erase_partly"
    return did
