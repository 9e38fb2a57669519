"""Which resolution confirms each elected post, and which are still owed.

The programme may have an item for that resolution. Otherwise it is put under the election's own.
"""

import re
from typing import NamedTuple

from hub.errors import UserError
from hub.meeting.agenda.progress import goes_on, progress
from hub.meeting.agenda.purposes import ON_A_RESULT, RESOLUTION, TEXTS, says
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.personnel.offices import Office, abbreviated, office_of, parse_posts
from hub.meeting.state.election_state import Election, Post
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import is_adopted, results_of
from hub.meeting.votes.votes import sheet_of

ON_AN_ELECTION = re.compile(r"\bnghi quyet\b.*\b(ket qua bau|bau(?!$)|nhan su)\b")
BODY_WORDS = re.compile(r"\b(cua )?(hdnd|ubnd)\b.*")


class Confirmation(NamedTuple):
    """The resolution on one post of an election.

    `vote` has decided it. Without one, `planned` says that `item` will put it to the vote.
    """

    election: str
    post: str
    item: str
    vote: str | None = None
    planned: bool = False


def confirmations(meeting: Meeting) -> list[Confirmation]:
    """Return one for each post to which the council has elected somebody."""
    if meeting.host:
        return []
    return [
        _confirmation(meeting, election, post, ballot)
        for election in meeting.elections.values()
        for post in election.posts
        if (ballot := _last_ballot(meeting, election, post))
    ]


def unconfirmed(meeting: Meeting) -> list[Confirmation]:
    """Return the owed resolutions that no item brings up, after their item's last ballot."""
    busy = {each.item for each in meeting.elections.values() if _has_ballots_ahead(meeting, each)}
    return [
        confirmation
        for confirmation in confirmations(meeting)
        if not (confirmation.vote or confirmation.planned)
        and meeting.elections[confirmation.election].item not in busy
    ]


def without_resolution(meeting: Meeting) -> list[tuple[Confirmation, Post, Vote]]:
    """Return the filled posts that no adopted resolution confirms, each with its last ballot."""
    return [
        (each, post, ballot)
        for each in confirmations(meeting)
        if not (each.vote and is_adopted(meeting, each.vote))
        for post in [meeting.elections[each.election].post(each.post)]
        if (ballot := _last_ballot(meeting, meeting.elections[each.election], post))
    ]


def refuse_unelected(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError for a resolution that would confirm an election which is still to be held."""
    is_confirming = vote.is_about(SubjectKind.CONFIRMATION) or says(ON_A_RESULT, vote.title)
    if vote.sheet or not (vote.is_standalone and is_confirming):
        return
    posts = [(each, post) for each in meeting.elections.values() for post in each.posts]
    named = [(each, post) for each, post in posts if _names(vote.title, post)]
    concerned = named or [
        (each, post)
        for each, post in posts
        if vote.item in (each.item, _planned_item(meeting, each.item or "", post))
    ]
    if concerned and all(
        each.free(post.id) == post.seats and _has_ballots_ahead(meeting, each)
        for each, post in concerned
    ):
        raise UserError("nobody_elected")


def confirms_post(
    meeting: Meeting, vote: Vote, item: str, title: str, ballot: Vote, post: Post
) -> bool:
    """Say whether a vote on a resolution with this title confirms a ballot's result for a post.

    `item` is the item whose draft it decides, or empty. A resolution that names no post, and that
    the programme has not foreseen, confirms what no earlier one has.
    """
    own = meeting.elections[ballot.election or ""].item or ballot.item or ""
    planned = _planned_item(meeting, own, post)
    if item == planned or _confirms(vote, own, post):
        return True
    if not says(ON_AN_ELECTION, title):
        return False
    if parse_posts(title) or planned:
        return _names(title, post)
    between = (
        other
        for other in meeting.votes.values()
        if other.stage is VoteStage.DECLARED and int(ballot.id) < int(other.id) < int(vote.id)
    )
    return not any(_confirms(other, own, post) for other in between)


def _has_ballots_ahead(meeting: Meeting, election: Election) -> bool:
    """Say whether an election goes on. An empty one cannot be deleted, so it does not count."""
    return bool(election.candidates) and goes_on(meeting, election)


def _confirmation(meeting: Meeting, election: Election, post: Post, ballot: Vote) -> Confirmation:
    own, results = election.item or ballot.item or "", results_of(meeting)
    planned = _planned_item(meeting, own, post)
    for vote in reversed(meeting.votes.values()):
        # A resolution from before the last ballot confirms another result.
        if int(vote.id) < int(ballot.id) or not (vote.result and results.counts(vote.id)):
            continue
        if planned and results.drafts.get(planned) == vote.id:
            return Confirmation(election.id, post.id, planned, vote.id)
        if vote.is_standalone and _confirms(vote, own, post):
            return Confirmation(election.id, post.id, vote.item or "", vote.id)
    if planned and planned not in results.drafts:
        return Confirmation(election.id, post.id, planned, planned=True)
    return Confirmation(election.id, post.id, own)


def _last_ballot(meeting: Meeting, election: Election, post: Post) -> Vote | None:
    """Return the last standing ballot that has elected somebody to a post."""
    ballots = (meeting.votes[key] for key in reversed(election.ballots))
    electing = (
        vote
        for vote in ballots
        if vote.stage is VoteStage.DECLARED
        for line in sheet_of(vote).lines
        if line.part == post.id and line.candidate in election.elected
    )
    return next(electing, None)


def _planned_item(meeting: Meeting, own: str, post: Post) -> str | None:
    """Return the item that names the post's resolution, or the next one that names no post."""
    now = progress(meeting)
    if now.purposes.get(own) in TEXTS and _is_own_resolution(meeting, own):
        return own
    items = [
        meeting.items[key]
        for key in meeting.agenda
        if (now.purposes.get(key) in TEXTS or key in now.voted_under)
        and says(ON_AN_ELECTION, meeting.items[key].title)
    ]
    later = meeting.agenda[meeting.agenda.index(own) :] if own in meeting.items else meeting.agenda
    naming = [item.id for item in items if _names(item.title, post)]
    general = [item.id for item in items if item.id in later and not parse_posts(item.title)]
    return next(iter([key for key in naming if key in later] or naming or general), None)


def _is_own_resolution(meeting: Meeting, item: str) -> bool:
    """Say whether the resolution of the item under which an election is held also confirms it.

    Earlier releases took any resolution for that, and what they recorded keeps its meaning.
    """
    title, vote = meeting.items[item].title, results_of(meeting).drafts.get(item)
    is_old = vote is not None and meeting.votes[vote].about is None
    return says(RESOLUTION if is_old else ON_AN_ELECTION, title)


def _confirms(vote: Vote, own: str, post: Post) -> bool:
    if not (vote.is_about(SubjectKind.CONFIRMATION) or says(ON_AN_ELECTION, vote.title)):
        return False
    return (vote.item or "") == own or _names(vote.title, post)


def _names(title: str, post: Post) -> bool:
    """Say whether a title names a post. "Trưởng các Ban" names the head of every committee."""
    office, name = office_of(post.name), _without_body(post.name)
    for named in parse_posts(title):
        words = _without_body(named.name)
        if office is Office.COMMITTEE_HEAD and words in (name, "truong cac ban", "truong ban"):
            return True
        if office_of(named.name) is office and name[: len(words)] == words[: len(name)]:
            return True
    return False


def _without_body(post: str) -> str:
    return BODY_WORDS.sub("", abbreviated(post)).strip()
