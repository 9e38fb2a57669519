"""Held and planned meetings of the made-up province's Standing Committee and other bodies."""

from collections.abc import Iterator
from datetime import datetime, time, timedelta
from typing import NamedTuple

from db import journal
from hub.app.operations import SubmitCommand, create_session
from hub.batch import EMPTY_CHECKPOINT, replay_rows
from hub.clock import localtime
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import SECOND, Command, CommandContext
from hub.meeting.sitting.attendance import COMING, CheckIn
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.session import OpenSitting, Plan, PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.host_state import BodyKind, MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from nghitruong.demo.office.roster import STANDING
from office.sessions.meetings.operations import SITTING, plan_meeting
from office.sessions.meetings.queries import list_bodies
from office.sessions.meetings.rules import Guest, MeetingDraft

CLERK = "VP01"
MINUTE = 60 * SECOND
GUESTS = (
    Guest(person="KM01", title="Giám đốc Sở Tài chính"),
    Guest(person="KM03", title="Phó Chủ tịch Ủy ban MTTQ Việt Nam tỉnh"),
)


class Topic(NamedTuple):
    title: str
    opinion: str = ""
    outcome: str = ""
    assignee: str = ""
    days: int = 0  # from the meeting to the deadline


class Sample(NamedTuple):
    body: str
    days: int  # from today
    purpose: MeetingPurpose
    topics: tuple[Topic, ...]


SAMPLES = (
    Sample(
        STANDING,
        -28,
        MeetingPurpose.ORDINARY,
        (
            Topic(
                "Tiến độ giải ngân vốn đầu tư công",
                "Nhiều dự án chậm do vướng giải phóng mặt bằng.",
                "Báo cáo danh mục dự án giải ngân dưới 50% và phương án điều chuyển vốn.",
                "Sở Tài chính",
                14,
            ),
            Topic(
                "Cung ứng thuốc tại trạm y tế",
                "Cử tri tiếp tục phản ánh thiếu thuốc bảo hiểm y tế.",
                "Rà soát, bảo đảm đủ thuốc thiết yếu tại các trạm y tế.",
                "Sở Y tế",
                45,
            ),
        ),
    ),
    Sample(
        STANDING,
        -21,
        MeetingPurpose.HEARING,
        (
            Topic(
                "Quản lý, sử dụng trụ sở dôi dư sau sắp xếp",
                "Đề nghị làm rõ vì sao còn 42 trụ sở chưa có phương án xử lý.",
                "Trình phương án xử lý toàn bộ 42 trụ sở dôi dư.",
                "Sở Tài chính",
                60,
            ),
        ),
    ),
    Sample(
        "Ban Kinh tế - Ngân sách",
        -14,
        MeetingPurpose.APPRAISAL,
        (
            Topic(
                "Thẩm tra dự thảo Nghị quyết về dự toán và phân bổ ngân sách địa phương",
                "Cần thuyết minh rõ cơ sở của dự toán thu tiền sử dụng đất.",
                "Ban thống nhất trình HĐND tỉnh xem xét, đề nghị bổ sung thuyết minh dự toán thu.",
            ),
        ),
    ),
    Sample(
        "Ban Pháp chế",
        5,
        MeetingPurpose.ORDINARY,
        (Topic("Kế hoạch giám sát công tác thi hành án dân sự"),),
    ),
    Sample(
        STANDING,
        35,
        MeetingPurpose.HEARING,
        (Topic("Việc quyết toán các dự án đầu tư công đã hoàn thành"),),
    ),
    Sample(
        STANDING,
        7,
        MeetingPurpose.ORDINARY,
        (Topic("Đánh giá kết quả kỳ họp"), Topic("Chương trình công tác tháng tới")),
    ),
)


def add_demo_meetings(site: Site) -> None:
    today = localtime(site.now()).date()
    with site.office.connect() as connection:
        keys = {body.name: key for key, body in list_bodies(connection, today).items()}
    for sample in SAMPLES:
        draft = MeetingDraft(
            bodies=(keys[sample.body],),
            starts=datetime.combine(today + timedelta(days=sample.days), time(8)),
            venue="Phòng họp số 1",
            online=sample.days > 0 and sample.body != STANDING,
            purpose=sample.purpose,
            agenda=tuple(topic.title for topic in sample.topics),
            guests=GUESTS,
        )
        _store(site, sample, draft)
    site.sessions.outlines()  # brings the new journals into the schedule


def demo_meeting(
    site: Site,
    kind: BodyKind,
    purpose: MeetingPurpose = MeetingPurpose.ORDINARY,
    *,
    held: bool = True,
) -> int:
    """Return the number of one of the sample meetings."""
    return next(
        number
        for number, outline in sorted(site.sessions.schedule().outlines.items())
        if outline.host and outline.host.bodies
        if (outline.host.bodies[0].kind, outline.host.purpose, outline.begun)
        == (kind, purpose, held)
    )


def read_meeting(site: Site, number: int) -> Meeting:
    """Replay a meeting. `site.sessions` cannot load one before the hub runs."""
    with site.auth.engine.connect() as connection:
        return replay_rows(number, EMPTY_CHECKPOINT, journal.read(connection, number, 0))[0].meeting


def _store(site: Site, sample: Sample, draft: MeetingDraft) -> None:
    plan = plan_meeting(site, CLERK, draft)
    starts = int(draft.starts.replace(tzinfo=localtime(0).tzinfo).timestamp()) * SECOND

    def script(submit: SubmitCommand) -> None:
        submit(CommandContext(CLERK, min(site.now(), starts - MINUTE)), PlanSession(plan=plan))
        if sample.days > 0:
            return
        for person in plan.people:
            if COMING & set(person.roles):
                submit(CommandContext(person.id, starts), CheckIn(sitting=SITTING))
        for step, command in enumerate(_proceedings(sample, plan, draft.starts)):
            submit(CommandContext(plan.presiding or "", starts + 15 * step * MINUTE), command)

    create_session(site.auth.engine, script)


def _proceedings(sample: Sample, plan: Plan, starts: datetime) -> Iterator[Command]:
    hearing = sample.purpose is MeetingPurpose.HEARING
    yield OpenSitting(sitting=SITTING)
    for item, topic in zip(plan.items, sample.topics, strict=True):
        yield StartItem(item=item.id)
        yield WriteNote(item=item.id, text=topic.opinion, speaker=plan.people[1].id)
        yield WriteNote(
            item=item.id,
            kind=NoteKind.PROMISE if hearing else NoteKind.CONCLUSION,
            text=topic.outcome,
            speaker=GUESTS[0].person if hearing else "",
            assignee=topic.assignee,
            due=str(starts.date() + timedelta(days=topic.days)) if topic.days else "",
        )
    yield CloseSitting(sitting=SITTING)
    yield CloseSession()
