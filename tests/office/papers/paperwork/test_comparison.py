"""A paper knows which of its words are the record's, and what a change of each needs."""

import pytest

from office.papers.paperwork.comparison import Comparison
from office.papers.paperwork.drafts import say
from office.papers.paperwork.facts import RecordBlock, Rule
from office.papers.paperwork.rewording import words_in_place_of
from office.text.official.prose import blocks_of, words_of

CAME = {"day": "05/01/2027", "kind": "khiếu nại", "code": "2/2027", "whose": ""}
RECEIVED = say("letters.paper_received", speaker="Ban Pháp chế", **CAME)
VENUE = "Địa điểm: Hội trường tỉnh."
TRANSFER = say(
    "letters.paper_text_transfer", speaker="Ban Pháp chế", body="Sở Y tế", due="04/02/2027", text=""
).strip()
COUNT = say("decisions.text_figures", total=8, in_favour=5, against=2, abstain=0, silent=1)
VERDICT = say("decisions.text_passed")
TABLE = "Thành viên | Ý kiến\nHồ Văn An | Tán thành\nLê Thị Bé | Không tán thành"
ARTICLES = (
    "Điều 1. Phê chuẩn ông Lê Văn Tài giữ chức Phó Trưởng ban.\n"
    "Điều 2. Nghị quyết có hiệu lực từ ngày 01/02/2027."
)
GUESTS = say("proceedings.text_guests", names="ông Lê Văn An")
REPLY = say("convening.paper_reply").replace("[hạn trả lời]", "ngày 05/01/2027")
TASK = "- Rà soát các trạm y tế. Giao Sở Y tế thực hiện, hoàn thành trước ngày 10/02/2027."


def compared(recorded, rule, written, **more):
    record = [RecordBlock(block, rule) for block in blocks_of(recorded)]
    return Comparison(record, blocks_of(written), **more)


def severities(*sides, **more):
    return [one.severity.name for one in compared(*sides, **more).differences]


