"""A small council's session in which much goes wrong, with its journal and its right decisions."""

from random import Random

from hub.batch import EMPTY_CHECKPOINT, Batch, PendingCommand
from hub.errors import UserError
from hub.meeting.agenda.agenda import ReopenItem
from hub.meeting.base import HALL, HUB_ACTOR, Command, CommandContext, Event
from hub.meeting.kinds import (
    AttendanceKind,
    Choice,
    Form,
    ItemKind,
    ItemStage,
    SubjectKind,
    VoteStage,
)
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import THE_DRAFT, Vote, VoteText
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.texts import RecordVoteTexts, text_items
from hub.meeting.votes.vote_end import VoteContinued
from hub.meeting.votes.vote_results import AnnulVote, ResultDeclared, VoteAnnulled
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote, VoteOpened
from tests.chair_console.gold import detours
from tests.chair_console.gold.key import GoldKey
from tests.chair_console.gold.walk import Walk
from tests.hub.meeting.sentences import DELEGATES, people, plan

COUNCIL, NEEDED = DELEGATES[:6], 4
PROGRAMME = "programme"
DRAFTS = {
    "fees": "Nghị quyết quy định mức thu học phí",
    "roads": "Nghị quyết đặt tên đường",
    "staff": "Nghị quyết về biên chế",
}
TROUBLES = 22


