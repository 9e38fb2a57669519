"""Random meetings with closed periods, leavers, substitutes, amendments and questioning.

Every typed text is a unique mark. The meeting keeps its own list of what the public has heard,
without asking the product.
"""

from collections import Counter
from contextlib import suppress
from itertools import count

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting import views
from hub.meeting.agenda.agenda import FinishItem, ItemStarted, StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, ItemKind, RequestKind, SubjectKind
from hub.meeting.people import Person, Role
from hub.meeting.questioning.promises import CapturePromise, RewordPromise, WithdrawPromise
from hub.meeting.questioning.question_groups import AdoptGroups
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.membership import AddPerson, EndMandate
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.floor import FloorGiven, GiveFloorTo
from hub.meeting.state.host_state import NoteKind
from hub.meeting.state.meeting import Item
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.vote_end import CloseVote, VoteClosed
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult, ResultDeclared
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, VoteOpened
from hub.meeting.votes.votes import OVER
from tests.chair_console.gold import detours
from tests.chair_console.gold.troubled import DRAFTS, TroubledSession, repeated
from tests.chair_console.gold.walk import OFFICE
from tests.hub.meeting.hosted import body, hosted
from tests.hub.meeting.sentences import DELEGATES, people

SITTING, QUESTIONING = "B1", "questions"
MEMBERS = DELEGATES[:9]
RESPONDENT, ABSENTEE, SUBSTITUTE = "A2", "A9", "S9"


class EventfulSession(TroubledSession):
    def __init__(self, key, chance):
        self.numbers = count(100)
        self.closed = False
        self.private = set()  # marks that the public never heard
        self.members, self.left, self.joined = set(MEMBERS), set(), set()
        self.heard = Counter()  # the public seconds of each speech
        self.asked = {}  # the speech that asked each question
        self.promises = {}  # the last public wording of each
        self.private_votes = set()
        self.public_items = set()
        self.ballots = []  # what tablets showed, with the amendments adopted and not adopted
        super().__init__(key, chance)
        self.excuse = self.mark()
        self.attend(tuple(MEMBERS[:-1]), AttendanceKind.PRESENT)
        self.ask(
            OFFICE,
            RecordAttendance(
                sitting=SITTING,
                people=(ABSENTEE,),
                kind=AttendanceKind.ABSENT_EXCUSED,
                reason=self.excuse,
            ),
        )
        substitute = Person(
            id=SUBSTITUTE, name="Lò Thay", roles=(Role.BEHALF,), represents=ABSENTEE
        )
        self.ask(OFFICE, AddPerson(person=substitute))
        self.attend((SUBSTITUTE,), AttendanceKind.BEHALF)
        self.ask(self.chair, OpenSitting(sitting=SITTING))

    def make_plan(self, chance):
        usual = super().make_plan(chance)
        item = Item(id=QUESTIONING, title="Chất vấn", kind=ItemKind.QUESTIONING, sitting=SITTING)
        return replace(
            usual,
            people=tuple(one for one in people() if one.id in MEMBERS),
            items=(*usual.items[:-4], item, *usual.items[-4:]),
            office_holders=(OfficeHolder(person=RESPONDENT, office="Giám đốc", body="Sở Y tế"),),
            issue_groups=(
                IssueGroup(id="n1", title="Y tế", respondents=(RESPONDENT,), item=QUESTIONING),
            ),
        )

    def play(self):
        self.ask(self.chair, AdoptGroups(groups=("n1",), decision="Nhất trí"))
        self.troubles = 60
        return self.to_the_end(incident, most=400)

    @property
    def needed(self):
        return len(self.members) // 2 + 1

    @property
    def hall(self):
        return self.meeting.rooms[HALL]

    def name(self, person):
        return self.meeting.people[person].name

    def mark(self):
        mark = f"Mark{next(self.numbers)}"
        if self.closed:
            self.private.add(mark)
        return mark

    def backbencher(self):
        return self.chance.choice(sorted(self.members - {*MEMBERS[:3], ABSENTEE}))

    def after(self, seconds):
        if self.hall.speech and not self.closed:
            self.heard[self.hall.speech.id] += seconds
        return super().after(seconds)

    def _note(self, event):
        super()._note(event)
        if isinstance(event, ItemStarted | FloorGiven | VoteOpened) and not self.closed:
            self.public_items.add(self.hall.item)
        if isinstance(event, FloorGiven):
            self._note_speech(self.meeting.requests[self.hall.speech.request])
        if self.closed and isinstance(event, VoteOpened | VoteClosed | ResultDeclared):
            self.private_votes.add(self.current.id)
        if isinstance(event, VoteOpened):
            self._note_ballot(self.current)

    def _note_speech(self, request):
        if request.kind is RequestKind.QUESTION:
            self.asked[request.question] = self.hall.speech.id
        if request.question and not self.closed:
            self.private.discard(self.meeting.questioning.questions[request.question].topic)

    def _note_ballot(self, vote):
        amendments = self.meeting.procedure.amendments
        if vote.about and vote.about.kind is SubjectKind.AMENDMENT:
            if not self.closed:
                self.private.discard(amendments[vote.about.of].text)
            return
        adopted = {
            one.text: self.book.get(self.standing.get(f"amendment {one.id}"), ((), False))[1]
            for one in amendments.values()
            if one.item in self._matters(vote)
        }
        tablet = views.ViewContext(self.meeting, HALL, ViewerKind.FLOOR)
        listed = views.part_json("vote", tablet).get("amendments", ())
        texts = views.part_json("proceedings", tablet).get("amendments", {})
        self.ballots.append(({texts[one["id"]]["text"] for one in listed}, adopted))


