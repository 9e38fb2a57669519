"""The roster's delegates in the shapes that sessions and the matching of names use."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.meeting.people import Group
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from office.council.roster.accounts import known_names
from office.council.roster.operations import ONE_DAY
from office.council.roster.queries import (
    delegates_on,
    last_known,
    list_terms,
    nearest_term,
    positions_on,
    roster_on,
)
from office.council.roster.rules import Delegate, Term, is_same_term, parse_term
from office.sessions.session.matching.rules import ExistingPerson, existing_people
from office.sessions.session.membership.plans import as_person, groups_of


def known_people(
    connection: Connection,
    names: dict[str, str],
    plan: Plan,
    day: date,
    recent: Iterable[Meeting | None],
) -> list[ExistingPerson]:
    """Return the people with whom the rows of an imported list (`plan`) are matched.

    They are the roster's delegates of all terms, the people of the `recent` sessions, and everybody
    in `names`.
    """
    term = nearest_term(connection, day)
    label = plan.session.term
    sessions = [meeting for meeting in recent if meeting]
    names = known_names(connection, names)
    if term is None:
        return existing_people(names, sessions, label)
    if any(is_same_term(label, stored.label) for stored in list_terms(connection)):
        label = term.label
    all_terms = last_known(connection)
    births = {person: delegate.born for person, (_, delegate) in all_terms.items()}
    serving = delegates_on(connection, term.nearest(day))
    last = delegates_on(connection, term.first_day - ONE_DAY)
    by_term = defaultdict(list)
    for person, (last_term, delegate) in all_terms.items():
        if person not in serving:
            by_term[last_term].append(last.get(person, delegate))
    lists = [
        _as_term(last_term, delegates, plan.groups, births)
        for last_term, delegates in (*by_term.items(), (term, list(serving.values())))
    ]
    known = existing_people(names, (*lists[:-1], *sessions, lists[-1]), label)
    # While the roster has nobody for the term, a session that names this term says who serves.
    listed = {
        person
        for meeting in sessions
        if any(parse_term(meeting.session.term)) and is_same_term(meeting.session.term, label)
        for person in meeting.people
    }
    # Neither a roster without a term's name nor a session's old list makes a leaver current.
    leavers = {
        person
        for person, (last_term, _) in all_terms.items()
        if person not in serving
        and (serving or is_same_term(last_term.label, label) or person not in listed)
    }
    return [
        replace(candidate, former=True) if candidate.person.id in leavers else candidate
        for candidate in known
    ]


def _as_term(
    term: Term, delegates: list[Delegate], known: Iterable[Group], births: Mapping[str, str]
) -> Meeting:
    """Return a stand-in meeting that lists a term's delegates, with days or years of birth."""
    listed = _as_meeting(delegates, known)
    people = {id: replace(person, born=births[id] or None) for id, person in listed.people.items()}
    return replace(listed, people=people, session=replace(listed.session, term=term.label))


def stored_delegates(connection: Connection, day: date) -> dict[str, Delegate]:
    """Return a day's delegates by person, with a nameless entry for each other holder of a post.

    Such a person thus keeps their posts if a list makes them a delegate.
    """
    holders = {
        person: Delegate(person=person, name="", positions=positions)
        for person, positions in positions_on(connection, day).items()
    }
    return holders | delegates_on(connection, day)


def council_on(connection: Connection, site: Site, day: date) -> Meeting:
    """Return the council's people for work between sessions: by the roster, if there is one."""
    meeting = site.council_session()
    roster = roster_on(connection, day)
    if roster is None:
        return meeting
    listed = _as_meeting(list(roster.delegates), meeting.groups.values())
    return replace(meeting, people=listed.people, groups=listed.groups)


def _as_meeting(delegates: list[Delegate], known: Iterable[Group]) -> Meeting:
    groups = groups_of(delegates, known)
    return Meeting(
        people={delegate.person: as_person(delegate, groups) for delegate in delegates},
        groups={group.id: group for group in groups.values()},
    )
