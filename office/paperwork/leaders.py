"""Finds the accounts that can sign a paper of the current workspace with a certificate."""

from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.council.workspace import for_delegation
from office.outgoing.series import DELEGATION
from office.paperwork.signers import heads_of


def leader_names(request: PageRequest) -> dict[str, str]:
    """Return the names of the presidium, or of the delegation's heads, by account."""
    if for_delegation():
        return {head.account: head.signer.name for head in heads_of(request, DELEGATION)}
    people = request.site.council_session().people.values()
    return {person.id: person.name for person in people if Role.PRESIDIUM in person.roles}
