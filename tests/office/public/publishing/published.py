"""A session with everything that may be public and much that may not, and its publishing.

`published(public.street.house)` gives a portal's test a public session 1. Every word that must
stay inside begins with `PLANTED`.
"""

from functools import cache

from msgspec.structs import replace

from hub.batch import EMPTY_CHECKPOINT, Batch
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, Command
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import CapturePromise, WithdrawPromise
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.questioning.question_rounds import CallRound
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from office.decisions.record.account import Account
from office.kit.changes import change
from office.kit.jobs import Job
from office.public.publishing import editions
from office.public.publishing.sessions import public
from office.public.publishing.sessions.choices import Choice
from office.public.publishing.sessions.jobs import draft_of
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY, START, people, plan
from tests.office.backoffice import BackOffice
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.archive.sessions import ITEMS, RESOLUTION, SAID, Held, spoken
from tests.office.sessions.documents.papers import Papers

PLANTED = "zz"
ASKED = "Bao giờ bốn xóm ven sông có nước sạch?"
PROMISED = "Cuối tháng 10 cả bốn xóm sẽ có nước sạch."
DOCUMENT = "Tờ trình về mức hỗ trợ sau bão"
QUESTIONING = Item(id="cv", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B1")


class Planted(Held):
    """Planned; `sit` holds it. Item "kin" is heard in private, and "mat" is to be a secret."""

    def __init__(self, day: str = "2026-12-08", **settings: object) -> None:
        self.batch, self.boxes, self.now, self.speeches = Batch(EMPTY_CHECKPOINT, {}), {}, START, {}
        self.states: list[Meeting] = []  # after each command
        staff = tuple(
            replace(it, name="Lê zznhanvien") if it.id == CLERK else it for it in people()
        )
        staff = tuple(
            replace(it, constituency="Đơn vị số 2") if it.id == "A7" else it for it in staff
        )
        made = plan(
            items=(*ITEMS[:2], QUESTIONING, *ITEMS[2:]),
            people=staff,
            sittings=tuple(
                replace(it, starts=day + it.starts[10:], ends=day + it.ends[10:])
                for it in plan().sittings
            ),
            settings=Settings(secret_electronic=True, **settings),
        )
        days = {"starts": day, "ends": day, "venue": "Hội trường tỉnh"}
        self.ask(HUB_ACTOR, PlanSession(plan=replace(made, session=replace(made.session, **days))))

    def ask(self, who: str, *commands: Command, room: str = HALL) -> str:
        made = super().ask(who, *commands, room=room)
        self.states.append(self.meeting)
        return made

    def sit(self) -> Planted:
        self.opened()
        ill = {"kind": AttendanceKind.ABSENT_EXCUSED, "reason": "Ốm zzbenh"}
        self.ask(CLERK, RecordAttendance(sitting="B1", people=("A85",), **ill))
        self.discussed("mo", "A2", "Kính thưa các vị đại biểu.")
        self.ask(CHAIR, DeclareResult(vote=self.counted(self.secret())))
        self.discussed("nq", "A5", SAID)
        self.ask(CHAIR, AnnulVote(vote=self.voting(title="Nhầm zzhuy"), reason="Nhầm zzlydo"))
        self.decided("nq", RESOLUTION)
        self.questioned()
        self.guarded()
        self.discussed("het", "A2", "Xin trân trọng cảm ơn.")
        self.ask(CHAIR, CloseSitting(sitting="B1"), CloseSession())
        return self

    def questioned(self) -> None:
        office = {"office": "Giám đốc Sở Nông nghiệp", "body": "Sở Nông nghiệp"}
        self.ask(CLERK, ListOfficeHolder(person="I1", **office))
        self.ask(CLERK, ProposeGroup(title="Chưa duyệt zzdexuat", respondents=("I1",)))
        group = self.ask(CLERK, ProposeGroup(title="Nước sạch", respondents=("I1",), item="cv"))
        self.ask(CHAIR, AdoptGroups(groups=(group,), decision="Theo zzquyetdinh"))
        self.ask(CHAIR, StartItem(item="cv"), OpenRegistration())
        self.ask("A30", AskInWriting(to="I1", topic="Kè zzphieu", text="Vì sao zzvanban?"))
        self.ask("A5", RegisterQuestion(topic="Nước sạch ven sông", text="Nháp zzghichu"))
        question = list(self.meeting.questioning.questions)[-1]
        self.ask(CHAIR, CallRound(questions=(question,)))
        self.ask(CHAIR, GiveFloor(request=self.meeting.rooms[HALL].queue[0]))
        self.says(ASKED)
        self.ask(CHAIR, GiveAnswer(question=question))
        answer = self.meeting.rooms[HALL].speech.request
        self.ask(SECRETARY, CapturePromise(answer=answer, text=PROMISED, due="2027-10-30"))
        slip = self.ask(SECRETARY, CapturePromise(answer=answer, text="Ghi nhầm zzrut"))
        self.ask(SECRETARY, WithdrawPromise(promise=slip, reason="Không phải lời hứa"))
        self.says(f"Tôi chịu trách nhiệm. {PROMISED}")

    def says(self, words: str) -> None:
        speech = self.meeting.rooms[HALL].speech.id
        self.speeches[speech] = words
        self.now += 50 * SECOND
        self.ask(CHAIR, EndSpeech(speech=speech))


@cache
def sat() -> tuple[Planted, Account]:
    record = Planted().sit()
    return record, account_of(record, secret=["mat"])


def published(house: BackOffice, shows_at: int = 0, **choices: object) -> public.Session:
    """Publish session 1 with a document and each speech's text and sound. Call it once."""
    (record, account), papers = sat(), Papers(house.office, house.doors.settings)
    document = papers.add([DOCUMENT], item="nq", title=DOCUMENT, body="UBND tỉnh")
    for speech, words in record.speeches.items():
        spoken(papers, speech, words)
    job = Job(
        id=0, args={}, owner=None, done=0, now=house.now, office=house.office,
        settings=papers.settings, progress=lambda *_: None,
    )  # fmt: skip
    choice = Choice(**{"documents": frozenset({document}), "unchecked": True} | choices)
    draft = draft_of(job, account, choice)
    with change(house.office, THE_HUB, house.now) as tx:
        editions.publish(tx, public.SESSIONS, "1", draft, shows_at)
        return public.session(tx.connection, 1, max(house.now, shows_at))
