"""Which items still owe their vote, and which are decided, wherever that happened."""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from hub.meeting.agenda.agenda_tree import as_planned, headings
from hub.meeting.agenda.purposes import RELIEF, TEXTS, Purpose, has_a_text, purposes_of, says
from hub.meeting.kinds import ItemKind, ItemStage, SeriesKind, SubjectKind, VoteStage
from hub.meeting.memo import memoize_last
from hub.meeting.personnel.election_results import posts_left
from hub.meeting.state.course_state import Progress
from hub.meeting.state.election_state import Election
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import Subject, Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import Results, decided_items, decisions, results_of
from hub.meeting.votes.matters import FIRST_PROGRAMME
from hub.meeting.votes.votes import votes_over

PIECES = ("agenda", "committee", "settings", "host")
CEREMONIES = ItemKind.OPENING, ItemKind.CLOSING  # held though their vote is over
WITH_DRAFTS = ItemKind.DRAFT_RESOLUTION, ItemKind.SUBMISSION, ItemKind.VOTE
THE_PROGRAMME = Subject(kind=SubjectKind.AGENDA)
THE_BOARD = Subject(kind=SubjectKind.PROCEDURE, part="board")


def progress(meeting: Meeting) -> Progress:
    """Return how far the programme has come; those who were shut out are told, they can't count."""
    if meeting.progress_told:
        return meeting.progress_told
    decided = decisions(meeting)
    pieces = [getattr(meeting, name) for name in PIECES]
    so_far = _progress(decided, headings(meeting.items), *pieces)
    return _with_reopened(so_far, decided, meeting.procedure.reopened)


def left_unvoted(meeting: Meeting) -> set[str]:
    """Return the items that were left without their vote."""
    return {key for key in progress(meeting).owed if meeting.items[key].stage is ItemStage.FINISHED}


def decided_ahead(meeting: Meeting) -> set[str]:
    """Return the items that need not begin: they were decided before their turn, as in a list."""
    now = progress(meeting)
    items = (meeting.items[key] for key in now.decided - now.reopened)
    return {
        item.id for item in items if item.stage is ItemStage.PLANNED and item.kind not in CEREMONIES
    }


def undecided_drafts(meeting: Meeting) -> list[str]:
    """Return the items with a draft to decide, be they ahead or left behind without their vote."""
    keys = _with_drafts(as_planned(meeting.items), meeting.agenda)
    now, voted = progress(meeting), decided_items(meeting)
    return [key for key in keys if key not in voted and _is_a_draft(meeting.items[key], now)]


@memoize_last
def _with_drafts(items: Mapping[str, Item], agenda: tuple[str, ...]) -> list[str]:
    return [key for key in agenda if items[key].kind in WITH_DRAFTS]


def failed_programme(meeting: Meeting) -> Vote | None:
    """Return the rejected or annulled result that leaves the session without a programme."""
    if meeting.procedure.versions:
        return None
    results = results_of(meeting)
    if vote := meeting.votes.get(results.standing.get(FIRST_PROGRAMME, "")):
        return None if vote.result and vote.result.passed else vote
    return _last_on_programme(votes_over(meeting.votes), results)


@memoize_last
def _last_on_programme(over: tuple[Vote, ...], results: Results) -> Vote | None:
    votes = (vote for vote in reversed(over) if vote.result)
    return next((vote for vote in votes if FIRST_PROGRAMME in results.matters[vote.id]), None)


def _declared(meeting: Meeting) -> list[Vote]:
    return [vote for vote in meeting.votes.values() if vote.stage is VoteStage.DECLARED]


def _is_a_draft(item: Item, now: Progress) -> bool:
    """A submission counts until it is over: some programmes give its draft no item."""
    if item.id in now.purposes:
        return now.purposes[item.id] is Purpose.DRAFT
    ahead = item.stage in (ItemStage.PLANNED, ItemStage.UNDER_WAY)
    return item.id in now.voted_under or (ahead and item.kind is ItemKind.SUBMISSION)


@memoize_last
def _progress(decided: Meeting, heading_ids: frozenset[str], *pieces: Any) -> Progress:
    """Work it out of the decisions, the headings and what `PIECES` names."""
    meeting = replace(decided, **dict(zip(PIECES, pieces, strict=True)))
    lists = {(election.closed_by, election.item) for election in meeting.elections.values()}
    deciding = (vote for vote in _declared(meeting) if (vote.id, vote.item) not in lists)
    voted = frozenset(item for vote in deciding for item in drafts(meeting, vote))
    so_far = Progress(frozenset(), voted & decided_items(meeting), *_purposes(meeting, heading_ids))
    owed = frozenset(key for key in so_far.purposes if _owes(meeting, so_far, key))
    return so_far._replace(owed=owed, decided=frozenset(so_far.purposes) - owed)


