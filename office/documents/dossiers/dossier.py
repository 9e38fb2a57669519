"""The dossier of an item. A question about one of its documents stands over it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.documents.access import SHELF
from office.documents.compare.counting import changes_of
from office.documents.dossiers.audience import reach_of
from office.documents.dossiers.folders import folder_of, in_session, papers_where
from office.documents.dossiers.life import life_of
from office.documents.dossiers.paths import item_in
from office.documents.dossiers.showing import pending, show_page
from office.documents.dossiers.story import story_of
from office.documents.tables import documents, renditions, versions
from office.kit.written import id_in
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import Connection, Select
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Paper, Version
    from office.session.visiting import Held


def front(ask: Ask) -> Response:
    return show_dossier(ask, held(ask), item_in(ask.path["item"]))


def show_dossier(ask: Ask, found: Held, item: str, name: str = "dossier", **more: Any) -> Response:
    """Answer with a dossier, or with a template that extends it."""
    with ask.site.office.connect() as connection:
        folder = folder_of(connection, ask, found, item)
        rows = [row for paper in folder.papers for row in paper.versions]
        sent = [row for row in rows if row.issued_at]
        values = {
            "folder": folder,
            "reach": reach_of(connection, found.meeting, sent),
            "changes": changes_of(connection, [row.id for row in rows]),
            "story": story_of(connection, folder.papers),
            "kept": _kept(connection, found.number, item) if folder.withheld == "paper" else 0,
        }
    about = {"life": life_of(found.meeting, folder), "names": accounts.names(ask.site.doors)}
    step = pending(found.roles, folder.papers)
    return show_page(ask, name, found.roles, held=found, **values, **about, **step, **more)


def asked_version(connection: Connection, ask: Ask, found: Held) -> tuple[Paper, Version]:
    """Return the version in the address, with its document."""
    wanted = id_in(ask.path["version"])
    its = select(versions.c.document).filter_by(id=wanted).correlate(None).scalar_subquery()
    for paper in papers_where(connection, in_session(ask, found) & (documents.c.id == its)):
        for row in paper.versions:
            if row.id == wanted:
                return paper, row
    raise Refused("doors.no_page")


def unerased(session: int, item: str) -> Select[Any]:
    """Select an item's documents that still have content, though nobody may see them."""
    own = documents.c.session == session, documents.c.item == item, renditions.c.state != "erased"
    return select(documents.c.id).select_from(SHELF).where(*own).distinct()


def _kept(connection: Connection, session: int, item: str) -> int:
    counted = select(func.count()).select_from(unerased(session, item).subquery())
    return connection.scalar(counted) or 0
