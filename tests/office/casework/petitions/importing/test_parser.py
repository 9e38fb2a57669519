"""A file's rows become petitions once, whatever its format and layout."""

from datetime import date, datetime

from office.council.places.rules import Commune
from office.kit.tabular.review import Decisions
from tests.office.casework.petitions.importing.files import (
    BRIDGE,
    DOCTOR,
    LETTERHEAD,
    as_csv,
    as_docx,
    as_stored,
    as_xlsx,
    cells,
    read,
)
from tests.office.casework.petitions.importing.helpers import PUMP, SECTIONED

EXPECTED = [
    ("xã Ưu Lộc", "Giao thông", "province", "Sở Xây dựng"),
    ("xã Khe Sến", "Giao thông", "province", "Sở Xây dựng"),
    ("xã Nam Hoà", "Y tế", "province", "Sở Y tế"),
    ("xã Ưu Lộc", "", "commune", ""),
]


def test_letterhead_sections_and_signature_in_excel_and_word() -> None:
    foot = (("", "Tổng cộng: 4 kiến nghị"), ("", "", "NGƯỜI LẬP BIỂU"), ("", "", "Lê Thị Thu"))
    excel = read(as_xlsx("A3:D3", "A5:D5", "A9:D9", Sheet1=(*LETTERHEAD, *SECTIONED, *foot)))
    word = read(as_docx(LETTERHEAD[:2], LETTERHEAD[2][0], SECTIONED, "Nơi nhận:", "- Lưu: VT."))
    for draft in (excel, word):
        assert cells(draft, "place", "field", "level", "body") == EXPECTED
        assert set(cells(draft, "round", "received")) == {("Trước Kỳ họp thứ 3", "2026-11-24")}
        assert not draft.faulty


def test_another_format_with_other_columns_brings_only_what_is_new() -> None:
    stored = as_stored(read(as_docx(LETTERHEAD[2][0], SECTIONED)))
    rows = (
        ("ma", "noi_dung", "xa", "ngay_nhan"),
        ("A1", DOCTOR.upper(), "Nam Hòa", "2026-11-20"),
        ("A2", DOCTOR, "Nam Hòa", "2026-11-20"),
        ("A2", DOCTOR, "Nam Hòa", "2026-11-20"),
        ("A3", PUMP, "Khe Sến", "2026-11-20"),
    )
    again = read(as_csv(rows), stored=stored)
    assert (cells(again, "reference"), again.doubles) == ([("A2",), ("A3",)], 2)
    later = read(as_docx("Kiến nghị trước kỳ họp thứ 4", SECTIONED), stored=stored)
    assert len(later.records) == 4


def test_a_known_row_with_new_words_or_a_new_result_is_told() -> None:
    headings = ("Mã", "Nội dung", "Xã", "Ngày", "Kết quả")
    first = (headings, ("1", BRIDGE, "Ưu Lộc", "2/11/26", ""), ("2", PUMP, "Ưu Lộc", "2/11/26", ""))
    then = (headings, (*first[1][:4], "Đã giải quyết"), ("2", f"{PUMP} Gấp.", *first[2][2:]))
    draft = read(as_csv(then), stored=as_stored(read(as_csv(first))))
    assert not draft.records
    assert [it.key for it in draft.review.questions] == ["office.ask.reworded"]
    assert "office.import.cell_differs" in [it.key for it in draft.problems]


def test_merged_cells_old_fonts_and_a_sheet_for_each_commune() -> None:
    rows = (
        ("STT", "Néi dung kiÕn nghÞ", "N¬i kiÕn nghÞ", "C¬ quan", "Ngµy nhËn"),
        (1, "§Ò nghÞ söa cÇu treo", "", "Së X©y dùng", datetime.fromisoformat("2026-11-02")),
        (None, None, "", "Së Tµi chÝnh", None),
        (2, "§Ò nghÞ lµm ®­êng", "x· Phó Mü", "", None),
        (3, None, "x· Léc Khª", "", None),
    )
    sheets = {"Xã Ưu Lộc": rows, "Xã Khe Sến": rows}
    draft = read(as_xlsx("A2:A3", "B2:B3", "B4:B5", "E2:E5", font=".VnTime", **sheets))
    assert cells(draft, "text", "place", "helping") == [
        ("Đề nghị sửa cầu treo", "xã Ưu Lộc", "Sở Tài chính"),
        ("Đề nghị làm đường", "xã Phú Mỹ", ""),
        ("Đề nghị làm đường", "xã Lộc Khê", ""),
        ("Đề nghị sửa cầu treo", "xã Khe Sến", "Sở Tài chính"),
    ]
    assert set(cells(draft, "received")) == {("2026-11-02",)}


