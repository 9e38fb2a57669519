"""The rule for who may sign a paper, and in which capacity.

A meeting's papers are signed by people of that meeting, and any other paper by the heads of its
issuer. A signer with a `person` can open the page for signing. The others sign in ink.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Role
from hub.meeting.personnel.offices import Office, offices_in
from hub.meeting.state.host_state import Host
from hub.record.shapes import Export, PersonRecord
from hub.web.requests import PageRequest
from office.council.roster.queries import members_on
from office.kit.rights.ability import Action, find_unable
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.issuers import get_issuer, issuer_of
from office.papers.outgoing.series import COUNCIL, DELEGATION, OFFICE, issuing_units
from office.papers.outgoing.tables import signers as outgoing_signers
from office.papers.paperwork.drafts import PaperDraft, say
from office.text.official.document import Signer

# Who may sign in each signature field, in the order of signing. The usual one comes first.
Places = dict[str, list[Signer]]

CAPACITIES = ("chair", "vice_chair", "deputy", "presiding")  # in which a resolution is certified
_BY_OFFICE = {Office.CHAIR: "chair", Office.VICE_CHAIR: "deputy"}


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
    issuer = get_issuer(request.db, body, request.site.council())
    unit = issuing_units(request.db).get(key)
    members = members_on(request.db, unit.id, request.today) if unit else []
    unable = find_unable(request.db, request.site, Action.WORK, request.today)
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
        signs_on_screen = (id in presidium or body == DELEGATION) and id not in unable
        person = id if signs_on_screen else ""
        signer = issuer.signer(names.get(id, id), person, deputy=id in deputies)
        heads.append(Candidate(signer, body, id))
    return heads


def _by_order(head: Candidate) -> Candidate:
    """Return the Office's head as they sign a paper of the council: by order of its chair."""
    capacity = f"TL. {say('outgoing.head_council')}\n{head.signer.capacity}"
    return replace(head, signer=replace(head.signer, capacity=capacity))


def _bodies(draft: PaperDraft) -> tuple[str, ...]:
    return draft.signed_for or (() if draft.signers else (draft.issuer,))


def signers_of(request: PageRequest, draft: PaperDraft) -> dict[str, Candidate]:
    candidates = [Candidate(signer) for signer in draft.signers]
    for body in _bodies(draft):
        heads = [Candidate(head, body) for head in draft.heads] or heads_of(request, body)
        candidates += map(_by_order, heads) if body == OFFICE != draft.issuer else heads
    choices: dict[str, Candidate] = {}
    for candidate in candidates:
        value = candidate.signer.person or candidate.signer.name
        choices[f"{candidate.body}:{candidate.account}" if value in choices else value] = candidate
    return choices


def lacks_its_head(request: PageRequest, draft: PaperDraft) -> set[str]:
    """Return those of a draft's bodies whose head is suspended, so that a deputy would sign."""
    return {body for body in _bodies(draft) if is_without_head(request, body)}


def is_without_head(request: PageRequest, body: str) -> bool:
    unit = issuing_units(request.db).get("standing" if body == COUNCIL else body)
    return unit is not None and is_head_suspended(request.db, unit.id, request.today)


def is_head_suspended(connection: Connection, unit: int, day: date) -> bool:
    """Return whether a unit's head holds the post on a day, but is suspended."""
    first = members_on(connection, unit, day, with_suspended=True)[:1]
    if not (first and first[0].head):
        return False
    return all(member.person != first[0].person for member in members_on(connection, unit, day))


def unnamed_head(request: PageRequest, draft: PaperDraft) -> Signer:
    """Return the head who signs a draft, where the roster names nobody."""
    issuer = get_issuer(request.db, _bodies(draft)[0], request.site.council())
    head = Candidate(issuer.signer(""))
    return (_by_order(head) if issuer.key == OFFICE != draft.issuer else head).signer


def edition_signers(request: PageRequest, edition: int | None) -> dict[str, Signer]:
    """Return an edition's signers by field, which the form proposes for the next edition."""
    query = select(*outgoing_signers.c[Signer.__struct_fields__]).filter_by(outgoing=edition)
    rows = request.db.execute(query.order_by(outgoing_signers.c.id))
    return {row.field: Signer(*row) for row in rows}


def secretaries(export: Export, usual: Collection[str] = ()) -> list[PersonRecord]:
    """Return a meeting's secretaries, the `usual` ones first."""
    people = (person for person in export.people if Role.SECRETARY in person.roles)
    return sorted(people, key=lambda person: person.id not in usual)