def _items(chance: Random) -> tuple[Item, ...]:
    own = {PROGRAMME: "Thông qua chương trình kỳ họp"} if chance.random() < 0.7 else {}
    votes = (
        Item(id=key, title=title, kind=ItemKind.VOTE, sitting="B1")
        for key, title in (own | DRAFTS).items()
    )
    opening = Item(id="opening", title="Khai mạc", kind=ItemKind.OPENING, sitting="B1")
    return (opening, *votes, Item(id="end", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B1"))


class TroubledSession(Walk):
    """Keeps its own book of results, without asking the product which one stands."""

    def __init__(self, key: GoldKey, chance: Random) -> None:
        self.batch, self.troubles = Batch(EMPTY_CHECKPOINT, {}), TROUBLES
        self.book: dict[str, tuple[list[str], bool]] = {}  # matters and outcome, as declared
        self.annulled: set[str] = set()
        self.versions = dict.fromkeys(DRAFTS, 1)
        self.voted_versions: dict[str, list[int]] = {}
        super().__init__(self.make_plan(chance), key, chance)

    def make_plan(self, chance: Random) -> Plan:
        few = tuple(one for one in people() if one.id in COUNCIL)
        return plan(people=few, items=_items(chance), sittings=plan().sittings[:1])

    @property
    def needed(self) -> int:
        return NEEDED

    @property
    def standing(self) -> dict[str, str]:
        """The last result on each matter that was not annulled."""
        kept = (vote for vote in self.book if vote not in self.annulled)
        return {matter: vote for vote in kept for matter in self.book[vote][0]}

    @property
    def current(self) -> Vote | None:
        return self.meeting.votes.get(self.meeting.rooms[HALL].vote or "")

    def outcome(self, vote: str) -> str:
        if vote not in self.standing.values():
            return "annulled" if vote in self.annulled else "replaced"
        return "adopted" if self.book[vote][1] else "rejected"

    def ask(self, who: str, command: Command) -> list[Event]:
        before, name = len(self.batch.events), f"{len(self.batch.outcomes):032x}"
        self.batch.add(PendingCommand(CommandContext(who, self.now), name, command, lambda _: None))
        if isinstance(outcome := self.batch.outcomes[-1], UserError):
            assert outcome.reason != "fault"
            raise outcome
        self.meeting, events = self.batch.meeting, self.batch.events[before:]
        for event in events:
            self._note(event)
        return events

    def _note(self, event: Event) -> None:
        vote = self.current
        match event:
            case ResultDeclared():
                self.book[vote.id] = self._matters(vote), event.in_favour >= self.needed
            case VoteAnnulled():
                self.annulled.add(event.vote)
            case VoteOpened():
                repeats = any(matter in self.standing for matter in self._matters(vote))
                assert bool(event.repeat_reason) == repeats, "only a repeat asks for a reason"
                self._record_texts(vote)
            case VoteContinued():
                able = {*vote.frozen.roll} - self.gone | vote.ballots.keys()
                assert len(able) >= self.needed, "advised to go on with a vote that cannot pass"

    def _matters(self, vote: Vote) -> list[str]:
        match vote.about and vote.about.kind:
            case SubjectKind.AGENDA:
                return [PROGRAMME]
            case SubjectKind.CONSENT:
                return self.meeting.procedure.series[vote.about.of].together()
            case SubjectKind.AMENDMENT:
                return [f"amendment {vote.about.of}"]
            case SubjectKind.PROCEDURE:
                return (
                    self._matters(self.meeting.votes[vote.repeats]) if vote.repeats else [vote.id]
                )
        return [key for key, title in DRAFTS.items() if title in vote.title]

    def _record_texts(self, vote: Vote) -> None:
        numbers = {item: self.versions[item] for item in text_items(self.meeting, vote)}
        self.voted_versions[vote.id] = list(numbers.values())
        texts = (
            VoteText(item=item, document=1, version=n, number=n) for item, n in numbers.items()
        )
        if numbers:
            self.ask(HUB_ACTOR, RecordVoteTexts(vote=vote.id, texts=tuple(texts)))

    def _vote(self, vote: Vote) -> None:
        if vote.form is not Form.NAMED:
            return super()._vote(vote)
        choice = Choice.AGAINST if self.troubles and self.chance.random() < 0.4 else Choice.FOR
        for person in (one for one in vote.frozen.roll if one not in self.gone):
            self.ask(person, CastBallot(vote=vote.id, choice=choice))
        return None

    def leave(self, people: list[str]) -> None:
        self.attend(tuple(people), AttendanceKind.LEFT_EARLY)
        self.gone |= set(people)


def trouble(walk: TroubledSession) -> None:
    """Let something happen that nobody advised, while the sitting is open."""
    stage = walk.current and walk.current.stage
    if not (walk.troubles and walk.meeting.rooms[HALL].item):
        return
    if stage in (VoteStage.PREPARED, VoteStage.OPEN, VoteStage.CLOSED):
        often, kinds = (
            0.25,
            (people_leave, people_leave, new_version, detours.annulled, detours.taken_back),
        )
    else:
        often, kinds = 0.8, BETWEEN_VOTES
    if walk.chance.random() < often:
        walk.troubles -= 1
        walk.chance.choice(kinds)(walk)


def people_leave(walk: TroubledSession) -> None:
    """Two leave; or one more does, and one of the two restores the quorum."""
    here, away = [one for one in COUNCIL[1:] if one not in walk.gone], sorted(walk.gone)
    walk.leave(walk.chance.sample(here, 1 if away else 2))
    if away:
        walk.attend((away[0],), AttendanceKind.PRESENT)
        walk.gone.remove(away[0])


def new_version(walk: TroubledSession) -> None:
    walk.versions[walk.chance.choice(list(DRAFTS))] += 1


def reopened(walk: TroubledSession) -> None:
    over = [key for key, one in walk.meeting.items.items() if one.stage is ItemStage.FINISHED]
    walk.ask(walk.chair, ReopenItem(item=walk.chance.choice(over or [""]), reason="Xem lại"))


def repeated(walk: TroubledSession) -> None:
    vote = walk.chance.choice(list(walk.book) or [""])
    walk.ask(walk.chair, RepeatVote(vote=vote, on_paper=walk.chance.random() < 0.2))


def prepared_anew(walk: TroubledSession) -> None:
    """A decided draft may be put again, whichever item is under way."""
    item = walk.chance.choice(list(DRAFTS))
    walk.ask(
        walk.chair,
        PrepareVote(title=f"Thông qua dự thảo {DRAFTS[item]}", item=item, about=THE_DRAFT),
    )


def earlier_annulled(walk: TroubledSession) -> None:
    walk.ask(walk.chair, AnnulVote(vote=walk.chance.choice(list(walk.book) or [""]), reason="Nhầm"))


BETWEEN_VOTES = (
    *(reopened, repeated, prepared_anew, earlier_annulled) * 2,
    *(new_version, people_leave, detours.wrong_item, detours.listed, detours.amended),
    detours.other_matter,
)