@pytest.mark.parametrize(
    ("recorded", "rule", "old", "new", "severity"),
    [
        (RECEIVED, Rule.RECORD, "nhận được", "đã tiếp nhận", "WORDING"),
        (RECEIVED, Rule.RECORD, "05/01/2027", "5 tháng 01 năm 2027", "WORDING"),
        (RECEIVED, Rule.RECORD, "05/01", "06/01", "CHANGED"),
        (RECEIVED, Rule.RECORD, "Pháp chế", "Dân tộc", "CHANGED"),
        (RECEIVED, Rule.RECORD, "Pháp chế", "Pháp luật", "CHANGED"),
        (RECEIVED, Rule.RECORD, "Pháp chế", "Pháp chế và Ban Dân tộc", "CHANGED"),
        (RECEIVED, Rule.RECORD, "khiếu nại", "tố cáo", "CHANGED"),
        (RECEIVED, Rule.RECORD, "nhận được", "không nhận được", "CHANGED"),
        (RECEIVED, Rule.RECORD, "vào sổ", "chưa vào sổ", "CHANGED"),
        (RECEIVED, Rule.RECORD, "được đơn", "được 2 đơn", "UNCLEAR"),
        (RECEIVED, Rule.RECORD, RECEIVED, "", "CHANGED"),
        (VENUE, Rule.RECORD, "tỉnh", "huyện", "CHANGED"),
        (VENUE, Rule.RECORD, "tỉnh", "tỉnh 2", "CHANGED"),
        (VENUE, Rule.RECORD, "tỉnh", "tỉnh cơ sở hai", "UNCLEAR"),
        (TRANSFER, Rule.TEXT, "xem xét, giải quyết", "giải quyết dứt điểm", "WORDING"),
        (TRANSFER, Rule.TEXT, "Y tế", "Nội vụ", "CHANGED"),
        (TRANSFER, Rule.TEXT, "04/02", "14/02", "CHANGED"),
        (TRANSFER, Rule.TEXT, "chậm nhất ngày 04/02/2027", "sớm", "UNCLEAR"),
        (TRANSFER, Rule.TEXT, TRANSFER, "Mong sớm hồi âm.", "WORDING"),
        (TRANSFER, Rule.TEXT, TRANSFER, "Mong hồi âm trước 09/09/2027.", "CHANGED"),
        (f"{VENUE} Lúc …….", Rule.TEXT, "……", "8 giờ ngày 09/09/2027", "WORDING"),
        (TASK, Rule.TASK, "các trạm", "một số trạm", "CHANGED"),
        (TASK, Rule.TASK, "- Rà", "1. Rà", "WORDING"),
        (COUNT, Rule.COUNT, "Tán thành: 5", "Tán thành: 6", "FIXED"),
        (COUNT, Rule.COUNT, "Tán thành: 5; không tán", "Không tán thành: 5; tán", "FIXED"),
        (COUNT, Rule.COUNT, "Tổng số", "Số", "WORDING"),
        (VERDICT, Rule.COUNT, "được", "chưa được", "FIXED"),
        (VERDICT, Rule.COUNT, "được thông qua", "bị trả lại", "FIXED"),
        (TABLE, Rule.COUNT, "Hồ Văn An", "Hồ Văn Ân", "FIXED"),
        (TABLE, Rule.RECORD, "| Tán thành", "| Vắng", "CHANGED"),
        (TABLE, Rule.RECORD, "Không tán thành", "Không tán thành\nĐỗ Ba | Tán thành", "CHANGED"),
        (ARTICLES, Rule.VOTED, "01/02", "01/03", "VOTED"),
        (ARTICLES, Rule.VOTED, "giữ chức", "làm", "VOTED"),
        (ARTICLES, Rule.VOTED, "2027.", "2027.\nĐiều 3. Phụ cấp tính từ tháng 1.", "VOTED"),
        (ARTICLES, Rule.VOTED, "Lê Văn Tài", "Lê Văn Tại", "FIXED"),
        (ARTICLES, Rule.VOTED, "Phê chuẩn", "Không phê chuẩn", "FIXED"),
        (ARTICLES, Rule.VOTED, "Phó Trưởng ban", "Trưởng ban", "FIXED"),
        (GUESTS, Rule.TEXT, "Cùng dự họp", "Vắng mặt", "UNCLEAR"),
        (REPLY, Rule.RECORD, "nghiên cứu trước", "nghiên cứu kỹ", "WORDING"),
        (ARTICLES, Rule.VOTED, "Tài giữ", "Tài và bà Hồ Thị Na giữ", "FIXED"),
    ],
)
def test_a_change_needs_what_its_words_are_worth(recorded, rule, old, new, severity):
    assert old in recorded
    comparison = compared(recorded, rule, recorded.replace(old, new))
    [difference] = comparison.differences
    assert difference.severity.name == severity
    assert words_of(comparison.restored_body({difference.id})) == recorded


@pytest.mark.parametrize(
    ("line", "severity"),
    [
        ("Giao Sở Xây dựng rà soát các công trình.", "WORK"),
        ("3. UBND xã Phú Trầm có trách nhiệm báo cáo.", "WORK"),
        ("Đề nghị đại biểu mặc lễ phục.", "WORDING"),
        ("Theo đề nghị của Sở Tài chính, xin lưu ý.", "WORDING"),
        ("Giao thông đi lại còn khó khăn.", "WORDING"),
        ("Buổi chiều họp tại Hội trường B.", "UNCLEAR"),
        ("Tập trung lúc 7h30.", "UNCLEAR"),
        (RECEIVED.replace("Pháp chế", "Dân tộc"), "UNCLEAR"),
    ],
)
def test_a_new_line_is_asked_about_if_it_gives_work_or_a_second_version(line, severity):
    written = f"{RECEIVED}\n{line}"
    assert severities(RECEIVED, Rule.RECORD, written, names_appointment=True) == [severity]