def presiders(export: Export, chair: str) -> list[PersonRecord]:
    """Return whoever presided over a session, and then the rest of its presidium."""
    people = (
        person for person in export.people if Role.PRESIDIUM in person.roles or person.id == chair
    )
    return sorted(people, key=lambda person: person.id != chair)


def _place(field: str, capacity: str, people: Iterable[PersonRecord]) -> list[Signer]:
    """Return the people as signers of one field. Without any, return one without a name."""
    signers = [Signer(field, capacity, person.name, person.id) for person in people]
    return signers or [Signer(field, capacity, "")]


def minutes_signers(export: Export, chair: str, language: str) -> Places:
    """Return the signers of a session's minutes: a secretary, then whoever presided."""
    places = {"secretary": secretaries(export), "chair": presiders(export, chair)}
    return {
        field: _place(field, text(language, f"minutes.capacity_{field}"), people)
        for field, people in places.items()
    }


def extract_signers(export: Export, signed: Collection[str], language: str) -> Places:
    """Return who certifies an extract: a secretary, usually one who `signed` the minutes."""
    capacity = text(language, "annexes.extract_capacity")
    return {"secretary": _place("secretary", capacity, secretaries(export, signed))}


def meeting_signers(export: Export, chair: str, host: Host, *, minutes: bool) -> Places:
    """Return the signers of a paper of a body's meeting: whoever presided, or one of its heads.

    A secretary signs the minutes first. A head signs for the body, except minutes that name them
    as presiding.
    """
    names = {person.id: person.name for person in export.people}
    heads = host.bodies[0].heads
    # A team's head signs for the team, also on the delegation's letterhead.
    issuer = issuer_of(host.bodies[0], export.session.council)

    def signer(field: str, person: str) -> Signer:
        """Return a person as signer: in the field's capacity, or as the body's head or deputy."""
        name = names.get(person, person)
        if field == "secretary" or person not in heads or (minutes and person == chair):
            return Signer(field, say(f"proceedings.text_capacity_{field}"), name, person)
        return issuer.signer(name, person, deputy=person != heads[0])

    places = {"chair": list(dict.fromkeys((chair, *heads)))}
    if minutes:
        writers = [person.id for person in secretaries(export, [host.secretary])]
        places = {"secretary": writers or places["chair"], **places}
    return {field: [signer(field, id) for id in people] for field, people in places.items()}


def choose_signers(places: Places, chosen: Mapping[str, str]) -> tuple[Signer, ...]:
    """Return for each field the person that a form chose, or else the usual one."""
    signers = []
    for field, candidates in places.items():
        person = chosen.get(field) or candidates[0].person
        signer = next((signer for signer in candidates if signer.person == person), None)
        if signer is None:
            raise UserError("proceedings.may_not_sign")
        signers.append(signer)
    return tuple(signers)


def certifier(export: Export, chair: str, chosen: str | None, capacity: str | None) -> Signer:
    """Return who certifies a resolution, unless another of the presidium was chosen.

    It is the council's chair, whoever presides: Law 72/2025/QH15, Article 32(5).
    """
    people = {person.id: person for person in presiders(export, chair)}
    posts = {id: post_of(export, person) for id, person in people.items()}
    usual = next((id for id, post in posts.items() if post == "chair"), chair)
    id = chosen if chosen and chosen in people else usual
    if not capacity or (chosen and chosen != id):
        post = posts.get(id, "presiding")
        # By law a vice-chair certifies while the post is vacant, so not on the chair's behalf.
        capacity = "vice_chair" if post == "deputy" else post
    name = people[id].name if id in people else ""
    return Signer("chair", say(f"resolutions.as_{capacity}"), name, id)


def is_council_chair(signer: Signer) -> bool:
    return signer.capacity == say("resolutions.as_chair")


def capacity_by_post(title: str) -> str:
    """Return the one of `CAPACITIES` that a person's title gives them."""
    return next((_BY_OFFICE[each] for each in offices_in(title) if each in _BY_OFFICE), "presiding")


def post_of(export: Export, person: PersonRecord) -> str:
    """Return a person's capacity, by the session's own elections or else by their title."""
    elected = {
        candidate.person: capacity_by_post(post.name)
        for election in export.elections
        for candidate in election.candidates
        for post in election.posts
        if candidate.id in election.elected and post.id == candidate.post
    }
    if elected.get(person.id, "presiding") != "presiding":
        return elected[person.id]
    listed = capacity_by_post(person.title)
    return "presiding" if listed == "chair" and "chair" in elected.values() else listed
