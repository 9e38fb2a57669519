"""The minutes of a session that leaves the usual path."""

from datetime import date

import pytest

from hub.meeting.agenda.agenda import FinishItem, ReopenItem, StartItem
from hub.meeting.kinds import AttendanceKind, Choice, SeriesKind, SubjectKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.vote_state import THE_DRAFT, Subject
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_end import ContinueVote
from hub.meeting.votes.vote_quorum import AwaitQuorum
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.decisions.record.archive.akoma import debate_xml
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.sittings import undated
from office.decisions.record.minutes.adoption import adoption
from office.decisions.record.resolutions.decided import draft_decisions
from office.text.official.citations import format_citation
from office.text.official.document import Official
from office.text.official.files import official_docx, official_pdf, read_blocks
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import PRESENT, Recorded
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.repeats_helpers import texts
from tests.office.secretariat import read_pdf

MINUTE = 60_000_000


@pytest.fixture
def record():
    record = Recorded()
    record.opened()
    record.ask(CHAIR, StartItem(item="3"))
    return record


def decide(record, count, reason=None, title="Nghị quyết"):
    record.now += MINUTE
    vote = record.ask(CLERK, PrepareVote(title=title, item="3", about=THE_DRAFT))
    record.ask(CHAIR, OpenVote(vote=vote, repeat_reason=reason))
    record.pressed(vote, PRESENT[:count], Choice.FOR)
    return record.over(vote)


def test_a_repeat_replaces_the_result_until_it_is_annulled(record):
    first, second = decide(record, 43), decide(record, 5, reason="Sai số liệu")
    told = texts(account := account_of(record))
    assert told[f"result:{first}"].startswith("Kết quả: 43 đại biểu tán thành")
    assert told[f"result:{first}"].endswith("07 giờ 54 phút, nay không còn giá trị.")
    assert told[f"replaced:{first}"].endswith("Lý do: Sai số liệu.")
    assert "thay thế kết quả công bố lúc 07 giờ 54 phút" in told[f"repeat:{second}"]
    assert [(one.vote, one.passed) for one in draft_decisions(account)] == [(second, False)]
    assert b'outcome="#adopted"' not in debate_xml(account, draft(account), "vi")
    assert account.conflicts == ()
    record.ask(CHAIR, AnnulVote(vote=second, reason="Máy hỏng"))
    told = texts(account := account_of(record))
    assert told[f"result:{second}"].startswith("Kết quả: 5 đại biểu tán thành")
    assert told[f"result:{second}"].endswith("đã được công bố lúc 07 giờ 55 phút, sau đó bị hủy.")
    assert "có giá trị là kết quả công bố lúc 07 giờ 54 phút" in told[f"annulled:{second}"]
    assert told[f"result:{first}"].endswith("Luật số 72/2025/QH15). Nội dung được thông qua.")
    assert [(one.vote, one.passed) for one in draft_decisions(account)] == [(first, True)]


def test_an_old_journal_with_conflicting_results_warns(record):
    first, second = decide(record, 1), decide(record, 43)
    account = account_of(record)
    assert account.conflicts == ((first, second),)
    assert [one.why for one in draft_decisions(account)[0].matters] == ["conflict"]
    assert texts(account)[f"replaced:{first}"].endswith("Lý do: nhật ký không ghi.")


def test_a_halt_is_recorded(record):
    vote, away = record.voting(), PRESENT[30:]
    record.ask(CLERK, RecordAttendance(sitting="B1", people=away, kind=AttendanceKind.LEFT_EARLY))
    record.ask(CHAIR, AwaitQuorum(vote=vote))
    record.now += MINUTE
    record.ask(CLERK, RecordAttendance(sitting="B1", people=away, kind=AttendanceKind.PRESENT))
    record.ask(CHAIR, ContinueVote(vote=vote))
    record.over(vote)
    assert texts(account_of(record))[f"halt:{vote}:0"] == (
        "Lúc 07 giờ 53 phút, việc biểu quyết tạm dừng vì không đủ số đại biểu: có mặt 30, cần ít "
        "nhất 57. Chủ tọa quyết định chờ đủ đại biểu. Biểu quyết tiếp tục lúc 07 giờ 54 phút."
    )


def test_those_who_left_and_came_during_a_halt_are_counted(record):
    def attend(people, kind):
        record.ask(CLERK, RecordAttendance(sitting="B1", people=people, kind=kind))

    attend(PRESENT[57:], AttendanceKind.LEFT_EARLY)
    vote = record.voting()
    attend(PRESENT[55:57], AttendanceKind.LEFT_EARLY)
    attend(PRESENT[57:60], AttendanceKind.PRESENT)
    record.ask(CHAIR, ContinueVote(vote=vote))
    record.over(vote)
    told = texts(account_of(record))
    assert " 2 đại biểu có mặt lúc mở biểu quyết đã rời" in told[f"turnover:{vote}"]
    assert "; 3 đại biểu đến sau không được biểu quyết." in told[f"turnover:{vote}"]
    assert "57 đại biểu có mặt không tham gia" in told[f"result:{vote}"]


