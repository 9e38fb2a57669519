"""Declaring an open vote closes the list of candidates, or forms the committee, that it adopts."""

import re

from hub.errors import UserError
from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.base import Event
from hub.meeting.personnel.elections import CandidatesClosed
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.committee import OPEN_FORMS, CommitteeChosen, check_members
from hub.meeting.votes.vote_subjects import of_candidates


def personnel_adoption(meeting: Meeting, vote: Vote, *, passed: bool) -> list[Event]:
    """Return the events that follow a declared result. Where it is unclear, the desk asks."""
    if not passed or vote.about is None or vote.form not in OPEN_FORMS:
        return []
    if vote.about == THE_BOARD:
        return _committee(meeting, vote)
    election = meeting.elections.get(vote.about.of)
    if election is None or vote.about != of_candidates(election.id) or election.closed_by:
        return []
    is_complete = all(election.standing(post.id) for post in election.posts)
    return [CandidatesClosed(election=election.id, vote=vote.id)] if is_complete else []


def _committee(meeting: Meeting, vote: Vote) -> list[Event]:
    """Return the event that seats those whom the question names after its colon, head first."""
    delegates = {person.name: key for key, person in told_apart(meeting).items() if person.mandate}
    names = re.split(r"\s*;\s*", vote.title.partition(":")[2].strip(" ."))
    members = tuple(delegates.get(name, "") for name in names)
    try:
        check_members(meeting, members)
    except UserError:
        return []
    return [CommitteeChosen(room=vote.room, members=members, vote=vote.id)]
