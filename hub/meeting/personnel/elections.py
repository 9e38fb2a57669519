"""Elections: posts, who stands for them, and the list that the council closes by an open vote."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    MAX_TITLE_LENGTH,
    refuse_closed_session,
    refuse_outside_hall,
    require_text,
)
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.personnel.election_results import DESK, find_election, with_election
from hub.meeting.personnel.sheets import MOST_CANDIDATES, SheetStyle
from hub.meeting.rules.day_count import day_of, read_day
from hub.meeting.sitting.namesakes import with_apart
from hub.meeting.state.election_state import Candidate, Election, Nomination, Post
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import is_adopted
from hub.meeting.votes.vote_subjects import of_candidates, vote_about
from hub.meeting.votes.votes import UNDECIDED

MOST_POSTS, MOST_SEATS = 40, MOST_CANDIDATES  # lay judges are elected for each court
MOST_NAMED = 50  # people one delegate may have put forward for one election


class PlanElection(Command, frozen=True):
    """Put posts up for election; one ballot may hold several of them."""

    allowed: ClassVar = DESK
    title: str
    posts: tuple[Post, ...]
    item: str | None = None
    style: SheetStyle = SheetStyle.TICK

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        if self.item is not None and self.item not in meeting.items:
            raise UserError("unknown_item")
        if not 1 <= len(self.posts) <= MOST_POSTS:
            raise UserError("election_posts", least=1, most=MOST_POSTS)
        posts = tuple(_checked_post(post) for post in self.posts)
        if len({post.id for post in posts}) < len(posts):
            raise UserError("post_twice")
        title = require_text(self.title, "title_needed")
        planned = ElectionPlanned(title=title, posts=posts, item=self.item, style=self.style)
        return [planned]


def _checked_post(post: Post) -> Post:
    if not post.id or not 1 <= post.seats <= MOST_SEATS:
        raise UserError("post_seats", least=1, most=MOST_SEATS)
    return replace(
        post,
        name=require_text(post.name, "name_needed"),
        proposer=post.proposer.strip()[:MAX_TITLE_LENGTH],
        approved_by=post.approved_by.strip()[:MAX_TITLE_LENGTH],
    )


class ElectionPlanned(Event, frozen=True):
    """These posts are to be filled; whoever is entitled may nominate now."""

    title: str
    posts: tuple[Post, ...]
    item: str | None = None
    style: SheetStyle = SheetStyle.TICK

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        planned = Election(
            id=stamp.id, title=self.title, posts=self.posts, item=self.item, style=self.style
        )
        return replace(meeting, elections={**meeting.elections, stamp.id: planned})


class Nominate(Command, frozen=True):
    """Put somebody's name forward: by the entitled proposer, by a delegate, or by oneself.

    At the desk `by` says who did; a delegate at a tablet nominates under their own name, and whom
    the roll knows by the name that stands there. Without `born`, the list of people gives it.
    """

    allowed: ClassVar = DESK | {Role.DELEGATE}
    election: str
    post: str
    name: str
    person: str | None = None
    posts: str = ""
    born: str = ""
    how: Nomination = Nomination.PROPOSER
    by: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        election = find_election(meeting, self.election)
        _refuse_changing(meeting, election)
        if not any(post.id == self.post for post in election.posts):
            raise UserError("unknown_post")
        at_desk = bool(DESK & context.roles(meeting, self.room))
        by = self._told_by(meeting) if at_desk else self._myself(meeting, election, context.actor)
        refuse_ineligible(meeting, election, self.post, self.person)
        person = meeting.people.get(self.person or "") if not at_desk else None
        name = person.name if person else require_text(self.name, "name_needed")
        _refuse_standing(election, self.post, name, self.person)
        nominated = CandidateNominated(
            election=self.election,
            post=self.post,
            name=with_apart(meeting, self.person, name),
            person=self.person,
            posts=self.posts.strip()[:MAX_TITLE_LENGTH],
            born=_birthday(self.born, meeting.hours.of(context.now))
            or self._listed_birthday(meeting),
            how=self.how,
            by=by,
        )
        return [nominated]

    def _listed_birthday(self, meeting: Meeting) -> str:
        return (meeting.people[self.person].born or "") if self.person else ""

    def _told_by(self, meeting: Meeting) -> str:
        """Return who nominates, as the desk says it."""
        by = self.by.strip()[:MAX_TITLE_LENGTH]
        person = meeting.people.get(by)
        if self.how is Nomination.DELEGATE and not (person and person.mandate):
            raise UserError("nominator_no_delegate")
        if self.how is Nomination.SELF and by != (self.person or self.name):
            raise UserError("nominates_another")
        return by

    def _myself(self, meeting: Meeting, election: Election, actor: str) -> str:
        """Return the delegate at the tablet: in office, and in nobody else's name."""
        if self.how is Nomination.PROPOSER:
            raise UserError("not_the_proposer")
        if not meeting.people[actor].mandate:
            raise UserError("nominator_no_delegate")
        if self.how is Nomination.SELF and self.person != actor:
            raise UserError("nominates_another")
        candidates = (
            candidate for candidate in election.candidates.values() if candidate.by == actor
        )
        if sum(not candidate.withdrawn for candidate in candidates) >= MOST_NAMED:
            raise UserError("too_many_nominations", most=MOST_NAMED)
        return actor


