"""Which result stands on each matter. Every screen, paper and export asks here.

The result declared last stands, and replaces the earlier ones on its matter. A vote that is
annulled or never declared replaces nothing, so the result before it stands.
"""

from operator import attrgetter
from typing import Any, NamedTuple

from msgspec.structs import replace

from hub.meeting.agenda.agenda_tree import as_planned
from hub.meeting.kinds import ResultStatus, VoteStage
from hub.meeting.memo import memoize_last
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.procedure_state import Procedure
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.matters import Matter, draft_of, matters_by_vote
from hub.meeting.votes.votes import declared_votes, votes_over, without_ballots


class Replacement(NamedTuple):
    """Vote `later` replaced vote `earlier` on one matter.

    They `conflict` if their outcomes differ and no reason for the repeat is on record.
    """

    matter: Matter
    earlier: str
    later: str
    reason: str
    conflict: bool


class Results(NamedTuple):
    """The results of a session. Votes and items are named by their ids."""

    matters: dict[str, tuple[Matter, ...]]  # of every vote
    standing: dict[Matter, str]
    replacements: tuple[Replacement, ...]
    status: dict[str, ResultStatus]  # of the declared and annulled votes
    drafts: dict[str, str]  # for each item, the vote that stands on its draft

    def counts(self, vote: str) -> bool:
        """Say whether a result stands, at least in part."""
        return self.status.get(vote) in (ResultStatus.STANDS, ResultStatus.PARTLY_REPLACED)

    def replaced_by(self, vote: str) -> tuple[str, ...]:
        entries = _by_vote(self.replacements).get(vote, ())
        return tuple(dict.fromkeys(entry.later for entry in entries if entry.earlier == vote))

    def replaces(self, vote: str) -> tuple[str, ...]:
        """Return the results that a vote has replaced, or will replace once it is declared."""
        if vote not in self.status:
            return self.standing_for(vote)
        entries = _by_vote(self.replacements).get(vote, ())
        return tuple(dict.fromkeys(entry.earlier for entry in entries if entry.later == vote))

    def standing_for(self, vote: str) -> tuple[str, ...]:
        """Return the results that stand on the matters of a vote."""
        return tuple(dict.fromkeys(filter(None, map(self.standing.get, self.matters[vote]))))


@memoize_last
def _by_vote(replacements: tuple[Replacement, ...]) -> dict[str, list[Replacement]]:
    """Index the replacements by both of their votes, because a view asks about every vote."""
    index: dict[str, list[Replacement]] = {}
    for replacement in replacements:
        index.setdefault(replacement.earlier, []).append(replacement)
        index.setdefault(replacement.later, []).append(replacement)
    return index


def results_of(meeting: Meeting) -> Results:
    """Return which results stand, which are replaced, and which are annulled."""
    return _results(without_ballots(meeting.votes), _vote_subjects(meeting))


def decisions(meeting: Meeting) -> Meeting:
    """Return a meeting with only the finished votes, and what their meaning depends on.

    It stays the same object through ballots, speeches, and the start and end of items.
    """
    return _with_votes(votes_over(meeting.votes), _vote_subjects(meeting))


def _vote_subjects(meeting: Meeting) -> Meeting:
    """Return a meeting with only what votes can be about."""
    procedure = _SUBJECTS(meeting.procedure)
    return _vote_subjects_of(as_planned(meeting.items), meeting.elections, *procedure)


_SUBJECTS = attrgetter("series", "amendments", "order", "versions")


@memoize_last
def _vote_subjects_of(*pieces: Any) -> Meeting:
    items, elections, series, amendments, order, versions = pieces
    procedure = Procedure(series=series, amendments=amendments, order=order, versions=versions)
    return Meeting(items=items, elections=elections, procedure=procedure)


@memoize_last
def _with_votes(votes: tuple[Vote, ...], subjects: Meeting) -> Meeting:
    return replace(subjects, votes={vote.id: vote for vote in votes})


def is_adopted(meeting: Meeting, vote: str) -> bool:
    """Say whether a vote passed and its result stands."""
    result = meeting.votes[vote].result
    return result is not None and result.passed and results_of(meeting).counts(vote)


