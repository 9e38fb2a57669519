"""The subject of a vote that states none: plain from its item, or asked for.

A title never chooses the subject or a result to replace. It can only be a reason to ask.
"""

from hub.errors import UserError
from hub.meeting.agenda.purposes import (
    ON_A_RESULT,
    RELIEF,
    RESOLUTION,
    adopts_one_text,
    has_one_draft,
    is_procedural,
    says,
    takes_several_decisions,
)
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import A_MOTION, THE_DRAFT, Subject, Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.matters import draft_of, is_on_draft, with_accents, wording
from hub.meeting.votes.votes import declared_votes


def unstated_subject(meeting: Meeting, title: str, key: str | None) -> Subject:
    """Return the item's draft, or a motion where it has none. Raise UserError if in doubt."""
    item = meeting.items.get(key or "")
    if _might_repeat(meeting, title, key):
        raise UserError("subject_needed_decided")
    if item and (
        _reads_as_another_matter(title, item) or _may_be_on_election(meeting, title, item)
    ):
        raise UserError("subject_needed")
    return THE_DRAFT if item and not takes_several_decisions(item) else A_MOTION


def _might_repeat(meeting: Meeting, title: str, key: str | None) -> bool:
    """Say whether the item's draft has a result, or a result stands under the same words."""
    results = results_of(meeting)
    if key and draft_of(key) in results.standing:
        return True
    words = wording(title) if says(RESOLUTION, title) else ""
    named = [item.id for item in meeting.items.values() if words and wording(item.title) == words]
    if key not in named and any(item in results.drafts for item in named):
        return True
    standing = (vote for vote in declared_votes(meeting) if results.counts(vote.id))
    return any(_is_worded_alike(vote, title, key) for vote in standing)


def _is_worded_alike(vote: Vote, title: str, key: str | None) -> bool:
    """Outside any item only a resolution counts, because a break may be asked for twice."""
    comparable = vote.is_standalone and not vote.sheet and (key or says(RESOLUTION, title))
    return bool(comparable) and (vote.item, with_accents(vote.title)) == (key, with_accents(title))


def _may_be_on_election(meeting: Meeting, title: str, item: Item) -> bool:
    """Say whether an election is held under an item's text, and a title is not that text's."""
    is_held = any(election.item == item.id for election in meeting.elections.values())
    return is_held and adopts_one_text(item) and wording(title) != wording(item.title)


def _reads_as_another_matter(title: str, item: Item) -> bool:
    """Say whether a title is on procedure, or on something else than the item's one draft."""
    if not has_one_draft(item):
        return is_procedural(title, item)
    on_persons = any(
        says(words, title) and not says(words, item.title) for words in (ON_A_RESULT, RELIEF)
    )
    return on_persons or not is_on_draft(title, item, named=False)
