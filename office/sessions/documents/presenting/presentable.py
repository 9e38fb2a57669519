"""Decides what may be shown on the hall's screens: only what everybody in the session may read."""

from sqlalchemy import Engine

from hub.meeting.people import Role
from hub.web.users import Site
from office.sessions.documents.access import Reader, readable, select_versions
from office.sessions.documents.closed import closed_to_public
from office.sessions.documents.tables import versions


def least_privileged_reader(session: int, site: Site | None = None) -> Reader:
    """Return the reader with the fewest rights in a hall: a guest whom no document names."""
    guest = frozenset({Role.INVITEE})
    closed = closed_to_public(site) if site else {}
    return Reader(person="", roles=guest, session=session, closed=closed)


def is_presentable(office: Engine, session: int, version: int) -> bool:
    condition = readable(least_privileged_reader(session)) & (versions.c.id == version)
    with office.connect() as connection:
        return connection.execute(select_versions(condition)).first() is not None
