"""The secret URLs (links) with which an agency answers petitions without an account.

A link opens the petitions that one letter transferred to one agency, until the letter is annulled.
"""

from sqlalchemy import ColumnElement, Connection, exists, select

from office.casework.assignments.links import Links
from office.casework.petitions.answering.rules import UNFINISHED
from office.casework.petitions.answering.tables import PetitionLink, keys, links
from office.casework.petitions.rules import WITH_BODY
from office.casework.petitions.rules import State as PetitionState
from office.casework.petitions.tables import petitions
from office.kit.link_keys import LinkKeys
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing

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
    return connection.scalar(select(outgoing.c.notation).filter_by(id=paper)) or ""


def active_links(connection: Connection, *conditions: ColumnElement[bool]) -> list[PetitionLink]:
    return [PetitionLink.from_row(row) for row in LINKS.active(connection, *conditions)]
