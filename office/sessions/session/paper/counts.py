"""The page for votes by paper or show of hands: one person enters the count, another confirms."""

from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.count_figures import FIELDS
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.hands import OFFICE, SECOND_PERSON, ConfirmCount, EnterHands, EnterPaper
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.sessions.session.access import SessionContext, get_session, run_commands
from office.sessions.session.paper.rounds import heading_of
from office.sessions.session.paper.sheet_counts import MOST, parse_count

WAITING = frozenset({VoteStage.OPEN, VoteStage.CLOSED})


def index(request: PageRequest) -> Response:
    return _front(request, get_session(request))


def enter(request: PageRequest) -> Response:
    """Enter a count; it stands only when somebody else has confirmed it."""
    context = get_session(request)
    vote = counted_vote(request, context)
    try:
        numbers = {field: parse_count(request.form, field) for field in FIELDS[vote.form]}
        run_commands(
            request, context, _command(vote, numbers, hall_only="hall_only" in request.form)
        )
    except UserError as error:
        return _front(request, context, error, vote.id)
    return request.redirect(f"{context.path}/counts?saved")


def confirm(request: PageRequest) -> Response:
    """Confirm, as a second person, exactly the entry that stood on the page."""
    context = get_session(request)
    vote = counted_vote(request, context)
    try:
        entry = request.form.get("entry", "")
        run_commands(request, context, ConfirmCount(vote=vote.id, entry=entry, room=vote.room))
    except UserError as error:
        return _front(request, context, error, vote.id)
    return request.redirect(f"{context.path}/counts?saved")


def _command(vote: Vote, numbers: dict[str, int], *, hall_only: bool) -> EnterHands | EnterPaper:
    if vote.form is Form.HANDS:
        return EnterHands(
            vote=vote.id,
            room=vote.room,
            in_favour=numbers["in_favour"],
            against=numbers["against"],
            abstain=numbers["abstain"],
            hall_only=hall_only,
        )
    return EnterPaper(
        vote=vote.id,
        room=vote.room,
        issued=numbers["issued"],
        returned=numbers["returned"],
        invalid=numbers["invalid"],
        in_favour=numbers["in_favour"],
        against=numbers["against"],
        abstain=numbers["abstain"],
    )


def counted_vote(request: PageRequest, context: SessionContext) -> Vote:
    """Return the vote in the path. Raise UserError unless it is counted by hand."""
    vote = context.meeting.votes.get(request.path["vote"])
    if vote is None or vote.form not in FIELDS:
        raise UserError("unknown_vote")
    return vote


def _front(
    request: PageRequest,
    context: SessionContext,
    refusal: UserError | None = None,
    refused: str = "",
) -> Response:
    """Render the page of counts. `refused` is the id of the vote whose form caused `refusal`."""
    votes = context.meeting.votes.values()
    by_hand = [vote for vote in votes if vote.form in FIELDS and vote.sheet is None]
    return render(
        request,
        "paper/counts.html",
        held=context,
        page="counts",
        refusal=refusal,
        refused=refused,
        waiting=[vote for vote in by_hand if vote.stage in WAITING and vote.tally is None],
        confirmed=[vote for vote in reversed(by_hand) if vote.tally and vote.stage in WAITING],
        declared=[vote for vote in reversed(votes) if _is_listed(vote)],
        fields=FIELDS,
        may_enter=bool(OFFICE & context.roles),
        may_confirm=bool(SECOND_PERSON & context.roles),
        me=request.session.person,
        **_sheets(context),
        form=request.form,
        saved="saved" in request.query,
        most=MOST,
        called=lambda vote: heading_of(context.meeting, vote, request.user.language),
    )


def _sheets(context: SessionContext) -> dict[str, object]:
    votes, people = context.meeting.votes.values(), told_apart(context.meeting).values()
    return {
        "names": {person.id: person.name for person in people},
        "sheets": [vote for vote in reversed(votes) if vote.sheet and vote.form is Form.PAPER],
        "committee": context.meeting.committee,
        "delegates": [person for person in people if person.mandate],
        "open_votes": [
            vote for vote in reversed(votes) if _may_choose_committee(context.meeting, vote)
        ],
    }


def _is_listed(vote: Vote) -> bool:
    """Return whether a vote is shown among the declared ones.

    A personnel ballot on paper is not, because it has a list of its own.
    """
    counted_by_people = vote.verifiable or (vote.form in FIELDS and vote.sheet is None)
    return counted_by_people and vote.stage is VoteStage.DECLARED


def _may_choose_committee(meeting: Meeting, vote: Vote) -> bool:
    passed = vote.result and vote.result.passed and results_of(meeting).counts(vote.id)
    return vote.form in (Form.NAMED, Form.HANDS) and bool(passed)
