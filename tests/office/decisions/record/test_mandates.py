"""Minutes, annex and portal agree on who left, joined or stood in, sitting by sitting."""

from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import CheckIn, LeaveEarly, RecordAttendance
from hub.meeting.sitting.membership import AddPerson, EndMandate
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.sitting.suspensions import RecordSuspensions
from office.decisions.record.annexes.attendance import attendance
from office.decisions.record.annexes.contents import AnnexContext
from office.decisions.record.drafting.minutes import draft
from office.public.publishing.sessions import serializers
from office.public.publishing.sessions.public import delegate_key
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import Recorded
from tests.office.decisions.record.accounts import account_of

JOINER = Person(id="N1", name="Hà Duyên", roles=(Role.DELEGATE,), mandate=True)


def test_each_sitting_has_its_own_delegates():
    record = Recorded()
    record.opened()
    record.ask("B1", CheckIn(sitting="B1"), LeaveEarly(sitting="B1"))
    left = record.ask(CLERK, EndMandate(person="A9", reason="Chuyển công tác"))
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    joined = record.ask(CLERK, AddPerson(person=JOINER, reason="Bầu bổ sung"))
    record.opened("B2")
    account = account_of(record)

    lines = {line.key: line.text for line in draft(account)}
    assert lines[f"mandate:{left}"] == (
        "Từ 07 giờ 53 phút, ngày 30 tháng 11 năm 2026, Nguyễn Văn A9 thôi làm nhiệm vụ đại biểu; "
        "tổng số đại biểu là 84."
    )
    assert lines[f"mandate:{joined}"].endswith("tổng số đại biểu là 85.")
    assert lines["left_early:B1"] == "Về sớm (1): Dự Thay dự thay Nguyễn Văn A85."
    assert "unknown:B1" not in lines
    assert lines["unknown:B2"] == "Không điểm danh (1): Hà Duyên."

    table = attendance(AnnexContext(account, "en")).sections[1].contents[1]
    rows = {row[1]: (bool(row[2]), bool(row[3]), row[4]) for row in table.rows}
    assert rows["Nguyễn Văn A9"] == (True, False, "Left office during the session")
    assert rows["Hà Duyên"] == (False, True, "Took office during the session")
    assert rows["Dự Thay"] == (True, False, "For Nguyễn Văn A85")

    public = serializers.SessionSerializer(account, names=False).session().delegate_by_key
    both = (public[delegate_key(person)] for person in ("A9", "N1"))
    assert [(it.attended, it.sittings, it.in_office) for it in both] == [
        (1, 1, False),
        (0, 1, True),
    ]


def test_leaving_during_a_vote_is_recorded_even_if_the_quorum_holds():
    record = Recorded()
    record.opened()
    vote = record.voting()
    gone = RecordAttendance(sitting="B1", people=("A8", "A9"), kind=AttendanceKind.LEFT_EARLY)
    record.ask(CLERK, gone)
    record.over(vote)
    record.ask("A7", LeaveEarly(sitting="B1"))
    lines = {line.key: line.text for line in draft(account_of(record))}
    assert " 2 đại biểu có mặt lúc mở biểu quyết đã rời" in lines[f"turnover:{vote}"]


def test_the_suspended_are_named_apart_from_the_absent_and_stay_in_office():
    record = Recorded()
    record.opened()
    suspended = record.ask(HUB_ACTOR, RecordSuspensions(people=("A9",)))
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    record.ask(CHAIR, OpenSitting(sitting="B2"))
    account = account_of(record)

    lines = {line.key: line.text for line in draft(account)}
    assert lines[f"mandate:{suspended}"].endswith("quyền hạn đại biểu; tổng số đại biểu là 85.")
    assert "suspended:B1" not in lines
    assert lines["suspended:B2"].endswith("Nguyễn Văn A9.")
    assert "vẫn tính vào tổng số" in lines["suspended:B2"]
    assert "A9" not in lines["unknown:B2"]

    table = attendance(AnnexContext(account, "en")).sections[1].contents[1]
    remarks = {row[1]: row[4] for row in table.rows}
    assert remarks["Nguyễn Văn A9"] == "Suspended during the session"
    public = (
        serializers.SessionSerializer(account, names=False)
        .session()
        .delegate_by_key[delegate_key("A9")]
    )
    assert (public.attended, public.sittings, public.in_office) == (1, 1, True)
