"""A session with questions and promises, one pair of them behind closed doors."""

from datetime import UTC, date, datetime

from msgspec import to_builtins
from sqlalchemy import Text

from hub.app.operations import create_session
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import SECOND, CommandContext
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import CapturePromise
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.questioning.question_rounds import CallRound, FinishRound
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.meeting import Item
from office.decisions.record.resolutions.store import get_or_create_resolution, store_text
from office.decisions.record.resolutions.tables import resolutions
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.kit.changes import change
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Official
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK, DELEGATES, SECRETARY, people, plan

# Already 9 December in the hall.
NOW = int(datetime(2026, 12, 8, 23, 30, tzinfo=UTC).timestamp()) * SECOND
HERE = DELEGATES[:5]
RESOLUTION = """Điều 1. Đánh giá
Tán thành báo cáo.
Điều 2. Nhiệm vụ
1. Hoàn thành kè sông Trầm trước mùa lũ."""


def hold(engine):
    def tell(ask):
        meeting = None
        for who, told in _script():
            meeting = ask(CommandContext(who, NOW), told(meeting) if callable(told) else told)

    return create_session(engine, tell)


def _script():
    item = Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B1")
    few = tuple(one for one in people() if one.id in (*HERE, SECRETARY, CLERK, ADMIN, "I1"))
    lax = Settings(closed_stops_export=False)
    yield ADMIN, PlanSession(plan=plan(items=(item,), people=few, settings=lax))
    yield CLERK, ListOfficeHolder(person="I1", office="Giám đốc", body="Sở Xây dựng")
    yield CLERK, ProposeGroup(title="Sạt lở", respondents=("I1",), item="q")
    yield "A5", AskInWriting(to="I1", topic="Thiếu bác sĩ", text="Bao giờ trạm y tế có bác sĩ?")
    yield CLERK, RecordAttendance(sitting="B1", people=HERE, kind=AttendanceKind.PRESENT)
    yield CHAIR, OpenSitting(sitting="B1")
    yield CHAIR, lambda m: AdoptGroups(groups=tuple(m.questioning.groups), decision="Giơ tay")
    yield CHAIR, StartItem(item="q")
    yield CHAIR, OpenRegistration()
    yield from _round("A4", "Kè sông Trầm", "Hoàn thành kè sông Trầm trước mùa lũ")
    yield CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Quốc phòng")
    yield from _round("A3", "Kho đạn", "Di dời kho đạn")
    yield CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong")


def _round(person, topic, promise):
    def question(meeting):
        return list(meeting.questioning.questions.values())[-1]

    def speech(meeting):
        return meeting.rooms["hall"].speech

    yield person, RegisterQuestion(topic=topic)
    yield CHAIR, lambda m: CallRound(questions=(question(m).id,))
    yield CHAIR, lambda m: GiveFloor(request=question(m).request)
    yield CHAIR, lambda m: EndSpeech(speech=speech(m).id)
    yield CHAIR, lambda m: GiveAnswer(question=question(m).id)
    yield (
        SECRETARY,
        lambda m: CapturePromise(answer=speech(m).request, text=promise, due="2027-06-30"),
    )
    yield CHAIR, lambda m: EndSpeech(speech=speech(m).id)
    yield CHAIR, lambda m: FinishRound(round=list(m.questioning.rounds)[-1])


def issue(office, item, **more):
    """Put an issued resolution into the register, and return its id."""
    blank = {it.name: "" for it in outgoing.c if isinstance(it.type, Text) and not it.nullable}
    with change(office, THE_HUB, NOW) as tx:
        paper = tx.insert(
            outgoing,
            **blank
            | {"series": "resolution", "state": "issued", "recipients": [], "submitted_at": NOW},
            day=date(2026, 12, 9),
        )
        made = get_or_create_resolution(tx, 1, item).id
        tx.update(resolutions, made, paper=paper, **more)
        locked = Official(
            kind="NGHỊ QUYẾT",
            title="Chất vấn",
            council="HĐND",
            blocks=tuple(parse_blocks(RESOLUTION)),
        )
        store_text(
            tx.connection, made, basis="v", notation=f"{made}/NQ-HĐND", locked=to_builtins(locked)
        )
    return made
