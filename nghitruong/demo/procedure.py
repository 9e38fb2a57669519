"""What the demonstration's council decides beside its resolutions: programme, people, lists."""

from collections.abc import Callable

from hub.catalogue import text
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.base import HALL, Command
from hub.meeting.kinds import Form, SeriesKind, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import LineTally, SheetLine, SheetMark
from hub.meeting.state.election_state import Nomination, Post
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.series import Part, PrepareSeries, TakeOut
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.meeting.votes.vote_subjects import of_candidates
from nghitruong.demo.decisions import POST, Amendment, load_decisions

type Do = Callable[[str, Command, float], Meeting]


class Procedure:
    """Asks what belongs to procedure; `do` asks as somebody, so many seconds later."""

    def __init__(
        self, do: Do, items: tuple[Item, ...], chair: str, clerk: str, secretary: str
    ) -> None:
        self._do = do
        self._chair, self._clerk, self._secretary = chair, clerk, secretary
        self._order = {number: item.id for number, item in enumerate(items, 1)}
        self._told = load_decisions()
        self._meeting: Meeting

    def _ask(self, who: str, command: Command, seconds: float) -> None:
        self._meeting = self._do(who, command, seconds)

    def _vote(self) -> str:
        return self._meeting.rooms[HALL].vote or ""

    def change_programme(self, sitting: str) -> None:
        """Put more items on the programme, as the council decides by a show of hands."""
        programme = self._told.programme
        alterations = tuple(
            InsertItem(
                title=item.title,
                kind=item.kind,
                presenter=item.presenter,
                minutes=item.minutes,
                sitting=sitting,
                before=self._order[item.before],
            )
            for item in programme.items
        )
        change = ProposeAgendaChange(alterations=alterations, reason=programme.reason)
        self._ask(self._clerk, change, 30)
        proposal = list(self._meeting.procedure.proposals)[-1]
        about = Subject(kind=SubjectKind.AGENDA, of=proposal)
        self._by_hands(
            PrepareVote(title=programme.title, form=Form.HANDS, about=about), programme.against
        )

    def _by_hands(self, prepare: PrepareVote, against: int, abstain: int = 0) -> None:
        """Let the hands be counted by one, confirmed by another, and the result declared."""
        self._ask(self._clerk, prepare, 10)
        vote = self._vote()
        self._ask(self._chair, OpenVote(vote=vote), 10)
        frozen = self._meeting.votes[vote].frozen
        present = frozen.present if frozen else 0
        counted = EnterHands(
            vote=vote, in_favour=present - against - abstain, against=against, abstain=abstain
        )
        self._ask(self._secretary, counted, 40)
        entry = self._meeting.votes[vote].entry
        self._ask(self._clerk, ConfirmCount(vote=vote, entry=entry.id if entry else ""), 10)
        self._ask(self._chair, DeclareResult(vote=vote), 5)

    def before_vote(self, item: Item) -> None:
        """Vote on an amendment, or on the issues in dispute, before the whole of a draft."""
        if item.id == self._order[self._told.adopted_amendment.order]:
            self._amend(self._told.adopted_amendment)
        issues = self._told.issues
        if item.id != self._order[issues.order]:
            return
        parts = tuple(Part(title=part.title) for part in issues.parts)
        series = PrepareSeries(
            kind=SeriesKind.ISSUES, title=issues.title, parts=parts, item=item.id
        )
        self._ask(self._clerk, series, 5)
        key = list(self._meeting.procedure.series)[-1]
        for number, part in enumerate(issues.parts, 1):
            about = Subject(kind=SubjectKind.ISSUE, of=key, part=str(number))
            put = PrepareVote(title=part.title, item=item.id, form=Form.HANDS, about=about)
            self._by_hands(put, part.against, part.abstain)

    def _amend(self, amendment: Amendment) -> None:
        self._propose(amendment)
        about = Subject(kind=SubjectKind.AMENDMENT, of=list(self._meeting.procedure.amendments)[-1])
        self._by_hands(PrepareVote(title=amendment.text, form=Form.HANDS, about=about), 11, 3)

    def after_vote(self, item: Item, vote: str) -> None:
        """Let those count whom the council has just chosen for it."""
        committee = self._told.committee
        if item.id == self._order[committee.order]:
            self._ask(self._secretary, ChooseCommittee(members=committee.members, vote=vote), 20)

    def personnel(self, item: Item) -> None:
        """Plan the election, hold its first ballot, or rate office-holders, as the item says."""
        if item.id == self._order[self._told.election.planned]:
            self._plan_election()
        elif item.id == self._order[self._told.election.order]:
            self._elect(item)
        else:
            self._rate(item)

    def _plan_election(self) -> None:
        told = self._told.election
        post = Post(id=POST, name=told.post, seats=told.seats, proposer=told.proposer)
        planned = PlanElection(title=told.title, posts=(post,), item=self._order[told.order])
        self._ask(self._clerk, planned, 20)
        election = list(self._meeting.elections)[-1]
        for candidate in told.candidates:
            nominated = Nominate(
                election=election,
                post=POST,
                name=self._meeting.people[candidate.person].name,
                person=candidate.person,
                posts=candidate.posts,
                born=candidate.born,
                how=Nomination.DELEGATE if candidate.by else Nomination.PROPOSER,
                by=candidate.by or told.proposer,
            )
            self._ask(self._secretary, nominated, 20)
        item = self._order[told.planned]
        put = PrepareVote(
            title=told.list, item=item, form=Form.HANDS, about=of_candidates(election)
        )
        self._by_hands(put, told.against)

    def _elect(self, item: Item) -> None:
        told = self._told.election
        election = list(self._meeting.elections)[-1]
        ballot = PrepareElection(title=told.title, item=item.id, election=election, parts=(POST,))
        counts = [
            (SheetMark.CHOSEN, SheetMark.NOT_CHOSEN, candidate.chosen)
            for candidate in told.candidates
        ]
        self._on_paper(
            ballot,
            told.invalid,
            lambda valid: tuple(
                LineTally(counts={yes: chosen, no: valid - chosen}) for yes, no, chosen in counts
            ),
        )
        held = self._meeting.elections[election]
        names = ", ".join(held.candidates[key].name for key in held.elected)
        posts = text("vi", "desk.confirming_post", post=told.post, names=names)
        title = text("vi", "desk.confirming_title", posts=posts)
        about = Subject(kind=SubjectKind.CONFIRMATION, of=election)
        self._by_hands(PrepareVote(title=title, item=item.id, form=Form.HANDS, about=about), 0)

    def _rate(self, item: Item) -> None:
        rating, people = self._told.rating, self._meeting.people
        persons = tuple(
            SheetLine(
                name=people[line.person].name if line.person else line.name,
                posts=line.posts,
                person=line.person,
            )
            for line in rating.lines
        )
        ballot = PrepareRating(
            title=rating.title, item=item.id, persons=persons, excluded=rating.excluded
        )
        self._on_paper(
            ballot, rating.invalid, lambda valid: tuple(line.tally(valid) for line in rating.lines)
        )

    def _on_paper(
        self, ballot: Command, invalid: int, lines: Callable[[int], tuple[LineTally, ...]]
    ) -> None:
        """Let ballots be given out in the hall and counted, entered twice, confirmed, declared."""
        self._ask(self._clerk, ballot, 20)
        vote = self._vote()
        self._ask(self._chair, OpenVote(vote=vote), 10)
        frozen = self._meeting.votes[vote].frozen
        roll = frozen.roll if frozen else {}
        here = sum(self._meeting.people[who].room == HALL for who in roll)
        figures = EnterSheets(
            vote=vote,
            issued=here,
            returned=here,
            valid=here - invalid,
            invalid=invalid,
            lines=lines(here - invalid),
        )
        self._ask(self._secretary, figures, 400)
        self._ask(self._clerk, figures, 60)
        self._ask(self._chair, ConfirmSheets(vote=vote), 20)
        self._ask(self._chair, DeclareResult(vote=vote), 20)

    def leave_to_visitors(self) -> None:
        """Prepare what a visitor can go on with: drafts voted on together, and an amendment."""
        told, items = self._told.consent, self._meeting.items
        parts = tuple(
            Part(title=item.title.removeprefix(told.without), item=item.id)
            for item in (items[self._order[order]] for order in told.orders)
        )
        consent = PrepareSeries(kind=SeriesKind.CONSENT, title=told.title, parts=parts)
        self._ask(self._clerk, consent, 5)
        series = list(self._meeting.procedure.series)[-1]
        part = str(told.orders.index(told.taken_out) + 1)
        self._ask(told.by, TakeOut(series=series, part=part), 20)
        self._propose(self._told.amendment)

    def _propose(self, amended: Amendment) -> None:
        amendment = ProposeAmendment(
            item=self._order[amended.order],
            text=amended.text,
            place=amended.place,
            person=amended.person,
        )
        self._ask(self._secretary, amendment, 20)
