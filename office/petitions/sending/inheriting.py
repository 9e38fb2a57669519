"""What a body still owes for petitions goes to its heir. Letters and settled ones keep its name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.kit.handing_over import hand_over, of_body
from office.petitions import records
from office.petitions.answering.rules import UNFINISHED
from office.petitions.answering.tables import links
from office.petitions.evaluation.tables import voices
from office.petitions.rules import Confirmation, State
from office.petitions.sending.tables import contacts
from office.petitions.tables import answers, fields, meetings, petitions

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change

P = petitions.c
UNSETTLED = records.COUNTED & ((P.state != State.EVALUATED) | P.result.in_(UNFINISHED))


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    theirs = of_body(petitions, old) & UNSETTLED
    to_heir = {"unit": heir.id, "body": heir.name}
    unjudged = answers.c.body == old.name, answers.c.state.in_(("draft", "sent"))
    hand_over(c, answers, to_heir, answers.c.petition.in_(select(P.id).where(theirs)), *unjudged)
    letters = links.c.paper.in_(select(P.transfer).where(theirs))
    hand_over(c, links, {"body": heir.name}, letters, links.c.body == old.name)
    owed = hand_over(c, petitions, to_heir, theirs)
    committee = {"committee_unit": heir.id, "committee": heir.name}
    watched = hand_over(c, petitions, committee, P.committee_unit == old.id, UNSETTLED)
    hand_over(c, fields, committee, fields.c.committee_unit == old.id)
    hand_over(c, fields, {"body": heir.name}, fields.c.body == old.name)
    asked = voices.c.word == Confirmation.ASKED
    for column in voices.c["commune_unit", "group_unit"]:
        hand_over(c, voices, {column.name: heir.id}, column == old.id, asked)
    coming = meetings.c.unit == old.id, meetings.c.day >= hall_time(c.now).date()
    return {
        "units.moved_meetings": hand_over(c, meetings, {"unit": heir.id}, *coming),
        "sending.moved_petitions": owed + watched,
        "sending.moved_address": _pass_address(c, old.name, heir.name),
    }


def _pass_address(c: Change, old: str, heir: str) -> int:
    """An heir that has an address keeps its own."""
    own = select(contacts.c.address)
    address = c.connection.scalar(own.filter_by(name=old))
    if not address or c.connection.scalar(own.filter_by(name=heir)) is not None:
        return 0
    c.insert(contacts, name=heir, address=address)
    return 1
