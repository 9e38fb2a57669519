"""Tells who signs a meeting's papers by right from who would sign as a substitute."""

from typing import NamedTuple

from office.decisions.record.account import Account
from office.papers.paperwork.drafts import say
from office.papers.paperwork.signers import is_council_chair, post_of
from office.text.official.document import Signer


class SigningOrder(NamedTuple):
    head: str  # the council's chair or the body's head; empty if the meeting names none
    presider: str
    took_over: bool  # the head, or an earlier presider, is suspended

    def is_substitute(self, person: str) -> bool:
        """Return whether somebody would sign minutes or a body's paper in another's place."""
        return person != self.head and (person != self.presider or self.took_over)


def signing_order(account: Account) -> SigningOrder:
    export = account.export
    chairs = (person.id for person in export.people if post_of(export, person) == "chair")
    head = next(iter(account.host.bodies[0].heads if account.host else chairs), "")
    entitled = {head, *account.chairs.values(), *account.handovers.values()}
    return SigningOrder(head, account.chair, not entitled.isdisjoint(account.suspended))


def certifies_for_chair(account: Account, signer: Signer) -> bool:
    """Return whether a resolution's certifier takes the place of the council's chair.

    Where the session's list names no chair and gives the presider no title, that is the chair.
    """
    order, person = signing_order(account), account.people.get(signer.person)
    post = post_of(account.export, person) if person else ""
    if post == "chair":
        return False
    if order.head or post == "deputy" or order.is_substitute(signer.person):
        return True
    if person and person.title:
        return not is_council_chair(signer)
    return signer.capacity in (say("resolutions.as_vice_chair"), say("resolutions.as_deputy"))