def test_the_closing_sign_and_a_split_or_joined_line_change_no_fact():
    assert severities(VENUE, Rule.RECORD, f"{VENUE}/.") == []
    both = f"{RECEIVED}\n{VENUE}"
    assert severities(both, Rule.RECORD, both.replace("\n", " ")) == ["WORDING"]
    assert severities(TASK, Rule.TASK, TASK.replace(". Giao", ".\nGiao")) == ["WORDING"]


def test_a_moved_line_is_one_question_and_goes_back():
    recorded = f"{VENUE}\n{RECEIVED}\n{COUNT}"
    comparison = compared(recorded, Rule.RECORD, f"{RECEIVED}\n{COUNT}\n{VENUE}")
    [id] = {one.id for one in comparison.differences}
    assert words_of(comparison.restored_body({id})) == recorded


def test_a_body_that_gets_work_stays_among_the_recipients():
    lists = ("Sở Y tế", "Báo Hương Giang"), ("Sở Nội vụ",)
    assert severities(TASK, Rule.TASK, TASK, recipients=lists) == ["CHANGED", *["WORDING"] * 2]


def test_the_recipient_that_a_changed_salutation_made_goes_with_it():
    lists = ("Sở Y tế",), ("Sở Nội vụ", "Báo Hương Giang")
    comparison = compared("Kính gửi: Sở Y tế", Rule.RECORD, "Kính gửi: Sở Nội vụ", recipients=lists)
    ids = {one.id for one in comparison.differences if one.severity.name == "CHANGED"}
    assert comparison.restored_recipients(ids, lists[0]) == ["Sở Y tế", "Báo Hương Giang"]


def test_an_entry_that_is_replaced_or_added_in_a_list_is_asked_about():
    listed = "- Sở Tài chính\n- Sở Y tế"
    assert severities(listed, Rule.RECORD, f"{listed}\n- Hội Đông y") == ["UNCLEAR"]
    written = "- Sở Tài chính\n- Sở Hàng hải\nMong hồi âm"
    assert severities(listed, Rule.RECORD, written) == ["CHANGED", "WORDING"]


@pytest.mark.parametrize(
    ("words", "old", "new", "found"),
    [
        ("Sở Y tế", "Y tế", "Xây dựng", "Sở Xây dựng"),
        ("10/02/2027", "10/02", "28/02", "ngày 28/02/2027"),
        ("Sở Y tế", "10/02", "28/02", None),
    ],
)
def test_the_new_value_is_read_from_its_place(words, old, new, found):
    assert words_in_place_of(words, TASK, TASK.replace(old, new)) == found


def test_a_report_may_recommend_but_not_assign():
    for line, severity in (("Đề nghị Sở Y tế rà soát.", "WORDING"), ("Giao Sở Y tế.", "WORK")):
        assert severities(VENUE, Rule.RECORD, f"{VENUE}\n{line}", recommends=True) == [severity]


def test_a_deadline_that_binds_is_not_dropped_unasked():
    assert severities(TRANSFER, Rule.TEXT, "Mong hồi âm.", binding=["04/02/2027"]) == ["UNCLEAR"]


@pytest.mark.parametrize(
    ("title", "severity"),
    [
        ("Phê chuẩn ông Lê Văn Tú", "FIXED"),
        ("Phê chuẩn ông Lê Văn Tài theo đề nghị", "WORDING"),
        ("Về công tác cán bộ", "WORDING"),
    ],
)
def test_a_title_names_no_other_person_than_was_voted_on(title, severity):
    titles = "Phê chuẩn ông Lê Văn Tài", title
    assert severities(ARTICLES, Rule.VOTED, ARTICLES, titles=titles) == [severity]


def test_a_new_line_that_exempts_a_recipient_is_asked_about():
    written, names = f"{VENUE}\nRiêng Sở Y tế được miễn gửi báo cáo.", ("Sở Y tế",)
    assert severities(VENUE, Rule.RECORD, written, recipients=(names, names)) == ["UNCLEAR"]
