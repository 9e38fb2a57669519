"""How a text is cut, and what is read from its words."""

from datetime import date

import pytest

from office.casework.tasks.giving.dates import deadline_in
from office.casework.tasks.giving.splitter import cut, only_states
from office.casework.tasks.giving.texts import amount_in, product_of, title_of
from office.council.deadlines.rules import is_weekend

SINCE = date(2027, 7, 28)  # a Wednesday
DEADLINES = {
    "xong trong quý II năm 2028": "2028-06-30",
    "trước ngày 30/9": "2027-09-30",
    "trước ngày 15/3": "2028-03-15",
    "TRƯỚC NGÀY 30 THÁNG 6 NĂM 2027": "2027-06-30",
    "truoc 5.11.2027": "2027-11-05",
    "Thời hạn: 29/2": "2028-02-29",
    "chậm nhất là ngày 01/10/2027.": "2027-10-01",
    "trong Quý 4/2027": "2027-12-31",
    "trước quý I": "2027-12-31",
    "bắt đầu từ quý III": "2027-09-30",
    "trong tháng 2/2028": "2028-02-29",
    "trong tháng 9, 10 xã": "2027-09-30",
    "trước tháng 10": "2027-09-30",
    "trước cuối năm 2028": "2028-12-31",
    "đến năm 2030": "2030-12-31",
    "trong 6 tháng đầu năm 2028": "2028-06-30",
    "tại kỳ họp giữa năm 2028": "2028-06-30",
    "trong tuần này": "2027-07-30",
    "trong tháng tới": "2027-08-31",
    "trong quý sau": "2027-12-31",
    "trong năm nay": "2027-12-31",
    "trong thời hạn 10 ngày": "2027-08-09",
    "trong 5 ngày làm việc": "2027-08-04",
    "trong vòng 2 tuần": "2027-08-11",
    "trong 3 tháng": "2027-10-28",
    "trình trước 30/8, xong trong tháng 11": "2027-11-30",
    "trước ngày 31/9": "trước ngày 31/9",
    "trước ngày 30/9/27": "trước ngày 30/9/27",
    "xong trước Tết Nguyên đán": "trước Tết",
    "báo cáo tôi trước thứ Sáu": "trước thứ Sáu",
    "trước mùa mưa, chậm nhất 30/9": "2027-09-30",
    "trước hết, trong thứ tự ưu tiên": None,
    "theo Công văn số 12/UBND ngày 3/9/2027": None,
    "dự toán năm 2028, trong 12/19 trạm": None,
    "vào 3/4 số hộ": None,
}


def test_deadlines_are_read_as_texts_write_them():
    found = {it: deadline_in(it, SINCE, lambda day: not is_weekend(day)) for it in DEADLINES}
    assert {words: it and str(it.day or it.words) for words, it in found.items()} == DEADLINES


RELATIVE = {
    "2027-02-10": "chậm nhất 10 ngày trước ngày 20/02/2027|ít nhất mười ngày trước 20/2/2027"
    "|trong 05 (năm) ngày làm việc kể từ ngày 3/2/2027"
    "|xong 1 tháng trước ngày 10 tháng 3 năm 2027"
    "|xong 3 ngày làm việc trước ngày 15/2/2027|trong 1 tuần sau ngày 3.2.2027|trước 17h ngày 10/2"
    "|trước ngày 10/2/2027 (mùng 5 Tết)|tổ chức hội Rằm tháng Giêng, xong trước ngày 10/2"
    "|chào mừng 3/2, xong trước 10/2|báo cáo 6 tháng đầu năm trước ngày 10/2"
    "|báo cáo 9 tháng trước ngày 10/2/2027"
    "|trước ngày 10 tháng 2 năm 2027|trước ngày 10/2 gửi báo cáo 9 tháng",
    "2027-01-08": "trong 10 ngày kể từ ngày ký|trong 10 ngày, kể từ ngày ban hành Thông báo này"
    "|trong 10 ngày, sau đó báo cáo|sau 10 ngày",
    "None": "trước ngày 15/1 âm lịch|trước 15/1 ÂL|trước ngày 15/01/2027 (AL)|truoc 15/1 am lich"
    "|trước ngày 23 tháng Chạp|trong tháng Giêng|trước rằm tháng Giêng|trước mùng 10/3"
    "|chậm nhất mồng 6 Tết|trước 25 Tết|trong tháng 2 âm lịch|trước ngày 15/1 năm Đinh Mùi"
    "|trong 5 ngày làm việc sau kỳ nghỉ Tết|sau Tết 10 ngày|trong tuần sau Tết|sau kỳ nghỉ Tết"
    "|trong 10 ngày kể từ ngày nhận hồ sơ|chậm nhất 15 ngày trước kỳ họp|trước kỳ họp 15 ngày"
    "|sau khi có vốn, hoàn thành trong 30 ngày|kể từ ngày 1/3/2027, trong 10 ngày"
    "|trước ngày 20/2/2027 ít nhất 10 ngày|trong 10 ngày đầu tháng 3|trong 48 giờ"
    "|10 ngày trước ngày 15/1/2027 âm lịch|trong 5 ngày kể từ ngày ký hợp đồng|vào giữa tháng 3"
    "|trong mười ngày|trước 30/12 năm sau|trong 5 ngày (kể từ khi có vốn)|muộn nhất 15/1 ÂL"
    "|trong 5 ngày làm việc ngay sau Tết|trong 3 ngày làm việc đầu tiên của năm mới"
    "|trước ngày 15/1 năm âm lịch|trước ngày 15/1 (ngày âm)|hết tháng Giêng|ra Giêng"
    "|trước ngày 15/1 (các mốc tính theo âm lịch)|trong 5 ngày khi có yêu cầu"
    "|tập huấn 3 ngày trước ngày 10/2/2027|trong 10 ngày trước ngày 20/2/2027",
}


