"""Advice to vote again: after an annulment, a rejected programme or a reopening."""

from collections.abc import Iterator

from hub.meeting.agenda.progress import THE_PROGRAMME, failed_programme
from hub.meeting.agenda.steps import Place, Step
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.kinds import StepKind
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import THE_DRAFT, Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote
from hub.meeting.votes.votes import just_annulled


def after_annulment(meeting: Meeting, vote: Vote, item: Item | None) -> Iterator[Step]:
    """If only a repeat was annulled, the earlier result stands and no vote is owed."""
    if just_annulled(vote, item) and not results_of(meeting).standing_for(vote.id):
        yield Step(StepKind.REPEAT, vote.item or "", RepeatVote(vote=vote.id), vote.id)


def programme_again(meeting: Meeting) -> Iterator[Step]:
    """A session does not go on without its programme, whichever item is under way."""
    if vote := failed_programme(meeting):
        command = PrepareVote(title=vote.title, item=vote.item, form=vote.form, about=THE_PROGRAMME)
        yield Step(StepKind.ADOPT_AGENDA, vote.item or "", command, vote.id)


def on_reopened(at: Place) -> Iterator[Step]:
    """A draft that was decided in a list is put again by itself."""
    results = results_of(at.meeting)
    vote = results.drafts.get(at.item.id)
    ours = (
        entry for entry in at.meeting.votes.values() if entry.item == at.item.id and entry.frozen
    )
    tried = any(int(entry.id) > at.meeting.procedure.reopened[at.item.id] for entry in ours)
    if vote and not tried:
        alone = PrepareVote(
            title=at.item.title[:MAX_TITLE_LENGTH], item=at.item.id, about=THE_DRAFT
        )
        command = alone if len(results.matters[vote]) > 1 else RepeatVote(vote=vote)
        yield Step(StepKind.REPEAT, at.item.id, command, vote)