def would_replace(meeting: Meeting, vote: Vote) -> tuple[str, ...]:
    """Return the results that a vote would replace. It need not be prepared yet."""
    matters = matters_by_vote(replace(meeting, votes={**meeting.votes, vote.id: vote}))
    return results_of(meeting)._replace(matters=matters).standing_for(vote.id)


def decided_items(meeting: Meeting) -> set[str]:
    """Return the items with a standing result on their draft as a whole, or on their persons."""
    results = results_of(meeting)
    # A rating that was repeated under another item is not owed again under its own.
    sheets = (
        vote for vote in meeting.votes.values() if vote.sheet and vote.stage is VoteStage.DECLARED
    )
    return {*results.drafts, *(item for vote in sheets for item in drafts(meeting, vote))}


def rejected_drafts(meeting: Meeting) -> set[str]:
    """Return the items whose draft was voted down by the result that stands."""
    standing = results_of(meeting).drafts.items()
    return {
        item
        for item, vote in standing
        if (result := meeting.votes[vote].result) and not result.passed
    }


def draft_decided(meeting: Meeting, item: str | None) -> bool:
    return item in decided_items(meeting)


def replaced_by_title(meeting: Meeting) -> list[tuple[str, str]]:
    """Return each result that an old vote replaced only because of its title, with that vote."""
    return list(
        dict.fromkeys(
            (entry.earlier, entry.later)
            for entry in results_of(meeting).replacements
            if not _says_what_it_replaces(meeting, meeting.votes[entry.later], entry.earlier)
        )
    )


def _says_what_it_replaces(meeting: Meeting, vote: Vote, earlier: str) -> bool:
    """Say whether a vote has a subject or a sheet, or is a repeat of `earlier` at any remove."""
    if vote.about or vote.sheet or vote.repeats == earlier:
        return True
    old = meeting.votes.get(vote.repeats or "")
    return old is not None and _says_what_it_replaces(meeting, old, earlier)


@memoize_last
def _results(votes: tuple[Vote, ...], subjects: Meeting) -> Results:
    meeting = replace(subjects, votes={vote.id: vote for vote in votes})
    matters = matters_by_vote(meeting)
    declared = declared_votes(meeting)
    standing: dict[Matter, str] = {}
    outcomes: dict[Matter, object] = {}
    replacements = []
    for vote in declared:
        for place, matter in enumerate(matters[vote.id]):
            outcome, reason = _outcome(vote, place), vote.repeat_reason
            if earlier := standing.get(matter):
                conflict = not reason and outcome != outcomes[matter]
                replacements.append(Replacement(matter, earlier, vote.id, reason, conflict))
            standing[matter], outcomes[matter] = vote.id, outcome
    status = {vote.id: ResultStatus.ANNULLED for vote in votes if vote.stage is VoteStage.ANNULLED}
    for vote in declared:
        status[vote.id] = _status([standing[matter] == vote.id for matter in matters[vote.id]])
    on_drafts = _drafts(meeting, declared, matters)
    return Results(matters, standing, tuple(replacements), status, on_drafts)


def _outcome(vote: Vote, place: int) -> object:
    if vote.sheet_result:
        return vote.sheet_result.outcomes[place]
    return vote.result and vote.result.passed


def _status(stands: list[bool]) -> ResultStatus:
    if all(stands):
        return ResultStatus.STANDS
    return ResultStatus.PARTLY_REPLACED if any(stands) else ResultStatus.REPLACED


def _drafts(
    meeting: Meeting, declared: list[Vote], matters: dict[str, tuple[Matter, ...]]
) -> dict[str, str]:
    """A vote in other words decides an item only if its draft was never put to the vote."""
    put = {matter for vote in meeting.votes.values() if vote.frozen for matter in matters[vote.id]}
    return {
        item: vote.id
        for vote in declared
        for item in drafts(meeting, vote)
        if vote.result and (draft_of(item) in matters[vote.id] or draft_of(item) not in put)
    }
