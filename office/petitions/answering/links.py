"""The secret URLs (links) with which an agency answers petitions without an account.

A link opens the petitions that one letter transferred to one agency, until the letter is annulled.
"""

from sqlalchemy import ColumnElement, Connection, exists, select

from office.assignments.links import Links
from office.kit.link_keys import LinkKeys
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.petitions.answering.tables import PetitionLink, keys, links

LINKS = Links(
    kind="petition",
    subject=links.c.paper,
    keys=LinkKeys(keys, "/answer"),
    valid=exists().where(outgoing.c.id == links.c.paper, outgoing.c.state == State.ISSUED),
    in_change_log=True,
)


def letter_number(connection: Connection, paper: int) -> str:
    """Return a letter's number and notation, or "" if it has none."""
    return connection.scalar(select(outgoing.c.notation).filter_by(id=paper)) or ""


def active_links(connection: Connection, *conditions: ColumnElement[bool]) -> list[PetitionLink]:
    """Return the links that are valid and not revoked, the oldest first."""
    return [PetitionLink.from_row(row) for row in LINKS.active(connection, *conditions)]
