"""Passes a merged body's unsettled petitions to its heir. Settled ones keep the old name.

A body's heir is the unit that it was merged into. A petition is unsettled until it is evaluated
with a result that leaves no work to do.
"""

from sqlalchemy import select

from hub.clock import localtime
from office.casework.petitions.answering.rules import UNFINISHED
from office.casework.petitions.answering.tables import links
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.rules import UNCOUNTED, Confirmation, State
from office.casework.petitions.sending.tables import lines, transfers
from office.casework.petitions.tables import answers, fields, meetings, petitions
from office.council.units.tables import contacts
from office.kit.changes import Change
from office.kit.rights.tables import Unit
from office.kit.unit_merge import belongs_to_body, reassign_rows, select_rows
from office.papers.outgoing import operations as papers
from office.papers.outgoing.tables import outgoing

P = petitions.c
UNSETTLED = P.state.not_in(UNCOUNTED) & ((P.state != State.EVALUATED) | P.result.in_(UNFINISHED))


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Move a unit's open petitions, links, fields and meetings to its heir, and count them."""
    theirs = belongs_to_body(petitions, old) & UNSETTLED
    to_heir = {"unit": heir.id, "body": heir.name}
    unjudged = answers.c.body == old.name, answers.c.state.in_(("draft", "sent"))
    reassign_rows(
        tx, answers, to_heir, answers.c.petition.in_(select(P.id).where(theirs)), *unjudged
    )
    letters = links.c.paper.in_(select(P.transfer).where(theirs))
    reassign_rows(tx, links, {"body": heir.name}, letters, links.c.body == old.name)
    _pass_letters(tx, old, heir)
    owed = reassign_rows(tx, petitions, to_heir, theirs)
    committee = {"committee_unit": heir.id, "committee": heir.name}
    watched = reassign_rows(tx, petitions, committee, P.committee_unit == old.id, UNSETTLED)
    reassign_rows(tx, fields, committee, fields.c.committee_unit == old.id)
    reassign_rows(tx, fields, {"body": heir.name}, fields.c.body == old.name)
    condition = voices.c.word == Confirmation.ASKED
    for column in voices.c["commune_unit", "group_unit"]:
        reassign_rows(tx, voices, {column.name: heir.id}, column == old.id, condition)
    coming = meetings.c.unit == old.id, meetings.c.day >= localtime(tx.now).date()
    return {
        "units.moved_meetings": reassign_rows(tx, meetings, {"unit": heir.id}, *coming),
        "sending.moved_petitions": owed + watched,
        "sending.moved_address": _pass_address(tx, old.name, heir.name),
    }


def _pass_letters(tx: Change, old: Unit, heir: Unit) -> None:
    """Readdress the issued letters with unsettled petitions, so that new links go to the heir.

    The signed paper itself does not change.
    """
    owed = (
        select(lines.c.transfer).join(petitions).where(belongs_to_body(petitions, old), UNSETTLED)
    )
    issued = (
        select(outgoing.c.id).filter_by(state=papers.State.ISSUED).where(outgoing.c.id.in_(owed))
    )
    for letter in select_rows(
        tx, transfers, belongs_to_body(transfers, old), transfers.c.id.in_(issued)
    ):
        addressee = letter.addressee if letter.central else heir.name
        tx.update(transfers, letter.id, unit=heir.id, body=heir.name, addressee=addressee)


def _pass_address(tx: Change, old: str, heir: str) -> int:
    """Give the heir the old body's e-mail address, unless it has one. Return 1 if it did."""
    query = select(contacts.c.address)
    address = tx.connection.scalar(query.filter_by(name=old))
    if not address or tx.connection.scalar(query.filter_by(name=heir)) is not None:
        return 0
    tx.insert(contacts, name=heir, address=address)
    return 1