class EventfulCommittee(EventfulSession):
    """Has no gold key: its chair hears remarks on each draft, concludes, and calls a vote."""

    def make_plan(self, chance):
        self.remarks = {}  # the speaker and item of each public remark
        self.conclusions = {}  # the item of each public conclusion
        usual = hosted(body(last=len(MEMBERS)))
        items = (replace(usual.items[0], id=key, title=title) for key, title in DRAFTS.items())
        return replace(usual, items=tuple(items), sittings=usual.sittings[:1])

    def play(self):
        for item, title in DRAFTS.items():
            self.ask(self.chair, StartItem(item=item))
            before_closing = None
            for step in self.chance.choices(IN_COMMITTEE, k=8):
                if self.closed and before_closing is None:
                    before_closing = dict(self.remarks)
                with suppress(UserError):
                    step(self.after(3))
            if self.closed and before_closing is not None:  # it is decided in private
                self.remarks = before_closing  # a later note may tell of what was said there
            text = self.after(3).mark()
            self.ask(OFFICE, WriteNote(text=text, kind=NoteKind.CONCLUSION, item=item))
            if not self.closed:
                self.conclusions[text] = item
            self.ask(
                self.chair, PrepareVote(title=f"Thông qua {title}", item=item, about=THE_DRAFT)
            )
            self.ask(self.chair, OpenVote(vote=self.current.id))
            self._vote(self.current)
            with suppress(UserError):  # the last ballot may have closed it
                self.ask(self.chair, CloseVote(vote=self.current.id))
            self.after(3).ask(self.chair, DeclareResult(vote=self.current.id))
            self.ask(self.chair, FinishItem(item=item))
        self.after(3).ask(self.chair, CloseSitting(sitting=SITTING))
        return self


def incident(walk):
    if not (walk.troubles and walk.hall.item):
        return
    if walk.hall.item == QUESTIONING:
        answering = walk.hall.speech and walk.hall.speech.kind is RequestKind.ANSWER
        kinds = IN_AN_ANSWER if answering else IN_QUESTIONING
        if walk.hall.registration and not walk.meeting.questioning.questions:
            first_questions(walk)
    elif walk.current and walk.current.stage not in OVER:
        kinds = (switch_privacy, *[None] * 9)
    else:
        kinds = BETWEEN_VOTES
    for kind in filter(None, walk.chance.choices(kinds, k=2)):
        walk.troubles = max(0, walk.troubles - 1)
        with suppress(UserError):
            kind(walk.after(3))


def switch_privacy(walk):
    walk.ask(walk.chair, DecidePrivacy(sitting=SITTING, closed=not walk.closed, reason="Mật"))
    walk.closed = not walk.closed


def speech(walk):
    walk.ask(walk.chair, GiveFloorTo(person=walk.backbencher()))


def question(walk):
    walk.ask(walk.backbencher(), RegisterQuestion(topic=walk.mark()))


def first_questions(walk):
    for _ in range(6):
        with suppress(UserError):
            question(walk)


def promise(walk):
    text, answer = walk.mark(), walk.hall.speech.request if walk.hall.speech else ""
    walk.ask(OFFICE, CapturePromise(answer=answer, text=text))
    if not walk.closed:
        walk.promises[str(walk.meeting.number)] = text


def reword_promise(walk):
    key, text = walk.chance.choice([*walk.promises] or [""]), walk.mark()
    walk.ask(OFFICE, RewordPromise(promise=key, text=text, body="Sở Y tế", reason=walk.mark()))
    if not walk.closed:
        walk.promises[key] = text


def withdraw_promise(walk):
    key = walk.chance.choice([*walk.promises, ""])
    walk.ask(OFFICE, WithdrawPromise(promise=key, reason=walk.mark()))
    if not walk.closed:
        del walk.promises[key]


def amend(walk):
    item = walk.chance.choice(list(DRAFTS))
    walk.ask(OFFICE, ProposeAmendment(item=item, text=walk.mark(), body="Ban Pháp chế"))


def annul(walk):
    vote = walk.chance.choice([*walk.book] or [""])
    walk.ask(walk.chair, AnnulVote(vote=vote, reason=walk.mark()))


def leave_office(walk):
    if len(walk.left) < 2:
        person = walk.backbencher()
        walk.ask(OFFICE, EndMandate(person=person, reason=walk.mark()))
        walk.members.remove(person)
        walk.left.add(person)


def take_office(walk):
    person = Person(id="N1", name="Hà Mới", mandate=True, roles=(Role.DELEGATE,))
    walk.ask(OFFICE, AddPerson(person=person, reason=walk.mark()))
    walk.attend((person.id,), AttendanceKind.PRESENT)
    walk.members.add(person.id)
    walk.joined.add(person.id)


def remark(walk):
    speaker, text = walk.chance.choice(("A2", "A3", "K1", SUBSTITUTE)), walk.mark()
    walk.ask(OFFICE, WriteNote(text=text, item=walk.hall.item, speaker=speaker))
    if not walk.closed:
        walk.remarks[text] = speaker, walk.hall.item


IN_QUESTIONING = (
    *(switch_privacy, question, reword_promise, None, None) * 5,
    *(withdraw_promise, leave_office, detours.ended_early),
)
IN_AN_ANSWER = (promise, promise, promise, switch_privacy, reword_promise)
BETWEEN_VOTES = (
    *(switch_privacy, amend) * 3,
    *(speech, annul, repeated, leave_office, take_office, reword_promise, withdraw_promise),
)
IN_COMMITTEE = (remark, remark, remark, speech, switch_privacy, leave_office, annul)
