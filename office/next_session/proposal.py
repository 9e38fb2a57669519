"""What the roster, the profile and the last session say about a session on a given day."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.kinds import Convener
from hub.meeting.people import Person, Role
from hub.meeting.sitting.bodies import names_a_body
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import first_day
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Session
from hub.web.requests import PageRequest
from office.convening.queries import load_details
from office.kit.council.profile import current_profile
from office.next_session.first_session import first_session_due, outgoing_chair
from office.next_session.rules import used_numbers, with_outgoing_chair
from office.roster.queries import list_terms, nearest_term, roster_on
from office.roster.rules import Roster
from office.session.access import SessionContext, accessible_sessions, get_session_by_number
from office.session.clerks import office_clerks, with_clerks
from office.session.importing.by_hand import with_people_of, without_home
from office.session.importing.operations import council_session
from office.session.importing.placement import lists_offered
from office.session.importing.rules import retained_staff
from office.session.membership.plans import with_roster


class Proposal(Struct, frozen=True, kw_only=True):
    plan: Plan  # without name, days and programme
    previous: SessionContext | None
    roster: Roster | None
    sessions: list[Session]  # all of the council's
    term_began: str  # ISO; empty unless an earlier term is known
    secretaries: list[Person]  # whom this user may choose
    secretary: str
    notice_signer: str  # empty for the chair
    outgoing_chair: str = ""  # only for a term's first session
    latest_day: date | None = None  # the same

    @property
    def delegates(self) -> list[Person]:
        return [person for person in self.plan.people if person.mandate]

    @property
    def chairs(self) -> list[Person]:
        """Who may preside. The outgoing chair need not have been re-elected."""
        people = self.plan.people
        return [person for person in people if person.mandate or person.id == self.outgoing_chair]


def propose(request: PageRequest, day: date | None) -> Proposal:
    outlines = _council_outlines(request)
    with request.site.office.connect() as connection:
        if day is None:
            day = date.fromisoformat(max([str(request.today), *map(first_day, outlines.values())]))
            term = nearest_term(connection, day)
            day = term.nearest(day) if term else day
        roster = roster_on(connection, day)
        later_terms = list_terms(connection)[:-1]
        last_signer = load_details(connection, 0)["signer"]
        outgoing = outgoing_chair(connection, roster) if roster else None
        latest_day = first_session_due(connection, roster.term) if roster else None
    sessions = [outline.session for outline in outlines.values()]
    term_began = str(roster.term.first_day) if roster and roster.term in later_terms else ""
    is_first = roster is not None and not used_numbers(sessions, roster.term.label, term_began)
    allowed = accessible_sessions(request, outlines)
    number = next((key for key in lists_offered(outlines, str(day)) if key in allowed), None)
    previous = get_session_by_number(request, number) if number else None
    plan = _plan(request, previous, roster)
    if roster and outgoing:
        plan = with_outgoing_chair(plan, roster, outgoing, presides=is_first)
    secretaries = [person for person in plan.people if _may_be_secretary(request, person)]
    usual = [person.id for person in secretaries if Role.SECRETARY in person.roles]
    own = [person.id for person in secretaries if person.id == request.session.person]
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
        outgoing_chair=outgoing.person if outgoing and is_first else "",
        latest_day=latest_day if is_first else None,
        secretaries=secretaries,
        secretary=next(iter(usual + own), ""),
        notice_signer=next((person.id for person in deputies if person.name == last_signer), ""),
    )


def _council_outlines(request: PageRequest) -> dict[int, Outline]:
    """While only committees have met, the schedule takes their meetings for the council's."""
    outlines = request.site.sessions.outlines()
    plenary = request.site.sessions.schedule().plenary
    return {
        number: outline
        for number, outline in outlines.items()
        if outline.convener is Convener.COUNCIL
        or (number in plenary and not outline.convener and not names_a_body(outline.session))
    }


def _plan(request: PageRequest, previous: SessionContext | None, roster: Roster | None) -> Plan:
    profile = current_profile()
    last = previous.meeting.session if previous else Session()
    session = Session(
        council=profile.name if profile.level else last.council or profile.name,
        term=(roster.term.label if roster else "") or last.term,
        venue=profile.venue or last.venue,
    )
    plan = Plan(session=session, sittings=(), items=(), people=())
    if previous:
        plan = without_home(with_people_of(plan, previous.meeting))
        # Somebody stands in for a delegate at one session only.
        plan = replace(
            plan, people=tuple(person for person in plan.people if not person.represents)
        )
    elif current := council_session(request):  # or the office would lock itself out
        plan = replace(plan, people=retained_staff(plan, current))
    if roster:
        plan = with_roster(plan, roster)
    return replace(plan, people=with_clerks(plan.people, office_clerks(request).values()))


def _may_be_secretary(request: PageRequest, person: Person) -> bool:
    if Role.SECRETARY in person.roles:
        return True
    if person.id == request.session.person and Role.ADMINISTRATOR not in request.user.roles:
        return False  # a secretary reads the record of closed sittings, and a clerk does not
    return person.mandate or Role.CLERK in person.roles
