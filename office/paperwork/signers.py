"""The rule for who may sign a paper, and in which capacity."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.base import UserError
from hub.meeting.people import Role
from office.kit.tables.words import normalize_text
from office.official.document import Signer
from office.outgoing.issuers import get_issuer
from office.outgoing.series import COUNCIL, DELEGATION, OFFICE, issuing_units
from office.paperwork.drafts import say
from office.roster.queries import members_on

if TYPE_CHECKING:
    from hub.web.requests import PageRequest
    from office.paperwork.drafts import Draft


class Candidate(Struct, frozen=True):
    """Somebody who may sign. A signer without `person` signs in ink."""

    signer: Signer
    body: str = ""  # the issuer for which they sign
    account: str = ""  # also of those who sign in ink


def heads_of(request: PageRequest, body: str) -> list[Candidate]:
    """Return a body's head, and then its deputy heads.

    The presidium and the delegation's heads can open the page for signing. Others sign in ink.
    """
    key = "standing" if body == COUNCIL else body
    with request.site.office.connect() as connection:
        issuer = get_issuer(connection, body, request.site.council())
        unit = issuing_units(connection).get(key)
        members = members_on(connection, unit.id, request.today) if unit else []
    people = request.site.council_session().people.values()
    presidium = {person.id: person for person in people if Role.PRESIDIUM in person.roles}
    names = accounts.names(request.site.auth)
    titles = {member.person: member.titles[0] for member in members if member.head}
    if not titles and key == "standing":
        titles = {person.id: person.title for person in presidium.values()}
        names = names | {person.id: person.name for person in presidium.values()}
    deputies = {id for id, title in titles.items() if "pho" in normalize_text(title).split()[:2]}
    heads = []
    for id in sorted(titles, key=deputies.__contains__):
        person = id if id in presidium or body == DELEGATION else ""
        signer = issuer.signer(names.get(id, id), person, deputy=id in deputies)
        heads.append(Candidate(signer, body, id))
    return heads


def _by_order(head: Candidate) -> Candidate:
    """Return the Office's head as they sign a paper of the council: by order of its chair."""
    capacity = f"TL. {say('outgoing.head_council')}\n{head.signer.capacity}"
    return replace(head, signer=replace(head.signer, capacity=capacity))


def _bodies(draft: Draft) -> tuple[str, ...]:
    return draft.signed_for or (() if draft.signers else (draft.issuer,))


def signers_of(request: PageRequest, draft: Draft) -> dict[str, Candidate]:
    """Return who may sign a draft, by the value that chooses them in a form."""
    candidates = [Candidate(signer) for signer in draft.signers]
    for body in _bodies(draft):
        heads = heads_of(request, body)
        candidates += map(_by_order, heads) if body == OFFICE != draft.issuer else heads
    choices: dict[str, Candidate] = {}
    for candidate in candidates:
        value = candidate.signer.person or candidate.signer.name
        choices[f"{candidate.body}:{candidate.account}" if value in choices else value] = candidate
    return choices


def choose_signer(request: PageRequest, draft: Draft, chosen: str, other: str = "") -> Signer:
    """Return the signer that a form chose, or the `other` whom it names, who signs in ink.

    Where the roster names no head, `chosen` is a name too.
    """
    choices = signers_of(request, draft)
    name = other or ("" if choices else chosen)
    if name:
        name = name.title() if name.islower() else name
        if not _bodies(draft):
            return replace(draft.signers[0], name=name, person="")
        with request.site.office.connect() as connection:
            issuer = get_issuer(connection, _bodies(draft)[0], request.site.council())
        typed = Candidate(issuer.signer(name, deputy=bool(choices)))
        return (_by_order(typed) if issuer.key == OFFICE != draft.issuer else typed).signer
    if chosen in choices:
        return choices[chosen].signer
    for candidate in choices.values():
        if chosen and chosen in (candidate.account, f"{candidate.body}:{candidate.account}"):
            return candidate.signer
    raise UserError("report.no_signer")
