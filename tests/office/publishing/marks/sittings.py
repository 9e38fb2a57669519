"""Sends every command that has free text: in the open, and in both orders of a closed sitting."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from itertools import chain

from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, ReopenItem, StartItem
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange, WithdrawAgendaChange
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem, DropItem, MoveItem
from hub.meeting.base import HALL, HUB_ACTOR, Command
from hub.meeting.kinds import (
    AttendanceKind,
    Choice,
    Form,
    ItemKind,
    RequestKind,
    SceneKind,
    SeriesKind,
    SubjectKind,
)
from hub.meeting.media.admission import Admit, SendOut
from hub.meeting.media.call import AskToJoin
from hub.meeting.people import Group, Person, Role
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.election_results import RecordApproval
from hub.meeting.personnel.elections import (
    CloseCandidates,
    Nominate,
    PlanElection,
    WithdrawCandidate,
)
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheet_setup import PrepareConfidenceVote, PrepareRating
from hub.meeting.personnel.sheets import Excluded, LineTally, SheetLine, SheetMark
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import CapturePromise, RewordPromise, WithdrawPromise
from hub.meeting.questioning.question_groups import (
    AdoptGroups,
    ChangeGroup,
    DropGroup,
    ProposeGroup,
)
from hub.meeting.questioning.question_requests import RegisterQuestion, RegisterQuestionFor
from hub.meeting.questioning.question_rounds import CallRound
from hub.meeting.questioning.questions import AskInWriting, EnterQuestion
from hub.meeting.questioning.showing import ShowPromise
from hub.meeting.questioning.written_answers import DeferAnswer, ReceiveAnswer
from hub.meeting.rules.citations import Citation
from hub.meeting.rules.rule_book import ChangeRules
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import LeaveEarly, RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.group_rooms import RenameGroupRoom
from hub.meeting.sitting.hall import FollowMeeting, ShowScene
from hub.meeting.sitting.membership import AddPerson, ChangePerson, EndMandate
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.notices import CallSecretary, CallTechnician, SendMessage
from hub.meeting.sitting.rooms import AddRoom, HandOverPresiding, TakePresiding
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.sitting.session_changes import CorrectSession, CorrectSitting, SetConvener
from hub.meeting.sitting.sittings import (
    AddSitting,
    CloseSession,
    CloseSitting,
    ResumeSitting,
    SuspendSitting,
)
from hub.meeting.sitting.standby import RecordCopies
from hub.meeting.sitting.summaries import SendSummary
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.speaking.queue import RejectRequest
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.speaking.written_opinions import SendInWriting
from hub.meeting.state.election_state import Post
from hub.meeting.state.host_state import NoteKind
from hub.meeting.state.meeting import (
    Item,
    Meeting,
    Room,
    Seat,
    SeatPlan,
    Session,
    Sitting,
)
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from hub.meeting.state.vote_state import THE_DRAFT, Rule, Subject
from hub.meeting.votes.amendments import ProposeAmendment, WithdrawAmendment
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.corrections import ConfirmCorrection, EnterCorrection
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.series import DropSeries, Part, PrepareSeries
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY, people
from tests.hub.meeting.voting import with_subject
from tests.office.publishing.marked import Scene
from tests.office.publishing.marks.planting import mark, with_marks

# Each scene's items have ids that begin with its key.
SCENES = {Scene.OPEN: "mo", Scene.DOORS_FIRST: "cua", Scene.ITEM_FIRST: "muc"}
VOTERS = tuple(f"A{number}" for number in range(1, 15))
OTHERS = dict(zip(SCENES, (("A15", "A16"), ("A17", "A18"), ("A19", "A20")), strict=True))
GUEST, WHY, AMENDED = "I1", "Theo đề nghị", "sua-kin"
PARTS = {
    "nq": ("Nghị quyết về mức chi", ItemKind.DRAFT_RESOLUTION),
    "cv": ("Chất vấn", ItemKind.QUESTIONING),
    "to": ("Thảo luận tổ", ItemKind.GROUP_DISCUSSION),
    "ns": ("Công tác cán bộ", ItemKind.OTHER),
}


def session_plan(day: date) -> Plan:
    """Return a small council's session. Each scene's draft is the only part of a heading."""
    items = []
    for key in SCENES.values():
        items.append(Item(id=key, title="Phần việc", sitting="B1"))
        for part, (title, kind) in PARTS.items():
            facts = {"title": title, "kind": kind, "parent": key if part == "nq" else None}
            items.append(Item(id=f"{key}-{part}", sitting="B1", presenter="Ủy ban", **facts))
    items[1] = replace(items[1], resolution="Về mức chi")
    items.append(replace(items[1], id=AMENDED, parent=None))
    wanted = (*VOTERS, *chain(*OTHERS.values()), SECRETARY, CLERK, GUEST, "admin")
    listed = [it for it in people() if it.id in wanted]
    listed = [replace(it, title="Đại biểu", constituency="Đơn vị 1") for it in listed]
    about = {"name": "Kỳ họp thứ 32", "council": "HĐND tỉnh", "term": "XX", "number": "32"}
    about |= {"kind": "Thường lệ", "venue": "Hội trường", "starts": str(day), "ends": str(day)}
    hours = {"starts": f"{day}T08:00", "ends": f"{day}T11:30"}
    plan = Plan(
        session=Session(**about),
        sittings=(Sitting(id="B1", title="Sáng", **hours),),
        items=(*items, Item(id="het", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B1")),
        people=tuple(listed),
        groups=tuple(Group(id=f"G{number}", name=f"Tổ {number}") for number in range(1, 9)),
        rooms=(Room(id=HALL, name="Hội trường"),),
        seats=SeatPlan(width=2, height=2, seats=(Seat(id="s", label="1", section="A", x=1, y=1),)),
        office_holders=(OfficeHolder(person=GUEST, office="Giám đốc", body="Sở Y tế"),),
        issue_groups=(IssueGroup(id="de", title="Đê điều", respondents=(GUEST,)),),
        settings=Settings(agenda_change="reason"),  # each scene changes it after a vote
        presiding=CHAIR,
    )
    return with_marks(plan, Scene.OPEN)


class Script:
    """Holds a meeting. A subclass records its commands, and may do the office's part meanwhile."""

    meeting: Meeting
    scene, chair = Scene.OPEN, CHAIR

    def record(self, who: str, command: Command) -> None:
        raise NotImplementedError

    def hand_out(self, item: str) -> None:
        """Issue a document for an item, at this moment of the sitting."""

    def write_down(self, speech: str) -> None:
        """Store the text of a speech that has ended."""

    def look_in(self) -> None:
        """Let those who are shut out try their pages, just before the doors open."""

    def ask(self, who: str, *commands: Command) -> str:
        """Send commands with the scene's marks, and return the id of what the last one made."""
        for command in commands:
            made = self.meeting.next_id
            self.record(who, with_marks(command, self.scene))
        return made

    @property
    def key(self) -> str:
        return SCENES[self.scene]

    @property
    def day(self) -> str:
        return self.meeting.sittings["B1"].starts[:10]

    def open(self, present: tuple[str, ...]) -> None:
        roll = RecordAttendance(sitting="B1", people=present, kind=AttendanceKind.PRESENT)
        self.ask(CLERK, roll)
        self.ask(self.chair, OpenSitting(sitting="B1"))

    def close(self, item: str) -> None:
        self.ask(self.chair, StartItem(item=item), CloseSitting(sitting="B1"), CloseSession())

    @contextmanager
    def playing(self, scene: Scene, item: str) -> Iterator[None]:
        """Start an item and close the doors, in the scene's order. Then return to the open."""
        start, doors = StartItem(item=item), DecidePrivacy(sitting="B1", closed=True, reason=WHY)
        steps = {Scene.DOORS_FIRST: (doors, start), Scene.OPEN: (start,)}
        self.scene = scene
        self.ask(self.chair, *steps.get(scene, (start, doors)))
        yield
        if last := self.meeting.rooms[HALL].item:
            self.ask(self.chair, FinishItem(item=last))
        self.hand_out(item)  # in private, nobody gets the documents of the item under way
        if scene is Scene.ITEM_FIRST:  # the later one, so all of both is there
            self.look_in()
        if scene is not Scene.OPEN:
            self.ask(self.chair, replace(doors, closed=False))
        self.scene = Scene.OPEN

    def hold_session(self, *, all_open: bool = False) -> None:
        self.open(VOTERS)
        for scene in [Scene.OPEN] if all_open else SCENES:
            key = SCENES[scene]
            with self.playing(scene, f"{key}-nq"):
                self._debate(f"{key}-nq")
                self._decide(f"{key}-nq")
                self._question(f"{key}-cv")
                self._meet_in_groups(f"{key}-to")
                self._elect(f"{key}-ns")
                self._rate(f"{key}-ns")
                self._change_agenda()
                self._change_people()
                self._change_session()
                self._run_the_hall()
        if not all_open:
            self._amend_in_private()
        self.close("het")

    def hold_committee(self) -> None:
        """Hold a body's meeting of four items, which has notes and guests from a link."""
        meeting = self.meeting
        self.chair = meeting.rooms[HALL].presiding
        self.open(meeting.host.members)
        for scene, item in zip(SCENES, meeting.agenda, strict=False):
            with self.playing(scene, item):
                task = {"kind": NoteKind.CONCLUSION, "assignee": "Sở Tài chính", "due": self.day}
                self.ask(self.chair, WriteNote(item=item, text="Báo cáo số thu", **task))
                self.ask(HUB_ACTOR, AskToJoin(guest=f"khach-{item}", name="Lê An"))
        self.close(meeting.agenda[-1])

    def _amend_in_private(self) -> None:
        with self.playing(Scene.AMENDED, AMENDED):
            amendment = ProposeAmendment(item=AMENDED, text="Bỏ khoản 2", person="A5")
            self._voted(about=Subject(kind=SubjectKind.AMENDMENT, of=self.ask(CLERK, amendment)))
        self.ask(CHAIR, StartItem(item=AMENDED))
        self._adopt(AMENDED)

    def _voted(self, **more: object) -> str:
        """Adopt something by a show of hands."""
        vote = self.ask(
            CLERK, with_subject(PrepareVote(title="Biểu quyết", form=Form.HANDS, **more))
        )
        self.ask(CHAIR, OpenVote(vote=vote, repeat_reason=WHY))
        hands = EnterHands(vote=vote, in_favour=len(VOTERS), against=0, abstain=0)
        self.ask(SECRETARY, ConfirmCount(vote=vote, entry=self.ask(CLERK, hands)))
        self.ask(CHAIR, DeclareResult(vote=vote))
        return vote

    def _adopt(self, item: str) -> None:
        """Adopt a draft by name. The clerk enters one delegate's choice."""
        vote = self.ask(
            CLERK,
            PrepareVote(title="Thông qua nghị quyết", item=item, about=THE_DRAFT, rule=self.key),
        )
        self.ask(CHAIR, OpenVote(vote=vote))
        for who in VOTERS[:-1]:
            self.ask(who, CastBallot(vote=vote, choice=Choice.FOR))
        entry = EnterCorrection(vote=vote, person=VOTERS[-1], choice=Choice.FOR, reason=WHY)
        self.ask(SECRETARY, ConfirmCorrection(vote=vote, correction=self.ask(CLERK, entry)))
        self.ask(CHAIR, CloseVote(vote=vote), DeclareResult(vote=vote))

    def _end_speech(self) -> None:
        speech = self.meeting.rooms[HALL].speech.id
        self.ask(CHAIR, EndSpeech(speech=speech))
        self.write_down(speech)

    def _debate(self, item: str) -> None:
        self.ask(CHAIR, OpenRegistration(), GiveFloorTo(person="A5", kind=RequestKind.EXPLANATION))
        self._end_speech()
        self.ask(CHAIR, RejectRequest(request=self.ask(CLERK, AskFor(person="A6")), reason=WHY))
        self.ask("A7", SendInWriting(text="Cần nâng mức chi", item=item))

    def _decide(self, item: str) -> None:
        amendment = ProposeAmendment(item=item, text="Bỏ khoản 2", place="Điều 3", body="Ban")
        dropped = self.ask(CLERK, replace(amendment, text="Bỏ khoản 1"))
        self.ask(CLERK, WithdrawAmendment(amendment=dropped, reason=WHY))
        self._voted(about=Subject(kind=SubjectKind.AMENDMENT, of=self.ask(CLERK, amendment)))
        parts = {"kind": SeriesKind.ISSUES, "parts": (Part(title="Mức chi"),)}
        series = self.ask(CLERK, PrepareSeries(title="Từng vấn đề", item=item, **parts))
        self._voted(about=Subject(kind=SubjectKind.ISSUE, of=series, part="1"))
        self.ask(CLERK, DropSeries(series=series, reason=WHY))
        own = {"numerator": 1, "denominator": 2, "at_least": False, "citation": "Điều 1"}
        rules = (*self.meeting.rules, Rule(id=self.key, name="Quá nửa", **own))
        self.ask(CHAIR, ChangeRules(rules=rules, reason=WHY))
        self.ask(CHAIR, AnnulVote(vote=self._voted(item=item), reason=WHY))
        self._adopt(item)

    def _question(self, item: str) -> None:
        asked = f"A{9 + list(SCENES).index(self.scene)}"
        self.ask(CLERK, ListOfficeHolder(person=asked, office="Giám đốc", body="Sở Y tế"))
        group = {"title": "Nước sạch", "respondents": (asked,)}
        kept = self.ask(CLERK, ProposeGroup(**group, item=item))
        dropped = self.ask(CLERK, ProposeGroup(**group | {"title": "Rác thải"}))
        self.ask(CHAIR, AdoptGroups(groups=(kept, dropped), decision=WHY))
        self.ask(CLERK, ChangeGroup(group=kept, **group, item=item, reason=WHY))
        self.ask(CLERK, DropGroup(group=dropped, reason=WHY))
        self.ask(CHAIR, StartItem(item=item), OpenRegistration())
        words = {"topic": "Nước sạch", "text": "Bao giờ có?"}
        self.ask("A3", AskInWriting(to=asked, **words))
        self.ask(CLERK, EnterQuestion(person="A4", to=asked, **words))
        self.ask("A5", RegisterQuestion(**words))
        self.ask(CLERK, RegisterQuestionFor(person="A6", **words))
        *_, answered, deferred = self.meeting.questioning.questions
        self.ask(CHAIR, CallRound(questions=(answered, deferred)))
        for request in self.meeting.rooms[HALL].queue:
            self.ask(CHAIR, GiveFloor(request=request))
            self._end_speech()
        self.ask(CHAIR, GiveAnswer(question=answered))
        promise = {"answer": self.meeting.rooms[HALL].speech.request, "body": "Sở Y tế"}
        *_, slip, reworded = [
            self.ask(SECRETARY, CapturePromise(text=text, **promise))
            for text in ("Sẽ lắp ống", "Ghi nhầm", "Sẽ xây bể")
        ]
        self.ask(SECRETARY, WithdrawPromise(promise=slip, reason=WHY))
        self.ask(SECRETARY, RewordPromise(promise=reworded, text="Xây bể", body="Sở", reason=WHY))
        self.ask(CHAIR, ShowPromise(promise=reworded))
        self._end_speech()
        self.ask(CHAIR, DeferAnswer(question=deferred))
        day = self.meeting.questioning.questions[deferred].answer.questioned
        self.ask(CLERK, ReceiveAnswer(question=deferred, day=day, document="12/SYT"))

    def _meet_in_groups(self, item: str) -> None:
        room, number = f"to-{self.key}", list(SCENES).index(self.scene) + 4
        leader, groups = f"A{number}", (f"G{number}",)
        self.ask(CLERK, AddRoom(id=room, name="Tổ", kind="group", presiding=leader, groups=groups))
        self.ask(CLERK, RenameGroupRoom(room=room, name="Tổ miền núi"))
        summary = SendSummary(room=room, item=item, points=("Đồng ý",), opinions=1)
        self.ask(leader, StartItem(room=room, item=item), FinishItem(room=room, item=item), summary)

    def _elect(self, item: str) -> None:
        self.ask(CHAIR, StartItem(item=item))
        post = Post(id="ct", name="Ủy viên", proposer="Chủ tịch", approved_by="Thủ tướng")
        election = self.ask(CLERK, PlanElection(title="Bầu ủy viên", posts=(post,), item=item))
        named = Nominate(election=election, post="ct", name="An", posts="Giám đốc", by="Chủ tịch")
        self.ask(CLERK, named, replace(named, name="Bình"))
        chosen, gone = self.meeting.elections[election].candidates
        self.ask(CLERK, WithdrawCandidate(election=election, candidate=gone, reason=WHY))
        agreed = self._voted(about=Subject(kind=SubjectKind.PROCEDURE))
        self.ask(CLERK, CloseCandidates(election=election, vote=agreed))
        self.ask(CLERK, ChooseCommittee(members=VOTERS[-3:], vote=agreed))
        ballot = PrepareElection(title="Bầu", election=election, parts=("ct",))
        self._counted(ballot, SheetMark.CHOSEN, SheetMark.NOT_CHOSEN)
        approval = {"candidate": chosen, "document": "123/QĐ-TTg", "date": self.day}
        self.ask(CLERK, RecordApproval(election=election, **approval))

    def _rate(self, item: str) -> None:
        sheet = {"item": item, "form": Form.PAPER, "persons": (SheetLine(name="Hà", posts="Ban"),)}
        sheet["excluded"] = (Excluded(name="Sơn", posts="Ban", reason=WHY),)
        rating = PrepareRating(title="Lấy phiếu", **sheet)
        self._counted(rating, SheetMark.HIGH, SheetMark.CONFIDENCE, SheetMark.LOW)
        vote = PrepareConfidenceVote(title="Bỏ phiếu", **sheet)
        self._counted(vote, SheetMark.CONFIDENCE, SheetMark.NO_CONFIDENCE)

    def _counted(self, ballot: Command, choice: SheetMark, *others: SheetMark) -> None:
        vote, everybody = self.ask(CLERK, ballot), len(VOTERS)
        self.ask(CHAIR, OpenVote(vote=vote))
        figures = dict.fromkeys(("issued", "returned", "valid"), everybody)
        lines = (LineTally(counts={choice: everybody} | dict.fromkeys(others, 0)),)
        count = EnterSheets(vote=vote, invalid=0, lines=lines, **figures)
        self.ask(CLERK, count)
        self.ask(SECRETARY, count, ConfirmSheets(vote=vote))
        self.ask(CHAIR, DeclareResult(vote=vote))

    def _change_agenda(self) -> None:
        added, changed = f"{self.key}-them", f"{self.key}-sua"
        words = {"title": "Việc thêm", "presenter": "Ban", "resolution": "Về phí", "reason": WHY}
        for item in (added, changed):
            self.ask(CHAIR, InsertItem(item_id=item, sitting="B1", **words))
        self.ask(CHAIR, ChangeItem(item=changed, **words))
        self.ask(CHAIR, MoveItem(item=changed, before=added, reason=WHY))
        self.ask(CHAIR, DropItem(item=added, reason=WHY), ReopenItem(item=added, reason=WHY))
        self.hand_out(added)
        retitled = ChangeItem(item=changed, title="Việc khác")
        proposal = ProposeAgendaChange(alterations=(retitled,), reason=WHY)
        self.ask(CLERK, WithdrawAgendaChange(proposal=self.ask(CLERK, proposal), reason=WHY))
        self._voted(about=Subject(kind=SubjectKind.AGENDA, of=self.ask(CLERK, proposal)))

    def _change_people(self) -> None:
        facts = {"name": "Lê Hà", "title": "Đại biểu", "constituency": "Đơn vị 2"}
        new = Person(id=self.key, mandate=True, roles=(Role.DELEGATE,), **facts)
        self.ask(CLERK, AddPerson(person=new, reason=WHY))
        was = self.meeting.people[new.id]
        self.ask(CLERK, ChangePerson(was=was, person=replace(was, title="Trưởng ban"), reason=WHY))
        self.ask(CLERK, EndMandate(person=new.id, reason=WHY))
        late, away = OTHERS[self.scene]
        roll = RecordAttendance(sitting="B1", people=(late,), kind=AttendanceKind.LATE, reason=WHY)
        self.ask(CLERK, roll, replace(roll, people=(away,), kind=AttendanceKind.ABSENT_EXCUSED))
        self.ask(late, LeaveEarly(sitting="B1", reason=WHY))

    def _change_session(self) -> None:
        hours = {"starts": f"{self.day}T14:00", "ends": f"{self.day}T17:00"}
        self.ask(CHAIR, AddSitting(title="Chiều", reason=WHY, **hours))
        # Each correction keeps the earlier marks, which would otherwise be shown nowhere.
        venue = f"{self.meeting.session.venue} {mark('CorrectSession.details', self.scene)}"
        title = f"{self.meeting.sittings['B1'].title} {mark('CorrectSitting.details', self.scene)}"
        self.ask(CLERK, CorrectSession(details={"venue": venue}, reason=WHY))
        self.ask(CLERK, CorrectSitting(sitting="B1", details={"title": title}, reason=WHY))
        self.ask(HUB_ACTOR, SetConvener(reason=WHY))
        cited = {"vote_duration": Citation("Điều 5")}
        self.ask(CHAIR, ChangeSettings(changes={}, citations=cited, reason=WHY))

    def _run_the_hall(self) -> None:
        caller = VOTERS[-1 - list(SCENES).index(self.scene)]
        self.ask(caller, CallSecretary(text="Xin tài liệu"), CallTechnician(text="Hỏng máy"))
        self.ask(CHAIR, SendMessage(text="Mời lên bàn", to=("A5",)))
        self.ask(CHAIR, ShowScene(kind=SceneKind.NOTICE, text="Giữ trật tự"), FollowMeeting())
        self.ask(CHAIR, SuspendSitting(sitting="B1", reason=WHY), ResumeSitting(sitting="B1"))
        self.ask("A2", TakePresiding(reason=WHY), HandOverPresiding(to=CHAIR))
        place = f"cau-{self.key}"
        self.ask(CLERK, AddRoom(id=place, name="Điểm cầu", kind="remote", joins=HALL))
        self.ask(CHAIR, Admit(places=(place,)), SendOut(places=(place,), reason=WHY))
        self.ask(HUB_ACTOR, RecordCopies(two=True), RecordCopies(two=False, reason=WHY))
