"""What is usual next where persons are voted on: names, the list, the counting board, the ballot.

No vote on persons is advised before it is said on whom.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.agenda.progress import THE_BOARD, ballot_item, elections_for, progress
from hub.meeting.agenda.purposes import RELIEF, plain, says
from hub.meeting.agenda.steps import Step
from hub.meeting.kinds import StepKind, VoteStage
from hub.meeting.personnel.election_ballots import posts_to_come
from hub.meeting.personnel.elections import CloseCandidates
from hub.meeting.personnel.sheet_preparing import PrepareConfidenceVote, PrepareRating
from hub.meeting.personnel.sheets import SheetKind
from hub.meeting.votes.committee import OPEN_FORMS, is_person, sheets_to_come
from hub.meeting.votes.vote_subjects import of_candidates
from hub.meeting.votes.votes import put_by

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.meeting.agenda.steps import Place
    from hub.meeting.personnel.sheets import SheetLine
    from hub.meeting.state.election_state import Candidate, Election
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Subject, Vote


def on_candidates(at: Place) -> Iterator[Step]:
    """The posts, somebody for every seat, then the council's open vote on the list."""
    if not _elections(at):
        target = ballot_item(progress(at.meeting), at.item.id)
        yield Step(StepKind.PLAN_ELECTION, at.item.id, of=target)
    for election in (one for one in _elections(at) if one.closed_by is None):
        standing = [(len(election.standing(post.id)), post.seats) for post in election.posts]
        if vote := _agreed(at, of_candidates(election.id), "danh sach"):
            closing = CloseCandidates(election=election.id, vote=vote)
            yield Step(StepKind.CLOSE_LIST, at.item.id, closing, election.id, vote)
        if any(count < seats for count, seats in standing):
            yield Step(StepKind.NOMINATE, at.item.id, of=election.id)
        if not vote and all(count for count, _ in standing):
            yield Step(StepKind.CLOSE_LIST, at.item.id, of=election.id)


def on_election(at: Place) -> Iterator[Step]:
    """A post is freed before it is filled; ballots follow each other while seats are free."""
    if _relief_due(at):
        yield from on_persons(at)
    yield from on_candidates(at)
    for election in (one for one in _elections(at) if posts_to_come(at.meeting, one)):
        yield from _board_first(at)
        yield Step(StepKind.ELECTION_BALLOT, at.item.id, of=election.id)


def on_persons(at: Place) -> Iterator[Step]:
    """Once there is a board the desk asks on whom, unless a sheet has only waited for the board."""
    yield from _board_first(at)
    for vote in _votes(at):
        if vote.sheet and not vote.election and put_by(at.meeting, vote):
            rating = vote.sheet.kind is SheetKind.CONFIDENCE_RATING
            again = (PrepareRating if rating else PrepareConfidenceVote)(
                title=vote.title,
                item=vote.item,
                form=vote.form,
                seconds=vote.seconds or None,
                persons=vote.sheet.lines,
                excluded=vote.sheet.excluded,
            )
            yield Step(StepKind.SECRET_VOTE, at.item.id, again)
            return
    yield Step(StepKind.RELIEF if _relief_due(at) else StepKind.NAME_PERSONS, at.item.id)


def on_board(at: Place) -> Iterator[Step]:
    """The council chooses the board by an open vote; then its members are put down."""
    yield Step(StepKind.COUNTING_BOARD, at.item.id, vote=board_agreed(at))


def board_agreed(at: Place) -> str | None:
    """Return the vote that has chosen a board which is not put down yet."""
    return _agreed(at, THE_BOARD, "kiem phieu")


def _board_first(at: Place) -> Iterator[Step]:
    if board_agreed(at) or not board_fits(at.meeting, _elections(at)):
        yield from on_board(at)


def board_fits(meeting: Meeting, elections: list[Election]) -> bool:
    """Say whether those chosen to count may count these ballots: delegates, and no candidates."""
    if meeting.committee is None:
        return False
    standing: list[SheetLine | Candidate] = [
        line for sheet in sheets_to_come(meeting) for line in sheet.lines
    ]
    standing += [one for each in elections for one in each.candidates.values() if not one.withdrawn]
    members = [meeting.people[member] for member in meeting.committee.members]
    return all(member.mandate for member in members) and not any(
        is_person(one, member.id, member.name) for one in standing for member in members
    )


def _agreed(at: Place, about: Subject, words: str) -> str | None:
    """Return the newest open vote that passed on this, by its subject or title, unless used."""
    used = {one.closed_by for one in at.meeting.elections.values()}
    used.add(at.meeting.committee.vote if at.meeting.committee else None)
    for vote in reversed(at.meeting.votes.values()):
        passed = vote.stage is VoteStage.DECLARED and vote.result and vote.result.passed
        titled = vote.item == at.item.id and words in plain(vote.title)
        on_it = vote.about == about if vote.about and vote.about.part else titled
        if passed and on_it and vote.form in OPEN_FORMS:
            return None if vote.id in used else vote.id
    return None


def _relief_due(at: Place) -> bool:
    held = (vote for vote in _votes(at) if vote.stage is VoteStage.DECLARED and not vote.about)
    return says(RELIEF, at.item.title) and not any(held)


def _votes(at: Place) -> Iterator[Vote]:
    return (vote for vote in reversed(at.meeting.votes.values()) if vote.item == at.item.id)


def _elections(at: Place) -> list[Election]:
    return elections_for(at.meeting, progress(at.meeting), at.item.id)
