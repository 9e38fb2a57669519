"""Decides what may be shown on the hall's screens: only what everybody in the session may read."""

from sqlalchemy import Engine

from hub.meeting.people import Role
from office.documents.access import Reader, readable, select_versions
from office.documents.tables import versions


def least_privileged_reader(session: int, closed_item: str | None = None) -> Reader:
    """Return the reader with the fewest rights in a hall: a guest whom no document names."""
    guest = frozenset({Role.INVITEE})
    return Reader(person="", roles=guest, session=session, closed_item=closed_item)


def is_presentable(office: Engine, session: int, version: int) -> bool:
    """Return whether a version may be presented in a session just now."""
    condition = readable(least_privileged_reader(session)) & (versions.c.id == version)
    with office.connect() as connection:
        return connection.execute(select_versions(condition)).first() is not None
