"""Who takes the chair once the council has elected its own (model regulations, Art. 14(1))."""

from hub.meeting.agenda.confirmations import confirmations
from hub.meeting.base import HALL
from hub.meeting.people import Role
from hub.meeting.personnel.offices import Office, office_of
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote


def elected_chair(meeting: Meeting) -> str | None:
    """Return the delegate whom a standing result of this session has made the council's chair."""
    for election in reversed(meeting.elections.values()):
        for key in election.elected:
            candidate = election.candidates[key]
            person = meeting.people.get(candidate.person or "")
            if (
                person
                and person.mandate
                and office_of(election.post(candidate.post).name) is Office.CHAIR
            ):
                return person.id
    return None


def successor(meeting: Meeting) -> str | None:
    """Return the new chair, if present, while presiding has yet to be handed over.

    A new chair may let another member of the presidium preside, so one who is in the presidium
    is proposed only right after an election's ballot or resolution.
    """
    chair = elected_chair(meeting)
    if chair is None or chair not in present_delegates(meeting):
        return None
    vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
    lines = vote.sheet.lines if vote and vote.election and vote.sheet else ()
    just_elected = any(line.person == chair for line in lines) or _confirms(meeting, vote, chair)
    return chair if just_elected or Role.PRESIDIUM not in meeting.people[chair].roles else None


def _confirms(meeting: Meeting, vote: Vote | None, person: str) -> bool:
    """Say whether a vote was the resolution on an election in which a person stood."""
    confirmed = (each for each in confirmations(meeting) if vote and each.vote == vote.id)
    elections = (meeting.elections[each.election] for each in confirmed)
    return any(entry.person == person for each in elections for entry in each.candidates.values())