@memoize_last
def _with_reopened(so_far: Progress, decided: Meeting, since: Mapping[str, int]) -> Progress:
    """Add the items that have got no new result since they were reopened."""
    standing = _deciding_votes(decided)
    reopened = frozenset(key for key in since if int(standing.get(key, 0)) < since[key])
    return so_far._replace(reopened=reopened)


@memoize_last
def _deciding_votes(decided: Meeting) -> dict[str, str]:
    return results_of(decided).drafts


def _purposes(
    meeting: Meeting, heading_ids: frozenset[str]
) -> tuple[dict[str, Purpose], dict[str, str]]:
    """Return what the titles say, and over it what the desk has prepared."""
    listed = (meeting.items[key] for key in meeting.agenda if key not in heading_ids)
    items = [item for item in listed if item.stage is not ItemStage.DROPPED]
    if meeting.host:  # a body discusses the council's drafts and owes no vote on them
        items = [item for item in items if item.kind is ItemKind.VOTE]
    worded, voted_under = purposes_of(items)
    known: dict[str | None, Purpose] = {
        series.item if series.kind is SeriesKind.ISSUES else part.item: Purpose.DRAFT
        for series in meeting.procedure.series.values()
        for part in series.parts.values()
        if not series.dropped
    }
    known.update(worded.items())
    texts = {item.id for item in items if item.id in worded and has_a_text(item)}
    for election in meeting.elections.values():
        if election.item not in texts and known.get(election.item) is not Purpose.CANDIDATES:
            known[election.item] = Purpose.ELECTION
    own = (item.id for item in items if item.id in known and item.id not in voted_under)
    return {key: known[key] for key in own}, voted_under


def _owes(meeting: Meeting, so_far: Progress, item: str) -> bool:
    purpose, votes = so_far.purposes[item], _declared(meeting)
    if elects_first(meeting, so_far, item):
        return True
    if purpose not in TEXTS and (elections := elections_for(meeting, so_far, item)):
        listing = purpose is Purpose.CANDIDATES
        return any(
            not election.closed_by if listing else goes_on(meeting, election)
            for election in elections
        )
    if purpose is Purpose.ELECTION:
        return not any(vote.item == item and _elects(vote) for vote in votes)
    if purpose is Purpose.PROGRAMME:
        return bool(failed_programme(meeting)) or not (
            meeting.procedure.versions or item in so_far.decided
        )
    if item in so_far.decided:
        return False
    if purpose is Purpose.BOARD:
        return _owes_board(meeting, so_far, item)
    held = {key for key, host in so_far.voted_under.items() if host == item}
    return not held or not held <= so_far.decided


def _elects(vote: Vote) -> bool:
    """Say whether a vote stood for an election that nobody has put down as one."""
    is_relief = vote.is_about(SubjectKind.RELIEF) or says(RELIEF, vote.title)
    return vote.is_standalone and not is_relief


def _owes_board(meeting: Meeting, so_far: Progress, item: str) -> bool:
    """The first such item is met by any board; a later one asks for a new one."""
    first = next(key for key, purpose in so_far.purposes.items() if purpose is Purpose.BOARD)
    own = any((vote.item, vote.about) == (item, THE_BOARD) for vote in _declared(meeting))
    return meeting.committee is None or not (item == first or own)


def elects_first(meeting: Meeting, now: Progress, item: str) -> bool:
    """Say whether an election goes on under an item whose text is put to the vote after it."""
    elections = elections_for(meeting, now, item) if now.purposes.get(item) in TEXTS else ()
    return any(goes_on(meeting, election) for election in elections)


def elections_for(meeting: Meeting, now: Progress, item: str) -> list[Election]:
    """Return the elections of an item; the list and the ballot may stand under two."""
    ours = ballot_item(now, item)
    return [
        election
        for election in meeting.elections.values()
        if ballot_item(now, election.item or "") == ours
    ]


def ballot_item(now: Progress, item: str) -> str:
    """Return under which item those are elected whose list stands under this one."""
    if now.purposes.get(item) is not Purpose.CANDIDATES:
        return item
    keys = list(now.purposes)
    return next(key for key in keys[keys.index(item) :] if now.purposes[key] is Purpose.ELECTION)


def goes_on(meeting: Meeting, election: Election) -> bool:
    """Say whether an election has another ballot before it."""
    return election.closed_by is None or bool(posts_left(meeting, election))