@pytest.mark.parametrize(
    ("more", "after"), [((), "phiên họp kết thúc"), ((CloseSession(),), "kỳ họp bế mạc")]
)
def test_a_list_is_annulled_after_the_closing(record, more, after):
    parts = tuple(Part(title=f"Nghị quyết {item}", item=item) for item in "23")
    series = record.ask(CHAIR, PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
    about = Subject(kind=SubjectKind.CONSENT, of=series)
    vote = record.ask(CHAIR, PrepareVote(title="Chung", about=about))
    record.ask(CHAIR, OpenVote(vote=vote))
    record.over(vote)
    record.ask(CHAIR, CloseSitting(sitting="B1"), *more, AnnulVote(vote=vote, reason="Nhầm"))
    told = texts(account := account_of(record))
    assert list(told).index(f"annulled:{vote}") == list(told).index("ended:B1") + 1
    assert told[f"annulled:{vote}"].startswith(f"Sau khi {after}, lúc 07 giờ 53 phút, ngày")
    assert told[f"list:{vote}"].startswith("Các nội dung đã đưa ra biểu quyết lần này: 2.")
    assert f"Sau khi {after}".encode() in debate_xml(account, draft(account), "vi")


def test_a_brief_return_to_an_item_is_a_sentence(record):
    record.ask(CHAIR, FinishItem(item="3"), ReopenItem(item="3", reason="Xem lại"))
    record.ask(CHAIR, StartItem(item="3"), FinishItem(item="3"))
    last = draft(account_of(record))[-1]
    assert last.text.endswith("trở lại và kết thúc nội dung này lúc 07 giờ 53 phút.")


def out_of_order(record):
    vote = decide(record, 1)
    for command in (
        FinishItem(item="3"),
        StartItem(item="2"),
        AnnulVote(vote=vote, reason="Bấm nhầm"),
        FinishItem(item="2"),
        ReopenItem(item="3", reason="Xem lại"),
        StartItem(item="3"),
        FinishItem(item="3"),
    ):
        record.now += MINUTE
        record.ask(CHAIR, command)
    return [line for line in draft(account_of(record)) if line.item]


def test_lines_follow_the_events_and_keep_the_keys_that_edits_are_stored_under(record):
    lines = [one for one in out_of_order(record) if not one.key.startswith("presented")]
    assert " ".join(f"{one.key.partition(':')[0]}{one.item}" for one in lines) == (
        "item3 times3 vote3 result3 item2 times2 item3 annulled3 reopened3 times3"
    )
    assert [one.key for one in lines[:2]] == ["item:3", "times:3:B1"]
    assert [one.text for one in lines if one.key.startswith(("times", "reopened"))] == [
        "Từ 07 giờ 53 phút đến 07 giờ 55 phút.",
        "Từ 07 giờ 56 phút đến 07 giờ 58 phút.",
        "Lúc 07 giờ 59 phút, Chủ tọa mở lại mục 3. Lý do: Xem lại.",
        "Từ 08 giờ 00 phút đến 08 giờ 01 phút.",
    ]


@pytest.mark.slow
def test_pdf_and_word_have_the_same_lines(record):
    blocks = tuple(one.block for one in out_of_order(record))
    paper = Official(kind="BIÊN BẢN", title="Kỳ họp", council="HĐND tỉnh", blocks=blocks)
    wanted = "".join("".join(one.text for one in blocks).split())
    assert wanted in "".join(read_pdf(official_pdf(paper)).split())
    assert [one.key for one in read_blocks(official_docx(paper))] == [one.key for one in blocks]


def test_reasons_given_in_a_closed_sitting_stay_there(record):
    first = decide(record, 1)
    record.ask(CHAIR, FinishItem(item="3"), DecidePrivacy(sitting="B1", closed=True, reason="Kín"))
    record.ask(CHAIR, ReopenItem(item="3", reason="Phòng thủ"), StartItem(item="3"))
    decide(record, 2, reason="Phòng thủ")
    account = account_of(record)
    assert "Phòng thủ" not in repr(account)
    assert texts(account)[f"replaced:{first}"] == "Kết quả này đã được thay thế."


@pytest.mark.parametrize(("which", "own"), [("trước", False), ("thứ 30", False), ("thứ 31", True)])
def test_adopting_the_minutes_of_another_session_does_not_count(record, which, own):
    decide(record, 43, title=f"Thông qua biên bản kỳ họp {which}")
    assert bool(adoption(account_of(record))) is own


def test_a_heading_gives_the_day_once():
    for title, bare in (
        ("Ngày 29/12", ""),
        ("2026-12-29", ""),
        ("Sáng 25/01", "Sáng"),
        ("Buổi chiều, ngày 29 tháng 12 năm 2026", "Buổi chiều"),
        ("Sáng thứ Ba (29-12-2026)", "Sáng thứ Ba"),
        ("Phiên bế mạc (chiều 29.12)", "Phiên bế mạc (chiều)"),
        ("Ngày 29/12: phiên khai mạc", "Phiên khai mạc"),
        ("Thảo luận tổ 1-4", "Thảo luận tổ 1-4"),
    ):
        assert undated(title, date(2026, 12, 29)) == bare


def test_a_bare_number_is_cited_with_its_kind():
    for bare, named in (
        ("87/2015/QH13; 96/2023/QH15", "Luật số 87/2015/QH13; Nghị quyết số 96/2023/QH15"),
        ("Điều 34 72/2025/QH15", "Điều 34 Luật số 72/2025/QH15"),
        ("42/2025/NQ-HĐND", "Nghị quyết số 42/2025/NQ-HĐND"),
        ("Quy chế làm việc", "Quy chế làm việc"),
    ):
        assert format_citation(bare, "vi") == format_citation(named, "vi") == named
