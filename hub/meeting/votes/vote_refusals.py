"""Why no question may be put before a room just now."""

from hub.errors import UserError
from hub.meeting.agenda.confirmations import refuse_unelected
from hub.meeting.agenda.confirmed_results import refuse_confirming_annulled
from hub.meeting.agenda.purposes import is_removal
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.kinds import Form, SubjectKind, VoteStage
from hub.meeting.personnel.election_results import refuse_outdated
from hub.meeting.personnel.sheets import Sheet
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.readiness import refuse_unverifiable
from hub.meeting.votes.dependencies import refuse_replacing
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.votes import OVER, UNDECIDED, find_vote, put_by


def refuse_question(meeting: Meeting, place: str, item: str | None, repeats: str | None) -> None:
    """Raise UserError unless a new question may be put before a room just now."""
    refuse_closed_session(meeting)
    room = meeting.rooms[place]
    if room.kind != "hall":
        raise UserError("votes_in_the_hall_only")
    if room.vote and meeting.votes[room.vote].stage in UNDECIDED:
        raise UserError("another_vote_undecided")
    if item is not None and item not in meeting.items:
        raise UserError("unknown_item")
    if repeats is not None:
        refuse_repeat(meeting, find_vote(meeting, repeats, place))


def refuse_inconsistent(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError for a vote that does not fit the results that stand, or its matter."""
    _refuse_open_removal(meeting, vote)
    refuse_outdated(meeting, vote)
    refuse_unelected(meeting, vote)
    refuse_confirming_annulled(meeting, vote)
    refuse_replacing(meeting, vote)


def _refuse_open_removal(meeting: Meeting, vote: Vote) -> None:
    """The council removes from office by secret ballot (model regulations, Art. 16(3)(b))."""
    on_wording = vote.about and vote.about.kind in (SubjectKind.AMENDMENT, SubjectKind.AGENDA)
    is_open = vote.form in (Form.NAMED, Form.HANDS)
    if is_open and not (meeting.host or on_wording) and is_removal(vote.title):
        raise UserError("removal_is_secret")


def refuse_secret(
    meeting: Meeting, form: Form, sheet: Sheet | None = None, *, verifiable: bool = False
) -> None:
    """Raise UserError for an electronic secret vote unless the council has allowed them."""
    if form is Form.SECRET and not meeting.settings.secret_electronic:
        raise UserError("secret_not_electronic")
    if verifiable:
        refuse_unverifiable(meeting, form, sheet)


def refuse_repeat(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError unless a vote is over and was not repeated; only the newest repeats."""
    if vote.stage not in OVER:
        raise UserError("vote_not_over")
    repeat = meeting.votes.get(vote.repeated_by or "")
    if repeat is None or _given_up(meeting, repeat):
        return
    if repeat.stage is not VoteStage.ANNULLED or not results_of(meeting).counts(vote.id):
        raise UserError("vote_repeated_already")


def _given_up(meeting: Meeting, repeat: Vote) -> bool:
    """Say whether a repeat was put away unopened, as it is when the desk changes it."""
    gone = repeat.stage in OVER or put_by(meeting, repeat)
    return gone and repeat.opened_at is None and not repeat.repeated_by
