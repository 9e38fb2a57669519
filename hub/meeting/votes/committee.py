"""The counting committee (Ban kiểm phiếu): chosen by an open vote, and no candidate sits in it."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, refuse_open_vote
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.personnel.sheets import Committee, Sheet, SheetLine
from hub.meeting.state.election_state import Candidate
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import is_adopted
from hub.meeting.votes.votes import OVER, put_by

DESK = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})
OPEN_FORMS = frozenset({Form.NAMED, Form.HANDS})
LEAST, MOST = 3, 15


class ChooseCommittee(Command, frozen=True):
    """Record who counts the ballots: the first of the members is its head, by this open vote.

    Declaring a vote on the committee does this by itself if its title ends in `: name; name; …`.
    """

    allowed: ClassVar = DESK
    members: tuple[str, ...]
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_open_vote(meeting)
        _check_delegates(meeting, self.members)
        self._refuse_vote(meeting)
        _refuse_standing(meeting, self.members)
        return [CommitteeChosen(room=self.room, members=self.members, vote=self.vote)]

    def _refuse_vote(self, meeting: Meeting) -> None:
        """Raise UserError unless the council chose the committee openly, and the vote passed."""
        vote = meeting.votes.get(self.vote)
        if vote is None:
            raise UserError("unknown_vote")
        if vote.form not in OPEN_FORMS or not is_adopted(meeting, vote.id):
            raise UserError("not_chosen_openly")


def check_members(meeting: Meeting, members: tuple[str, ...]) -> None:
    """Raise UserError unless these people may count the ballots that are prepared."""
    _check_delegates(meeting, members)
    _refuse_standing(meeting, members)


def _check_delegates(meeting: Meeting, members: tuple[str, ...]) -> None:
    if len(set(members)) != len(members):
        raise UserError("member_twice")
    if not LEAST <= len(members) <= MOST:
        raise UserError("committee_size", least=LEAST, most=MOST)
    for member in members:
        person = meeting.people.get(member)
        if person is None or not person.mandate:
            raise UserError("member_no_delegate")


def _refuse_standing(meeting: Meeting, members: tuple[str, ...]) -> None:
    for sheet in sheets_to_come(meeting):
        refuse_candidates(meeting, Committee(members=members, vote=""), sheet)


class CommitteeChosen(Event, frozen=True):
    """From here on these count the ballots."""

    members: tuple[str, ...]
    vote: str
    room: str = "hall"

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, committee=Committee(members=self.members, vote=self.vote))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def sheets_to_come(meeting: Meeting) -> list[Sheet]:
    """Return the sheets that are prepared or being voted on."""
    to_come = (vote for vote in meeting.votes.values() if vote.stage not in OVER)
    return [vote.sheet for vote in to_come if vote.sheet and not put_by(meeting, vote)]


def refuse_candidates(meeting: Meeting, committee: Committee | None, sheet: Sheet) -> None:
    """Raise UserError when somebody who counts stands on the sheet."""
    for member in committee.members if committee else ():
        name = meeting.people[member].name
        if any(is_person(line, member, name) for line in sheet.lines):
            raise UserError("candidate_counts", name=name)


def is_person(stands: SheetLine | Candidate, person: str, name: str) -> bool:
    """Say whether who stands is this person: by their id or, left open, by the name alone."""
    if stands.person is not None:
        return stands.person == person
    return " ".join(stands.name.split()).casefold() == name.casefold()


def committee_for(meeting: Meeting, sheet: Sheet | None, form: Form) -> Committee | None:
    """Return who counts a vote that opens now; on paper nobody votes without a committee."""
    if form is Form.PAPER and meeting.committee is None and meeting.settings.committee_needed:
        raise UserError("committee_needed")
    if sheet is not None:
        refuse_candidates(meeting, meeting.committee, sheet)
    return meeting.committee


COMMANDS = (ChooseCommittee,)
EVENTS = (CommitteeChosen,)
