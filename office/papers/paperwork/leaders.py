"""Finds the leaders who sign for the current workspace: the council or the delegation."""

from msgspec.structs import replace

from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.council.workspace import for_delegation
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.issuers import Issuer
from office.papers.outgoing.series import DELEGATION
from office.papers.paperwork.drafts import own_leaders
from office.papers.paperwork.signers import heads_of
from office.text.official.document import Signer


def leader_names(request: PageRequest) -> dict[str, str]:
    if for_delegation():
        return {head.account: head.signer.name for head in heads_of(request, DELEGATION)}
    people = request.site.council_session().people.values()
    return {person.id: person.name for person in people if Role.PRESIDIUM in person.roles}


def preferred_signers(request: PageRequest, name: str, capacity: str) -> tuple[Signer, ...]:
    """Return the leaders who may sign, first the one called `name`.

    The name and capacity come from the office's templates. Without a name, the head comes first.
    Without a capacity, that leader signs in their own.
    """
    heads = [head.signer for head in heads_of(request, own_leaders())]
    if not (name := name or next((head.name for head in heads), "")):
        return ()
    leaders = leader_names(request).items()
    named = [id for id, known in leaders if normalize_text(known) == normalize_text(name)]
    person = named[0] if len(named) == 1 else ""  # a name that two leaders bear means neither
    deputy = Issuer(own_leaders(), "", "").signer(name, person, deputy=bool(heads))
    same = (head for head in heads if normalize_text(head.name) == normalize_text(name))
    first = next(same, deputy)
    others = (head for head in heads if head is not first)
    return (replace(first, capacity=capacity or first.capacity), *others)
