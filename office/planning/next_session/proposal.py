"""What the roster, the profile and the last session say about a session on a given day."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.kinds import Convener
from hub.meeting.people import Person, Role
from hub.meeting.sitting.bodies import names_a_body
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import first_day
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Session
from hub.web.requests import PageRequest
from office.council.roster.accounts import known_names
from office.council.roster.queries import list_terms, nearest_term, roster_on
from office.council.roster.rules import Roster, next_id
from office.kit.council.profile import current_profile
from office.planning.convening.queries import load_details
from office.planning.next_session.first_session import first_session_due, outgoing_chair
from office.planning.next_session.rules import outgoing_person, used_numbers
from office.sessions.session.access import (
    SessionContext,
    accessible_sessions,
    get_session_by_number,
)
from office.sessions.session.clerks import (
    office_clerks,
    with_clerks,
    with_lasting_staff,
    without_role,
)
from office.sessions.session.importing.by_hand import for_later_session, with_people_of
from office.sessions.session.importing.operations import council_session
from office.sessions.session.importing.placement import lists_offered
from office.sessions.session.importing.rules import retained_staff
from office.sessions.session.membership.plans import with_roster

OUTGOING_ID = "CT001"  # the pattern of such an id

EARLY_DAYS = 180  # in which a term may still be waiting for its first session


class Proposal(Struct, frozen=True, kw_only=True):
    """The people and facts with which the form of the next session starts."""

    plan: Plan  # without name, days and programme
    previous: SessionContext | None
    roster: Roster | None
    sessions: list[Session]  # all of the council's
    term_began: str  # ISO; empty unless an earlier term is known
    secretaries: list[Person]  # whom this user may choose
    secretary: str
    notice_signer: str  # empty for the chair
    is_first: bool = False  # the term has no session yet
    outgoing_chair: Person | None = None  # only then, and if the last term is stored
    unused_id: str = ""  # for an outgoing chair whose name is typed
    latest_day: date | None = None  # of the first session
    is_mid_term: bool = False  # so the term probably had sessions that are not stored

    @property
    def delegates(self) -> list[Person]:
        return [person for person in self.plan.people if person.mandate]


def propose(request: PageRequest, day: date | None) -> Proposal:
    """Return the proposal for a session on `day`.

    Without a day, it is for today or the latest planned session's day, moved into a term.
    """
    outlines = _council_outlines(request)
    if day is None:
        day = date.fromisoformat(max([str(request.today), *map(first_day, outlines.values())]))
        term = nearest_term(request.db, day)
        day = term.nearest(day) if term else day
    names = known_names(request.db, accounts.names(request.site.auth))
    roster = roster_on(request.db, day, names)
    later_terms = list_terms(request.db)[:-1]
    last_signer = load_details(request.db, 0)["signer"]
    outgoing = outgoing_chair(request.db, roster) if roster else None
    latest_day = first_session_due(request.db, roster.term) if roster else None
    sessions = [outline.session for outline in outlines.values()]
    term_began = str(roster.term.first_day) if roster and roster.term in later_terms else ""
    is_first = roster is not None and not used_numbers(sessions, roster.term.label, term_began)
    allowed = accessible_sessions(request, outlines)
    number = next((key for key in lists_offered(outlines, str(day)) if key in allowed), None)
    previous = get_session_by_number(request, number) if number else None
    plan = _plan(request, previous, roster)
    former = outgoing_person(plan, outgoing) if outgoing and is_first else None
    # One who was re-elected gives way to a chair whom the new roster already names.
    if former and roster and not (former.mandate and roster.chair):
        plan = replace(plan, presiding=former.id)
    secretaries = [person for person in plan.people if _may_be_secretary(request, person)]
    usual = [person.id for person in secretaries if Role.SECRETARY in person.roles]
    user = [person.id for person in secretaries if person.id == request.session.person]
    deputies = (
        person
        for person in plan.people
        if Role.PRESIDIUM in person.roles and person.id != plan.presiding
    )
    return Proposal(
        plan=plan,
        previous=previous,
        roster=roster,
        sessions=sessions,
        term_began=term_began,
        is_first=is_first,
        outgoing_chair=former,
        unused_id=next_id({*names, *(person.id for person in plan.people)}, OUTGOING_ID),
        latest_day=latest_day if is_first else None,
        is_mid_term=bool(is_first and roster and (day - roster.term.first_day).days > EARLY_DAYS),
        secretaries=secretaries,
        secretary=next(iter(usual + user), ""),
        notice_signer=next((person.id for person in deputies if person.name == last_signer), ""),
    )


def _council_outlines(request: PageRequest) -> dict[int, Outline]:
    """Return the outlines of the council's own sessions, by number.

    The schedule alone will not do: while only committees have met, it takes their meetings for the
    council's.
    """
    outlines = request.site.sessions.outlines()
    plenary = request.site.sessions.schedule().plenary
    return {
        number: outline
        for number, outline in outlines.items()
        if outline.convener is Convener.COUNCIL
        or (number in plenary and not outline.convener and not names_a_body(outline.session))
    }


def _plan(request: PageRequest, previous: SessionContext | None, roster: Roster | None) -> Plan:
    """Return a plan without a programme, with the people of the last session and the roster."""
    profile = current_profile()
    last = previous.meeting.session if previous else Session()
    session = Session(
        council=profile.name if profile.level else last.council or profile.name,
        term=(roster.term.label if roster else "") or last.term,
        venue=profile.venue or last.venue,
    )
    plan = Plan(session=session, sittings=(), items=(), people=())
    if previous:
        lender = with_lasting_staff(request, previous.number, previous.meeting)
        plan = with_people_of(plan, lender, by_roster=bool(roster))
        plan = for_later_session(plan, by_roster=bool(roster))
        # Somebody stands in for a delegate at one session only.
        plan = replace(
            plan, people=tuple(person for person in plan.people if not person.represents)
        )
    elif current := council_session(request):  # or the office would lock itself out
        plan = replace(plan, people=retained_staff(plan, current))
    if roster:
        plan = with_roster(plan, roster)
    if roster and not roster.chair:  # the presidium is then whoever the form names
        people = (without_role(person, Role.PRESIDIUM) for person in plan.people)
        plan = replace(plan, people=tuple(people))
    return replace(plan, people=with_clerks(plan.people, office_clerks(request).values()))


def _may_be_secretary(request: PageRequest, person: Person) -> bool:
    """Return whether the user may choose this person as the session's secretary."""
    if Role.SECRETARY in person.roles:
        return True
    if person.id == request.session.person and Role.ADMINISTRATOR not in request.user.roles:
        return False  # a secretary reads the record of closed sittings, and a clerk does not
    return person.mandate or Role.CLERK in person.roles
