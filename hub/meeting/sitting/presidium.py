"""Who joins and leaves the presidium when the chair passes on, or an election is annulled."""

from msgspec.structs import replace

from hub.meeting.agenda.succession import elected_chair
from hub.meeting.base import HALL, Event
from hub.meeting.kinds import VoteStage
from hub.meeting.people import Person, Role
from hub.meeting.personnel.offices import Office, office_of, offices_in
from hub.meeting.personnel.sheet_results import Standing
from hub.meeting.sitting.attendance import ATTENDING, present_delegates
from hub.meeting.sitting.membership import PersonChanged
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.votes import sheet_of

LEADING = frozenset({Office.CHAIR, Office.VICE_CHAIR})


def elected_leaders(meeting: Meeting) -> set[str]:
    """Return the chair and vice-chairs whom standing results of this session have elected."""
    winners = (
        (election.candidates[key], election)
        for election in meeting.elections.values()
        for key in election.elected
    )
    vice_chairs = (
        candidate.person
        for candidate, election in winners
        if office_of(election.post(candidate.post).name) is Office.VICE_CHAIR
    )
    people = (meeting.people.get(key or "") for key in (elected_chair(meeting), *vice_chairs))
    return {person.id for person in people if person and person.mandate}


def _annulled_leaders(meeting: Meeting) -> dict[str, int]:
    """Return when each person's election as chair or vice-chair was annulled, if none stands."""
    annulled: dict[str, int] = {}
    for election in meeting.elections.values():
        for vote in (meeting.votes[key] for key in election.ballots):
            if vote.annulled_from is not VoteStage.DECLARED or vote.sheet_result is None:
                continue
            ends = zip(sheet_of(vote).lines, vote.sheet_result.outcomes, strict=True)
            annulled |= {
                line.person: vote.annulled_at or 0
                for line, end in ends
                if line.person
                and end == Standing.ELECTED
                and office_of(election.post(line.part or "").name) in LEADING
            }
    return {key: annulled[key] for key in annulled.keys() - elected_leaders(meeting)}


def presides_unelected(meeting: Meeting) -> bool:
    """Say whether the hall's chair has passed to somebody whose election is annulled.

    One who was in the presidium anyway may preside, so that holds only until the next result.
    """
    chair = meeting.rooms[HALL].presiding or ""
    annulled_at = _annulled_leaders(meeting).get(chair)
    if meeting.host or annulled_at is None or chair in meeting.first_presidium[:1]:
        return False
    goes_on = any((vote.declared_at or 0) > annulled_at for vote in meeting.votes.values())
    return not (goes_on and chair in meeting.first_presidium)


def replacement_chair(meeting: Meeting) -> str | None:
    """Return who is here to take over from a chair whose election is annulled.

    That is an elected chair, else whoever opened the session, else a vice-chair.
    """
    if not presides_unelected(meeting):
        return None
    entitled = (elected_chair(meeting), *meeting.first_presidium, *sorted(elected_leaders(meeting)))
    others = (key for key in entitled if key and key != meeting.rooms[HALL].presiding)
    return next((key for key in others if _is_here(meeting, key)), None)


def _is_here(meeting: Meeting, key: str) -> bool:
    person = meeting.people.get(key)
    if person is None or key in meeting.leavers:
        return False
    if person.mandate:
        return key in present_delegates(meeting)
    # An outgoing chair who is no delegate has opened the session, and need not check in.
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(key)
    return attendance is None or attendance.kind in ATTENDING


def entitled_to_chair(meeting: Meeting) -> set[str]:
    """Return who may be handed the hall's chair even from outside the presidium."""
    replacement = replacement_chair(meeting)
    return elected_leaders(meeting) | ({replacement} if replacement else set())


def has_handed_over(meeting: Meeting, person: str) -> bool:
    """Say whether somebody opened the session as outgoing chair, and has no role in it now."""
    is_outgoing = person in meeting.first_presidium[:1] and person not in meeting.leavers
    return is_outgoing and not meeting.roles_of(person)


def presidium_changes(meeting: Meeting, successor: str) -> list[Event]:
    """Seat the elected leaders, and unseat an outgoing chair, as `successor` begins to preside."""
    if meeting.host:
        return []
    seated = {successor, *elected_leaders(meeting)}
    changes: list[Event] = []
    for person in meeting.people.values():
        if Role.PRESIDIUM not in person.roles:
            if person.id in seated:
                roles = (*person.roles, Role.PRESIDIUM)
                changes.append(PersonChanged(person=replace(person, roles=roles)))
        elif person.id not in seated and _is_outgoing(meeting, person, successor):
            changes.append(_unseated(person))
    return changes


def annulment_changes(meeting: Meeting) -> list[Event]:
    """Unseat those whom only an annulled election had seated. Whoever presides hands over first."""
    keys = _seated_by_annulled(meeting) - {meeting.rooms[HALL].presiding}
    people = (
        meeting.people[key] for key in sorted(keys) if Role.PRESIDIUM in meeting.roles_of(key)
    )
    return [] if meeting.host else [_unseated(person) for person in people]


def _seated_by_annulled(meeting: Meeting) -> set[str]:
    return _annulled_leaders(meeting).keys() - set(meeting.first_presidium)


def _unseated(person: Person) -> Event:
    roles = tuple(role for role in person.roles if role is not Role.PRESIDIUM)
    return PersonChanged(person=replace(person, roles=roles))


def _is_outgoing(meeting: Meeting, person: Person, successor: str) -> bool:
    """Say whether somebody sat in the presidium only to preside until now."""
    if meeting.rooms[HALL].presiding != person.id:
        return False
    if not person.mandate or person.id in _seated_by_annulled(meeting):
        return True
    return successor == elected_chair(meeting) and Office.VICE_CHAIR not in offices_in(person.title)