def _birthday(born: str, now: int) -> str:
    """Return an ISO day that has been, or nothing where none is given."""
    if not born.strip():
        return ""
    day = read_day(born)
    if day > day_of(now):
        raise UserError("wrong_day")
    return day.isoformat()


def refuse_ineligible(meeting: Meeting, election: Election, post: str, person: str | None) -> None:
    """Raise UserError for an unknown person, or a post that only delegates in office can hold."""
    if person is not None and person not in meeting.people:
        raise UserError("unknown_person")
    of = election.post(post)
    if of.delegates_only and not (person and meeting.people[person].mandate):
        raise UserError("candidate_no_mandate", post=of.name)


def _refuse_closed(meeting: Meeting, election: Election) -> None:
    refuse_closed_session(meeting)
    if election.closed_by is not None:
        raise UserError("list_closed")


def _refuse_changing(meeting: Meeting, election: Election) -> None:
    """Raise UserError once the list is closed, and while the council votes on it."""
    _refuse_closed(meeting, election)
    vote = vote_about(meeting, of_candidates(election.id))
    if vote and vote.stage in UNDECIDED:
        raise UserError("list_closed")


def _refuse_standing(election: Election, post: str, name: str, person: str | None) -> None:
    for candidate in election.candidates.values():
        same = (
            candidate.person == person if person else candidate.name.casefold() == name.casefold()
        )
        if candidate.post == post and not candidate.withdrawn and same:
            raise UserError("person_twice", name=name)


class CandidateNominated(Event, frozen=True):
    """Somebody stands for a post."""

    election: str
    post: str
    name: str
    person: str | None = None
    posts: str = ""
    born: str = ""
    how: Nomination = Nomination.PROPOSER
    by: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        candidate = Candidate(
            id=stamp.id,
            post=self.post,
            name=self.name,
            person=self.person,
            posts=self.posts,
            born=self.born,
            how=self.how,
            by=self.by,
        )
        known = meeting.elections[self.election].candidates
        return with_election(meeting, self.election, candidates={**known, candidate.id: candidate})


class WithdrawCandidate(Command, frozen=True):
    """Take a name back before the list is closed: the candidate or who nominated them may."""

    allowed: ClassVar = DESK | {Role.DELEGATE}
    election: str
    candidate: str
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        election = find_election(meeting, self.election)
        _refuse_changing(meeting, election)
        candidate = election.candidates.get(self.candidate)
        if candidate is None or candidate.withdrawn:
            raise UserError("unknown_candidate")
        if not DESK & context.roles(meeting, self.room) and context.actor not in (
            candidate.person,
            candidate.by,
        ):
            raise UserError("not_allowed")
        reason = require_text(self.reason, "reason_needed")
        withdrawn = CandidateWithdrawn(
            election=self.election, candidate=self.candidate, reason=reason
        )
        return [withdrawn]


class CandidateWithdrawn(Event, frozen=True):
    """Somebody does not stand any more."""

    election: str
    candidate: str
    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        known = meeting.elections[self.election].candidates
        gone = replace(known[self.candidate], withdrawn=self.reason)
        return with_election(meeting, self.election, candidates={**known, self.candidate: gone})


class CloseCandidates(Command, frozen=True):
    """Close the list as the council has decided in an open vote: nobody comes or goes any more.

    Declaring a vote that is about the list does this by itself. Sending it afterwards is harmless.
    """

    allowed: ClassVar = DESK
    election: str
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        election = find_election(meeting, self.election)
        if election.closed_by == self.vote and not election.ballots:
            refuse_closed_session(meeting)
        else:
            _refuse_closed(meeting, election)
        for post in election.posts:
            if not election.standing(post.id):
                raise UserError("nobody_stands", post=post.name)
        vote = meeting.votes.get(self.vote)
        if vote is None:
            raise UserError("unknown_vote")
        open_form = vote.form in (Form.NAMED, Form.HANDS)
        if not open_form or not is_adopted(meeting, vote.id):
            raise UserError("list_not_voted")
        return [CandidatesClosed(election=self.election, vote=self.vote)]


class CandidatesClosed(Event, frozen=True):
    """The list is closed: these names and no others stand on the ballots."""

    election: str
    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_election(meeting, self.election, closed_by=self.vote)


COMMANDS = (PlanElection, Nominate, WithdrawCandidate, CloseCandidates)
EVENTS = (ElectionPlanned, CandidateNominated, CandidateWithdrawn, CandidatesClosed)
