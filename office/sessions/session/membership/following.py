"""Keeps the delegates of a council's unopened session equal to the roster on its day."""

import secrets
from collections.abc import Iterable
from datetime import date

from msgspec import json
from msgspec.structs import replace
from sqlalchemy import Connection

from db.journal import Row
from db.summaries import read_outline_rows, read_respondent_rows
from hub.auth import accounts
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.kinds import Convener
from hub.meeting.people import Person
from hub.meeting.questioning.office_holders import UnlistOfficeHolder
from hub.meeting.sitting.bodies import names_a_body
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.sitting.membership import without_mandate
from hub.meeting.sitting.schedule import Schedule, Timing
from hub.meeting.sitting.session import Plan, ReplanMeeting
from hub.meeting.sitting.suspensions import reinstate
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import GroupStage, OfficeHolder
from hub.record.sketch import respondents_in, sketch_in
from hub.web.users import OPEN_SECONDS, Site
from office.council.roster.causes import list_causes
from office.council.roster.queries import is_complete, roster_on, term_on
from office.council.roster.rules import Delegate, Roster, is_same_term
from office.sessions.session.membership.plans import plan_of_meeting, session_day, with_roster
from office.sessions.session.membership.respondents import has_left_post
from office.sessions.session.membership.rules import delegate_of


def is_councils(schedule: Schedule, number: int) -> bool:
    outline = schedule.outlines[number]
    if outline.convener:
        return outline.convener is Convener.COUNCIL
    listed = number in schedule.plenary or not outline.delegates
    return listed and not names_a_body(outline.session)


def roster_for(
    connection: Connection, schedule: Schedule, number: int, today: date
) -> Roster | None:
    """Return the roster on the next day on which a session of the council can sit.

    Return None for any other meeting, and for a session that will not sit again.
    """
    outline = schedule.outlines.get(number)
    if outline is None or not is_councils(schedule, number):
        return None
    day = session_day(outline.session, outline.timetable, today)
    if schedule.timing[number] > Timing.UPCOMING:
        late = number == schedule.current and not outline.begun
        if not late or term_on(connection, day) != term_on(connection, today):
            return None
    return roster_on(connection, max(day, today))


def followed_roster(site: Site, number: int) -> Roster | None:
    """Return the roster that a session follows.

    Return None if the session has opened, is not the council's, or the roster is incomplete.
    """
    schedule = site.sessions.schedule()
    outline = schedule.outlines.get(number)
    if outline is None or outline.begun:
        return None
    with site.office.connect() as connection:
        roster = roster_for(connection, schedule, number, localtime(site.now()).date())
        if roster and is_complete(connection, roster, outline.session.term, outline.delegates):
            return roster
    return None


def is_behind(site: Site, number: int) -> bool:
    roster = followed_roster(site, number)
    if roster is None:
        return False
    rows = _respondent_rows(site, number)
    meeting = site.sessions.meetings().get(number) or sketch_in(rows)
    return bool(meeting and _newer_plan(site, meeting, roster, rows))


def follow_roster(site: Site, number: int) -> None:
    """Give an unopened session the roster's delegates, and the present holders of its posts."""
    meeting = site.sessions.meeting(number, OPEN_SECONDS)
    roster = followed_roster(site, number)
    plan = roster and _newer_plan(site, meeting, roster, _respondent_rows(site, number))
    if not plan:
        return
    # A new plan leaves somebody among the respondents for as long as it lists the person.
    unlisted = meeting.questioning.office_holders.keys() & {person.id for person in plan.people}
    unlisted -= {holder.person for holder in plan.office_holders}
    commands = [
        ReplanMeeting(plan=plan, after=meeting.number),
        *(UnlistOfficeHolder(person=person) for person in sorted(unlisted)),
    ]
    context = CommandContext(HUB_ACTOR, site.now(), causes=list_causes(site, meeting))
    site.sessions.ask(number, context, [(secrets.token_hex(16), command) for command in commands])


def refuse_former_holder(site: Site, number: int, holder: OfficeHolder) -> None:
    """Refuse a respondent whom the roster would replace a moment later."""
    roster = followed_roster(site, number)
    if roster and has_left_post(holder, _with_names(site, roster)):
        raise UserError("follows_roster")


