"""Hooks with which the shared code in `office.kit` asks about the work that a person owes."""

from sqlalchemy import Connection, Engine, select

from hub.meeting.people import Role
from office.casework.assignments.kinds import assignment_kinds
from office.kit.formats import parse_id
from office.kit.notices.tables import Notice
from office.kit.rights.actors import actor


def notice_outdated(connection: Connection, notice: Notice, now: int) -> bool:
    kinds = (kind.worklist for kind in assignment_kinds() if notice.key in kind.requests)
    if (worklist := next(kinds, None)) is None:
        return False
    # A job cannot look up roles. Assuming all of them errs towards sending.
    reader = actor(connection, notice.person, now, frozenset(Role))
    owed = select(worklist.table.c.id).where(
        worklist.visible(reader), worklist.views(reader)["owed"]
    )
    if id := _id_below(worklist.path, notice.link):
        owed = owed.where(worklist.table.c.id == id)
    return connection.scalar(owed.limit(1)) is None


def own_page(office: Engine, person: str, path: str, now: int) -> str | None:
    """Translate the office's page of an item into the page on which its body works on it.

    Return None if the path names no item, or the person may not read it there.
    """
    for kind in assignment_kinds():
        if not (id := _id_below(kind.reminders.assigner_path, path)):
            continue
        with office.connect() as connection:
            visible = kind.worklist.visible(actor(connection, person, now))
            if connection.scalar(select(kind.worklist.table.c.id).filter_by(id=id).where(visible)):
                return f"{kind.worklist.path}/{id}"
    return None


def _id_below(parent: str, path: str) -> int:
    """Return the id that follows `parent` in an absolute path, or 0."""
    return parse_id(path.removeprefix(f"{parent}/").partition("/")[0])
