"""What the desk and the delegates take back during a sitting."""

from hub.meeting.agenda.agenda_versions import ProposeAgendaChange, WithdrawAgendaChange
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.kinds import SeriesKind
from hub.meeting.personnel.elections import Nominate, PlanElection, WithdrawCandidate
from hub.meeting.questioning.office_holders import ListOfficeHolder, UnlistOfficeHolder
from hub.meeting.questioning.promises import CapturePromise, WithdrawPromise
from hub.meeting.questioning.question_groups import DropGroup, ProposeGroup
from hub.meeting.questioning.questions import AskInWriting, WithdrawQuestion
from hub.meeting.sitting.notes import RemoveNote, WriteNote
from hub.meeting.sitting.notices import RetireNotice, SendMessage
from hub.meeting.speaking.floor import GiveFloor
from hub.meeting.speaking.microphones import CloseMicrophone, OpenMicrophone
from hub.meeting.speaking.room_requests import AskInRoom, WithdrawInRoom
from hub.meeting.speaking.speakers import AskToSpeak, WithdrawRequest
from hub.meeting.speaking.undo import Undo
from hub.meeting.state.election_state import Post
from hub.meeting.votes.amendments import ProposeAmendment, WithdrawAmendment
from hub.meeting.votes.series import DropSeries, Part, PrepareSeries, PutBack, TakeOut
from tests.twins.case import CHAIR, DELEGATE, Case, Stays
from tests.twins.chores import PUBLISHING, publish_session

ON_RECORD = "it was said in the sitting, and stays on record as withdrawn"
NO_TWINS = {
    **dict.fromkeys(
        (
            *("CloseCandidates", "CloseDebate", "CloseRegistration", "CloseSession"),
            *("CloseSitting", "CloseVote", "CloseVoteByClock", "EndCall", "EndGroupDiscussions"),
            *("EndSpeech", "LeaveCall", "LeaveEarly", "ResumeClock", "ResumeSitting"),
        ),
        "the next step of a sitting, which takes nothing back",
    ),
    **dict.fromkeys(
        ("DropEncryptedBallot", "DropSecretBallot", "DropSheet"), "puts a ballot into the box"
    ),
}


class WithdrawnRequest(Case):
    takes_back = ("WithdrawRequest",)
    stays = (
        Stays("the journal is longer", "/office/sessions/1/", r"\d+ sự kiện|Mã đối chiếu"),
        Stays("the journal is longer", PUBLISHING, "có diễn biến mới"),
    )

    def do(self):
        self.request = self.create(AskToSpeak(), DELEGATE)

    def follow(self):
        publish_session(self)

    def take_back(self):
        self.command(WithdrawRequest(request=self.request), DELEGATE)


class WithdrawnRemoteRequest(Case):
    takes_back = ("WithdrawInRoom",)

    def do(self):
        people = self.meeting().people.values()
        self.person = next(it.id for it in people if it.room == "DS" and it.mandate)
        self.request = self.create(AskInRoom(person=self.person, room="DS"), "DC01")

    def take_back(self):
        self.command(WithdrawInRoom(person=self.person, request=self.request, room="DS"), "DC01")


class ClosedMicrophone(Case):
    takes_back = ("CloseMicrophone",)

    def do(self):
        self.command(OpenMicrophone(), "HG004")

    def take_back(self):
        self.command(CloseMicrophone(), "HG004")


class UndoneFloor(Case):
    takes_back, at_once = ("Undo",), True
    stays = (
        Stays("the speaker's clock stood meanwhile", "screen:1/floor", "^.speech: id=968"),
        Stays("the act before can no longer be undone", "screen:1/desk", r"^.undo|HG022: used=0,"),
    )

    def do(self):
        self.command(GiveFloor(request=self.meeting().rooms["hall"].queue[0]))

    def take_back(self):
        self.command(Undo(number=self.meeting().rooms["hall"].undoable.number), CHAIR)


class RetiredMessage(Case):
    takes_back = ("RetireNotice",)

    def do(self):
        self.notice = self.create(SendMessage(text=self.words))

    def take_back(self):
        self.command(RetireNotice(notice=self.notice), CHAIR)


class RemovedNote(Case):
    takes_back = ("RemoveNote",)

    def prepare(self):
        with self.sitting(5) as sitting:
            sitting.open()

    def do(self):
        self.note = self.create(WriteNote(text=self.words, item="1"), session=5)

    def take_back(self):
        self.command(RemoveNote(note=self.note), session=5)


