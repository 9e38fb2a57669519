"""The secret URLs (links) with which an agency answers petitions without an account.

A link opens the petitions that one letter transferred to one agency, until the letter is annulled.
"""

from sqlalchemy import ColumnElement, Connection, exists, select

from office.assignments.links import Links
from office.kit.link_keys import LinkKeys
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.petitions.answering.rules import UNFINISHED
from office.petitions.answering.tables import PetitionLink, keys, links
from office.petitions.rules import WITH_BODY
from office.petitions.rules import State as PetitionState
from office.petitions.tables import petitions

ITS_PETITIONS = exists().where(
    petitions.c.transfer == links.c.paper, petitions.c.body == links.c.body
)
# An answer that waits for the committee may still be returned.
_IS_OPEN = petitions.c.state.in_((*WITH_BODY, PetitionState.ANSWERED)) | (
    (petitions.c.state == PetitionState.EVALUATED) & petitions.c.result.in_(UNFINISHED)
)
LINKS = Links(
    kind="petition",
    subject=links.c.paper,
    keys=LinkKeys(keys, "/answer"),
    has_work=lambda _: ITS_PETITIONS.where(_IS_OPEN),
    valid=exists()
    .where(outgoing.c.id == links.c.paper, outgoing.c.state == State.ISSUED)
    .correlate_except(outgoing),
    in_change_log=True,
)


def letter_number(connection: Connection, paper: int) -> str:
    """Return a letter's number and notation, or "" if it has none."""
    return connection.scalar(select(outgoing.c.notation).filter_by(id=paper)) or ""


def active_links(connection: Connection, *conditions: ColumnElement[bool]) -> list[PetitionLink]:
    """Return the links that are valid and not revoked, the oldest first."""
    return [PetitionLink.from_row(row) for row in LINKS.active(connection, *conditions)]