def refuse_off_roster(site: Site, number: int, meeting: Meeting, person: Person) -> None:
    """Refuse a change to a person that the roster would undo a moment later."""
    roster = followed_roster(site, number)
    if roster is None:
        return
    changed = replace(meeting, people={**meeting.people, person.id: person})
    edited = person.id in _differing(meeting, plan_of_meeting(changed))
    if edited and person.id in _differing(changed, _plan_by_roster(changed, roster)):
        raise UserError("follows_roster")


def sketch_of(site: Site, number: int) -> Meeting | None:
    if loaded := site.sessions.meetings().get(number):
        return loaded
    with site.auth.engine.connect() as connection:
        return sketch_in(read_outline_rows(connection, number))


def _respondent_rows(site: Site, number: int) -> list[Row]:
    with site.auth.engine.connect() as connection:
        return read_respondent_rows(connection, number)


def _with_names(site: Site, roster: Roster) -> Roster:
    return replace(roster, names={**accounts.names(site.auth), **roster.names})


def _newer_plan(site: Site, meeting: Meeting, roster: Roster, rows: list[Row]) -> Plan | None:
    plan = _plan_by_roster(meeting, _with_names(site, roster), respondents_in(rows))
    same_respondents = set(plan.office_holders) == set(meeting.questioning.office_holders.values())
    return None if same_respondents and not _differing(meeting, plan) else plan


def _plan_by_roster(meeting: Meeting, roster: Roster, earlier: Iterable[OfficeHolder] = ()) -> Plan:
    plan, groups = plan_of_meeting(meeting), meeting.questioning.groups
    by_hand = [
        group
        for group in groups.values()
        if group.id.isdecimal() and group.stage is not GroupStage.DROPPED
    ]
    kept = _leavers_with_business(meeting, roster)
    same_term = is_same_term(plan.session.term, roster.term.label)
    plan = replace(
        plan,
        session=plan.session if same_term else replace(plan.session, term=roster.term.label),
        people=tuple((meeting.people | kept).values()),
        issue_groups=(*plan.issue_groups, *by_hand),
        presiding=None if plan.presiding in kept else plan.presiding,
        rooms=tuple(
            replace(
                room,
                presiding=None if room.presiding in kept else room.presiding,
                secretary=None if room.secretary in kept else room.secretary,
            )
            for room in plan.rooms
        ),
    )
    questioned = {question.to for question in meeting.questioning.questions.values()}
    plan = with_roster(plan, roster, keep_duties=True, questioned=questioned, earlier=earlier)
    # Groups that were entered by hand outlast a plan, so it only holds those that it changes.
    return replace(
        plan, issue_groups=tuple(group for group in plan.issue_groups if group not in by_hand)
    )


def _leavers_with_business(meeting: Meeting, roster: Roster) -> dict[str, Person]:
    """Return the leavers whom a question, an amendment or the like names. They stay listed."""
    serving = {delegate.person for delegate in roster.delegates}
    business = json.encode(
        (
            *(meeting.questioning, meeting.procedure, meeting.requests, meeting.notices),
            *(meeting.votes, meeting.elections, meeting.committee, meeting.sealing),
        )
    )
    return {
        person.id: replace(
            without_mandate(person), roles=tuple(sorted(JOBS.intersection(person.roles)))
        )
        for person in map(reinstate, meeting.people.values())
        if person.mandate and person.id not in serving and json.encode(person.id) in business
    }


def _differing(meeting: Meeting, after: Plan) -> set[str]:
    """Return the delegates whom a plan adds, changes or drops, and the guests whom it retitles.

    A group's spelling is no change.
    """
    names = {group.id: group for group in after.groups}
    before = replace(plan_of_meeting(meeting), groups=tuple((meeting.groups | names).values()))
    titles = {person.id: person.title for person in before.people}
    retitled = {
        planned.id
        for planned in after.people
        if titles.get(planned.id, planned.title) != planned.title
    }
    return retitled | {delegate.person for delegate, _ in _delegates(before) ^ _delegates(after)}


def _delegates(plan: Plan) -> set[tuple[Delegate, bool]]:
    people = ((reinstate(person), bool(person.suspended)) for person in plan.people)
    return {
        (delegate_of(person, plan), suspended) for person, suspended in people if person.mandate
    }