def test_lunar_and_relative_deadlines_are_right_or_left_empty():
    wanted = {it: day for day, forms in RELATIVE.items() for it in forms.split("|")}
    since = date(2026, 12, 29)
    found = {it: deadline_in(it, since, lambda day: not is_weekend(day)) for it in wanted}
    assert {words: it and str(it.day) for words, it in found.items()} == wanted


def test_a_text_is_cut_only_where_other_work_begins():
    text = (
        "III. KIẾN NGHỊ\n\n1. Đối với Sở Y tế:\n"
        "a) Mua thuốc gồm: huyết áp; tiểu đường; rà soát 7 trạm. Hoàn thành trước ngày 30/9.\n"
        "| a | b |"
    )
    assert [(it.marker, it.heading, it.fragments) for it in cut(text)] == [
        ("III.", True, ["KIẾN NGHỊ"]),
        ("1.", True, ["Đối với Sở Y tế:"]),
        (
            "a)",
            False,
            ["Mua thuốc gồm: huyết áp; tiểu đường;", "rà soát 7 trạm. Hoàn thành trước ngày 30/9."],
        ),
        ("", True, ["| a | b |"]),
    ]


@pytest.mark.parametrize(
    ("title", "product", "amount"),
    [
        ("Nâng cấp 2.150 m cống", "Biên bản nghiệm thu", (2150, "m")),
        ("Xử lý bảy cơ sở xả thải", "Báo cáo kết quả", (7, "cơ sở")),
        ("Công khai 1,5 km đường thôn 3 xã Ưu Lộc", "Thông tin đã công khai", (None, "")),
    ],
)
def test_product_and_amount(title, product, amount):
    assert (product_of(title), amount_in(title)) == (product, amount)


def test_a_title_is_short_and_leaves_the_deadline_out():
    assert title_of(" rà soát thuốc, hoàn thành trước 30/9;", "trước 30/9") == "Rà soát thuốc"
    assert len(title_of("rất " * 200)) <= 300


def test_a_day_that_has_just_passed_is_not_moved_to_next_year():
    for since in (date(2026, 12, 29), date(2027, 1, 4)):
        for words, day in (
            ("trước ngày 25/12", "2026-12-25"),
            ("trong tháng 11", "2026-11-30"),
            ("xong trước 30/6, báo cáo trước 25/12", "2026-12-25"),
            ("trước ngày 25/12/2027", "2027-12-25"),
            ("trước ngày 30/9", "2027-09-30"),
        ):
            assert str(deadline_in(words, since, lambda _: True).day) == day


def test_the_closing_formula_asks_for_no_work():
    closing = "Trên đây là kết luận giám sát; đề nghị UBND tỉnh chỉ đạo thực hiện./."
    (paragraph,) = cut(closing)
    assert [only_states(fragment) for fragment in paragraph.fragments] == [True]
