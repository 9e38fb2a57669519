"""What is typed into the minutes about a vote is refused, or confirmed before they are signed."""

from types import SimpleNamespace

import pytest

from hub.catalogue import text
from hub.meeting.kinds import VoteStage
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.minutes.checks import JournalCheck
from office.decisions.record.minutes.rules import Entry, ManualEdit, apply_edits
from office.text.official.document import Style
from tests.office.decisions.record.minutes import desk
from tests.office.decisions.record.minutes.desk import MINUTES, SUBMIT, WORD, key_of, page, write
from tests.office.decisions.record.minutes.views_helpers import in_word

VOTE = "Lúc 08 giờ, HĐND biểu quyết về “Mức thu học phí”; có mặt 6/6 đại biểu."
LINES = {
    "venue": ("", "Địa điểm: Hội trường."),
    "item:1": ("1", "1. Báo cáo thu, chi"),
    "presented:1": ("1", "UBND trình bày báo cáo."),
    "item:2": ("2", "2. Nghị quyết về học phí"),
    "speech:4": ("2", "Đại biểu An phát biểu."),
    "speech:5": ("2", "Đại biểu Bình phát biểu."),
    "vote:7": ("2", VOTE),
    "result:7": ("2", "Kết quả: 5 đại biểu tán thành. Nội dung được thông qua."),
    "item:3": ("3", "3. Nghị quyết về chợ"),
}
BASE = [
    Entry(
        DraftParagraph(key=key, text=words, events=(1,), item=item, figures=key[-1] == "7"), words
    )
    for key, (item, words) in LINES.items()
]
PASSED = SimpleNamespace(
    stage=VoteStage.DECLARED, status=None, sheet=None, result=SimpleNamespace(passed=True)
)
ACCOUNT = SimpleNamespace(votes={"7": PASSED}, voted_items={"7": ("2", "3")})


def finding(key, words, *, is_new=False, style=Style.BODY):
    item, was = LINES[key]
    edit = ManualEdit(
        key="hand:1" if is_new else key, after=key, item=item, event=1, text=words, style=style,
        original="" if is_new else was, bold=(), reason="r", author="S1", at=0,
    )  # fmt: skip
    entries = apply_edits(BASE, [edit])
    (edited,) = (one for one in JournalCheck(ACCOUNT, entries).marked(entries) if one.hand)
    assert bool(edited.warning) == bool(edited.finding)
    return edited.finding


@pytest.mark.parametrize(
    "words",
    [
        "Kết quả: 7 đại biểu tán thành, bằng 100% tổng số đại biểu. Nội dung được thông qua.",
        "Bảy đại biểu đồng ý.",
        "100% đại biểu có mặt nhất trí.",
        "Tất cả các đại biểu đều giơ tay.",
        "Không có đại biểu nào phản đối.",
        "Tán thành: 7; không tán thành: 0.",
        "Tán thành | Không tán thành\n7 | 0",
        "Nghị quyết đạt 6/6 phiếu.",
        "Thông qua với tỷ lệ 100%.",
        "ket qua: 7 dai bieu tan thanh",
        "NGHỊ QUYẾT KHÔNG ĐƯỢC THÔNG QUA",
        "Dự thảo bị bác.",
        "Sau khi nghe ý kiến: 7 thuận, 0 chống.",
        "Kết quả trên bị hủy.",
        "Theo đề nghị của Chủ tọa, 7 đại biểu biểu quyết tán thành.",
        "Có mặt 7/7 đại biểu.",
        "Vắng 02 đại biểu.",
        "Result: 7 delegates in favour.",
    ],
)
def test_a_count_or_another_verdict_cannot_be_added(words):
    for key in ("venue", "speech:4", "vote:7", "result:7", "item:3"):
        assert finding(key, words, is_new=True) == "count_added"
    assert finding("speech:4", f"Đại biểu An phát biểu. {words}") == "count_added"


@pytest.mark.parametrize(
    ("key", "words", "expected"),
    [
        ("speech:4", "Đại biểu cho rằng 80% người dân đồng ý.", "uncompared"),
        ("speech:4", "Đại biểu đề nghị chưa thông qua.", "uncompared"),
        ("speech:4", "Cả hội trường chấp thuận.", "uncompared"),
        ("speech:4", "4. Nghị quyết về chợ", "uncompared"),
        ("speech:5", "Mọi cánh tay đều giơ lên.", "uncompared"),
        ("result:7", "Hội trường vỗ tay khi nội dung được thông qua.", "uncompared"),
        ("presented:1", "6 đại biểu tán thành.", "uncompared"),
        ("venue", "Kỳ họp đã thông qua 2 nghị quyết.", "uncompared"),
        ("speech:4", "Đại biểu đề nghị tăng 15% kinh phí, lên 120.000 đồng.", None),
        ("speech:4", "Năm 2026 chống hạn cho lúa; Điều 3 thuận lợi cho dân.", None),
        ("venue", "Phiên khai mạc ngày 09/07/2025 được truyền hình trực tiếp.", None),
    ],
)
def test_a_line_that_only_may_state_one_is_confirmed(key, words, expected):
    assert finding(key, words, is_new=True) == expected


@pytest.mark.parametrize(
    ("key", "words", "expected"),
    [
        ("item:2", "2. Nghị quyết về đặt tên đường", "title_fixed"),
        ("item:2", "", "title_fixed"),
        ("item:3", "3. Nghị quyết về bến xe", "title_fixed"),
        ("vote:7", VOTE.replace("học phí", "viện phí"), "title_fixed"),
        ("item:2", "2. NGHỊ QUYẾT VỀ HỌC PHÍ.", None),
        ("item:1", "1. Báo cáo ngân sách", None),
    ],
)
def test_what_was_voted_on_keeps_its_title(key, words, expected):
    assert finding(key, words) == expected


def test_no_other_title_is_put_above_a_vote():
    words = "2. Nghị quyết về đặt tên đường"
    assert finding("item:2", words, is_new=True, style=Style.HEADING) == "title_fixed"


@pytest.mark.slow
def test_the_page_and_word_refuse_and_the_secretary_confirms(office, papers):
    secretary = desk.secretary_of(office, desk.WHOLE_DAY)
    page(secretary)
    speech, vote = key_of(secretary, "speech:"), key_of(secretary, "vote:")
    write(secretary, vote, "Kết quả: 7 đại biểu tán thành.", "insert")
    assert secretary.refusal() == text("vi", "minutes.count_added")
    write(secretary, "item:2", "2. Nghị quyết khác")
    assert secretary.refusal() == text("vi", "minutes.title_fixed")
    file = in_word(secretary.open(f"{MINUTES}/file").content, "Mức hỗ trợ", "Tên đường")
    page(secretary, WORD)
    secretary.hand_in(WORD, "a.docx", in_word(file, "phát biểu", "và 6 đại biểu tán thành"))
    assert text("vi", "minutes.title_fixed") in secretary.text()
    assert text("vi", "minutes.count_added") in secretary.text()
    assert 'name="take"' not in secretary.page
    secretary.follow(write(secretary, speech, "Cả hội trường chấp thuận.", "insert"))
    assert "1 chỗ cần xem lại" in secretary.text()
    secretary.fill_in(SUBMIT)
    assert secretary.refusal() == text("vi", "minutes.compare_first")
    assert text("vi", "minutes.locked") in desk.submit(secretary, papers)