class WithdrawnAgendaChange(Case):
    takes_back = ("WithdrawAgendaChange",)
    stays = (Stays(ON_RECORD, "screen:1/versions", "MARK.*outcome=withdrawn|proposals_order"),)

    def do(self):
        retitled = ChangeItem(item="i50", title=self.words)
        self.proposal = self.create(ProposeAgendaChange(alterations=(retitled,), reason=self.words))

    def take_back(self):
        self.command(WithdrawAgendaChange(proposal=self.proposal, reason=self.words))


class WithdrawnAmendment(Case):
    takes_back = ("WithdrawAmendment",)
    stays = (
        Stays(ON_RECORD, "screen:1/proceedings", "MARK.*outcome=withdrawn|amendments_order"),
        Stays(ON_RECORD, "/office/sessions/1/minutes", "MARK.*đã được rút"),
    )

    def do(self):
        self.amendment = self.create(ProposeAmendment(item="i42", text=self.words), DELEGATE)

    def take_back(self):
        self.command(WithdrawAmendment(amendment=self.amendment, reason=self.words), DELEGATE)


class DroppedSeries(Case):
    takes_back = ("DropSeries",)

    def do(self):
        issues = {"title": self.words, "parts": (Part(title=self.words),), "item": "i42"}
        self.series = self.create(PrepareSeries(kind=SeriesKind.ISSUES, **issues))

    def take_back(self):
        self.command(DropSeries(series=self.series, reason=self.words))


class DraftPutBack(Case):
    takes_back = ("PutBack",)

    def prepare(self):
        self.series = list(self.meeting().procedure.series)[-1]

    def do(self):
        self.command(TakeOut(series=self.series, part="1"), DELEGATE)

    def take_back(self):
        self.command(PutBack(series=self.series, part="1"), DELEGATE)


class WithdrawnCandidate(Case):
    takes_back = ("WithdrawCandidate",)
    stays = (Stays(ON_RECORD, "screen:1/elections", r"withdrawn=.*MARK|\.order: "),)

    def prepare(self):
        post = Post(id="member", name="Ủy viên UBND tỉnh")
        self.election = self.create(PlanElection(title="Bầu bổ sung", posts=(post,)))

    def do(self):
        nominee = Nominate(election=self.election, post="member", name=self.words, by="Chủ tịch")
        self.candidate = self.create(nominee)

    def take_back(self):
        ids = {"election": self.election, "candidate": self.candidate}
        self.command(WithdrawCandidate(**ids, reason=self.words))


class UnlistedOfficeHolder(Case):
    takes_back = ("UnlistOfficeHolder",)

    def do(self):
        self.command(ListOfficeHolder(person="KM05", office="Giám đốc", body=self.words))

    def take_back(self):
        self.command(UnlistOfficeHolder(person="KM05"))


class DroppedIssueGroup(Case):
    takes_back = ("DropGroup",)

    def do(self):
        self.group = self.create(ProposeGroup(title=self.words, respondents=("KM01",)))

    def take_back(self):
        self.command(DropGroup(group=self.group, reason=self.words))


class WithdrawnQuestion(Case):
    takes_back = ("WithdrawQuestion",)
    stays = (
        Stays(ON_RECORD, "/my$|/office/sessions/1/questioning", "MARK.*Đã rút|^(9|10)$"),
        Stays(ON_RECORD, "screen:1/questions", "MARK.*stage=withdrawn|^.order: "),
        Stays("minutes that quoted it wait for a new edition", "portal:", "minutes|Biên bản"),
    )

    def do(self):
        question = AskInWriting(to="KM01", topic=self.words, text=self.words)
        self.question = self.create(question, DELEGATE)

    def take_back(self):
        self.command(WithdrawQuestion(question=self.question), DELEGATE)


class WithdrawnPromise(Case):
    takes_back = ("WithdrawPromise",)
    stays = (
        Stays(ON_RECORD, "screen:1/questions", "withdrawn=.*MARK|promises_order"),
        Stays("new minutes need a review", "/office$", r"nay được sửa|^\d+ việc ,"),
        Stays("new minutes need a review", "/office/.*publishing", "chưa công khai|Đang công khai"),
    )

    def do(self):
        answer = next(it.id for it in self.meeting().requests.values() if it.kind == "answer")
        self.promise = self.create(CapturePromise(answer=answer, text=self.words))

    def take_back(self):
        self.command(WithdrawPromise(promise=self.promise, reason=self.words))