def test_tables_under_headings_of_their_own_and_prose_as_a_result() -> None:
    prose = "Đã giải quyết một số đoạn; phần còn lại Sở sẽ trình tỉnh bố trí vốn năm sau."
    headings = ("STT", "Nội dung", "Kết quả giải quyết")
    first = (headings, (1, f"Cử tri xã Ưu Lộc đề nghị: {BRIDGE}", prose), (f"2. {PUMP}",))
    draft = read(as_docx("I. Giao thông", first, "II. Y tế", (headings, (1, DOCTOR, "Đã xong"))))
    assert cells(draft, "field", "place", "answer", "result") == [
        ("Giao thông", "xã Ưu Lộc", prose, ""),
        ("Giao thông", "", "", ""),
        ("Y tế", "", "", "resolved"),
    ]
    assert [it.values["value"] for it in draft.review.questions] == [PUMP]


def test_each_fault_is_told_at_its_row_and_the_rest_goes_in() -> None:
    rows = (
        ("Nội dung", "Xã", "Ngày nhận", "Thẩm quyền", "Trạng thái", "Trùng với"),
        (BRIDGE, "Ưu Lộc", "31/11/2026", "", "", ""),
        ("", "Ưu Lộc", "2/11/2026", "", "", ""),
        (PUMP, "Ưu Lộc", "2/11/2026", "Thôn", "Xem lại", ""),
        (DOCTOR, "Ưu Lộc", "ngày 2 tháng 11 năm 2026", "tỉnh", "không", "X-9"),
    )
    draft = read(as_csv(rows))
    assert sorted((it.row, it.field) for it in draft.problems if it.row) == [
        (2, "received"), (3, "text"), (4, "level"), (4, "state"), (5, "repeat_of"),
    ]  # fmt: skip
    assert cells(draft, "text", "received") == [(DOCTOR, "2026-11-02")]


def test_a_former_district_asks_for_its_commune_and_an_unknown_place_is_kept() -> None:
    gone = {"district": "Huyện Phong Hải", "last_day": date(2025, 6, 30), "successor": 1}
    communes = (
        Commune(id=1, kind="commune", name="Ưu Lộc"),
        Commune(id=2, kind="commune", name="Lộc Hòa", **gone),
    )
    places = ("Huyện Phong Hải", "thôn 5, xã Ưu Lộc", "xã Xa Lạ", "Lộc Hoà")
    content = as_csv([("Nội dung", "Địa bàn"), *((BRIDGE, it) for it in places)])
    draft = read(content, *communes)
    assert [it for (it,) in cells(draft, "place")] == [places[0], "xã Ưu Lộc", *places[2:]]
    assert [it.row for it in draft.problems if it.key.endswith("unknown_place")] == [4]
    (question,) = draft.review.questions
    answered = read(content, *communes, decisions=Decisions(answers={question.id: "1"}))
    assert cells(answered, "place")[0] == ("xã Ưu Lộc",)


def test_a_day_to_come_is_an_error_and_lists_in_a_cell_lose_nothing() -> None:
    places = Commune(id=1, kind="commune", name="Ưu Lộc"), Commune(id=2, kind="ward", name="An")
    rows = (
        ("Nội dung", "Xã", "Ngày", "Cơ quan"),
        (BRIDGE, "An", "3/12/2062", ""),
        (DOCTOR, "An, Ưu Lộc", "3/11/2026", "Sở Y tế; BHXH tỉnh"),
    )
    draft = read(as_csv(rows), *places)
    assert cells(draft, "place", "body", "helping") == [("An, Ưu Lộc", "Sở Y tế", "BHXH tỉnh")]
    assert draft.faulty
    assert [it.key for it in draft.review.questions] == ["office.ask.place"]


def test_personal_data_comes_in_masked_unless_the_clerk_confirms_it() -> None:
    said = "Bà Phùng Thị Mơ, ĐT 0912333444, đề nghị sửa cầu."
    content = as_csv([("Nội dung", "Địa bàn"), (said, "xã Ưu Lộc"), (PUMP, "xã Ưu Lộc")])
    draft = read(content)
    masked = [record.values for record in draft.records.values()]
    assert "Bà […], ĐT […], đề nghị sửa cầu." in masked[0]
    assert PUMP in masked[1]
    (question,) = draft.review.questions
    confirmed = read(content, decisions=Decisions(answers={question.id: "as_written"}))
    assert said in next(iter(confirmed.records.values())).values
