"""The hooks by which tasks and petitions follow what arrives through the exchange."""

from collections.abc import Callable
from typing import NamedTuple

from office.kit.changes import Change
from office.kit.hooks import Hook, Reach
from office.kit.rights.bodies import Body
from office.papers.exchange.edxml.messages import Document, Status
from office.papers.exchange.level_messages import PassedPetition, Reply
from office.papers.exchange.tables import InboxMessage, State


class PetitionPassing(NamedTuple):
    """Takes the messages about petitions. A result of None leaves the package to the clerk."""

    take_status: Callable[[Change, Status], bool]
    take_petition: Callable[[Change, InboxMessage, PassedPetition], State | None]
    take_reply: Callable[[Change, Document, Reply], State | None]


PETITION_PASSING: Hook[PetitionPassing] = Hook(Reach.SECRECY)
# Called with a document that has a deadline, its entry in the incoming register, and its lead.
ANSWER_DUE: Hook[Callable[[Change, InboxMessage, int, Body | None], None]] = Hook(Reach.SECRECY)
# Called with the entry of a recalled or replaced document, and the reason.
DOCUMENT_RETURNED: Hook[Callable[[Change, int, str], None]] = Hook(Reach.SECRECY)
