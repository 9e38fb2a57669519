"""A draft's citations, amendments and bodies are checked against the library on a day."""

from datetime import date

import pytest
from sqlalchemy import true

from db.engine import write
from office.council.places.tables import communes
from office.council.units.tables import mergers
from office.decisions.library.draft_check.check import MAX_CHARACTERS, check_text
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.mentions import Mentions
from office.decisions.library.draft_check.report import Reporter
from office.decisions.library.tables import passages
from office.decisions.record.life.tables import links
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit
from tests.office.decisions.library.draft_check.samples import AID, AID_TEXT, add

TODAY = date(2026, 1, 1)
RAISE = f"Điều 1. Sửa đổi khoản 1 Điều 2 của {AID} như sau:\n“1. Tiền ăn: {{}} đồng.”"


def report(office, text, *, day=TODAY, hidden=None, title=""):
    with office.connect() as connection:
        library = Library(connection, day, passages.c.act != hidden if hidden else true())
        return Reporter("en", library).report(check_text(library, text.splitlines(), title=title))


def entries(office, name, text, **options):
    groups = report(office, text, **options).groups
    return [entry for group in groups if group.name == name for entry in group.entries]


def warnings(office, text, **options):
    return {entry.title: entry.note for entry in entries(office, "warnings", text, **options)}


def sides(entry):
    return {label: "".join(words for words, _ in pieces) for label, pieces in entry.sides}


def test_a_basis_is_warned_of_from_the_day_that_it_changes(office_db):
    add(office_db, 1, AID_TEXT)
    add(office_db, 3, f"Điều 1. Bãi bỏ khoản 2 Điều 2 của {AID}.")
    add(office_db, 5, f"Điều 1. Ngưng hiệu lực thi hành {AID}.")
    add(office_db, 7, f"Điều 1. Bãi bỏ toàn bộ {AID}.")
    basis, april = f"Căn cứ {AID};", date(2020, 4, 1)
    assert not warnings(office_db, basis, day=date(2020, 2, 1))
    for month in (3, 5, 7):
        [entry] = entries(office_db, "warnings", basis, day=date(2020, month, 28))
        assert entry.note.split(" · ")[0].endswith(f"by 0{month}/2020/NQ-HĐND")
        assert entry.quotes == [[("Căn cứ ", False), (AID, True), (";", False)]]
    assert not warnings(office_db, f"Căn cứ khoản 1 Điều 2 {AID};", day=april)
    assert warnings(office_db, f"Căn cứ điểm a khoản 2 Điều 2 {AID};", day=april)


def test_a_repeal_for_one_commune_leaves_the_wording_in_place(office_db):
    add(office_db, 1, AID_TEXT)
    add(office_db, 3, f"Điều 1. Bãi bỏ khoản 1 Điều 2 của {AID}.")
    with write(office_db) as connection:
        connection.execute(links.update().values(area="xã Vinh Phong"))
    [entry] = entries(office_db, "citations", f"Căn cứ khoản 1 Điều 2 {AID};")
    assert entry.note == "Partly expired by 03/2020/NQ-HĐND, only in xã Vinh Phong"
    assert "500.000" in str(report(office_db, RAISE.format(1)))


@pytest.mark.parametrize(
    ("text", "incomplete"),
    [
        ("Căn cứ Nghị quyết 09/2021 của HĐND tỉnh;", ["Nghị quyết 09/2021"]),
        ("Theo Quyết định số 15 ngày 02/3/2024.", ["Quyết định số 15"]),
        ("Điều 1. Áp dụng Nghị định 30 của Chính phủ, Thông tư 5.", ["Nghị định 30", "Thông tư 5"]),
        ("Căn cứ Nghị định số 30/2020/NĐ-CP;\nĐiều 1. Áp dụng Nghị định 30.", []),
        ("Điều 1. HĐND quyết định 3 nội dung và quyết định 1.500 biên chế.", []),
        ("Căn cứ NQ 11/2021, Nghị quyết HĐND tỉnh số 21/2021;", ["NQ 11/2021", "số 21/2021"]),
        ("Căn cứ Nghị quyết số 17/2021/NQ-HĐND và 18/2022;", ["18/2022"]),
        ("Điều 1. Gửi quyết định 05 ngày làm việc trước tháng 3/2026.", []),
        ("Điều 1. Chi trả vào các tháng 3/2026, 6/2026 và 9/2026.", []),
        ("Nghị quyết số: 12\nĐiều 1. Đặt tên đường.", []),
    ],
)
def test_an_act_that_is_named_by_a_part_of_its_number_is_noticed(text, incomplete):
    assert [name for name, _ in Mentions(text.splitlines()).incomplete_citations()] == incomplete


def test_unknown_unchecked_and_hidden_acts_are_never_valid(office_db):
    key = add(office_db, 1, AID_TEXT, checked=False)
    text = f"Số: 09/2026/NQ-HĐND\nCăn cứ Điều 9 Luật Đất đai;\nCăn cứ Điều 1 {AID};"
    notes = [entry.note for entry in entries(office_db, "citations", text)]
    assert notes == ["Unknown: not found in the library", "Not checked"]
    assert report(office_db, text).summary == "2 citations not verified"
    assert "500.000" in str(report(office_db, RAISE.format(1)))
    assert "500.000" not in str(report(office_db, RAISE.format(1), hidden=key))


def test_a_missing_place_is_told_from_an_added_or_attached_one(office_db):
    add(office_db, 1, AID_TEXT)
    add(
        office_db,
        2,
        f"Điều 1. Bổ sung Điều 2a vào sau Điều 2 {AID} như sau:\n“Điều 2a. Gạo\n1. Có.”",
    )
    issuing = "Điều 1. Ban hành kèm theo Nghị quyết này Quy định về học sinh./."
    add(office_db, 3, f"{issuing}\nQUY ĐỊNH\n{AID_TEXT}")
    add(office_db, 4, issuing)
    add(office_db, 5, "")
    text = f"""Điều 1. Áp dụng
    1. Theo khoản 3 Điều 2, khoản 1 Điều 2a và Điều 7 của {AID}.
    2. Theo Điều 2 và Điều 3 Quy định kèm theo Nghị quyết số 03/2020/NQ-HĐND.
    3. Theo Điều 8 Nghị quyết số 04/2020/NQ-HĐND và Điều 8 Nghị quyết số 05/2020/NQ-HĐND.
    4. Trừ khoản 1 và khoản 5 Điều này, cùng Điều 6 của Nghị quyết này."""
    assert list(warnings(office_db, text)) == [
        f"Khoản 3 Điều 2 {AID}",
        f"Điều 7 {AID}",
        "Điều 3 Nghị quyết số 03/2020/NQ-HĐND",
        "Khoản 5 Điều 1",
        "Điều 6",
    ]
    assert report(office_db, text).summary == "5 warnings · 2 citations not verified"


def test_repealing_a_regulations_article_leaves_the_acts_own(office_db):
    add(office_db, 1, f"Điều 1. Ban hành Quy định.\nĐiều 2. Thi hành./.\nQUY ĐỊNH\n{AID_TEXT}")
    add(office_db, 2, f"Điều 1. Bãi bỏ Điều 2 của Quy định kèm theo {AID}.")
    assert warnings(office_db, f"Căn cứ Điều 2 của Quy định kèm theo {AID};")
    assert entries(office_db, "citations", f"Căn cứ Điều 2 {AID};")[0].note == "In force"


def test_each_kind_of_amendment_is_compared(office_db):
    add(office_db, 1, AID_TEXT)
    text = f"""Điều 1. Sửa đổi, bổ sung một số điều của {AID}
    1. Thay thế từ “tỉnh” bằng từ “xã” tại Điều 1.
    2. Sửa đổi, bổ sung Điều 2 như sau:
    a) Bãi bỏ khoản 1.
    b) Điểm b khoản 2 được sửa đổi như sau: “b) Theo Điều 2 Nghị quyết này.”
    c) Bổ sung khoản 3 và khoản 4 như sau:
    “3. Gạo.
    4. Sách.”"""
    assert [tuple(sides(entry).values()) for entry in entries(office_db, "comparisons", text)] == [
        (
            "Điều 1. Đối tượng\nHọc sinh của tỉnh, học tại trường của tỉnh.",
            "Điều 1. Đối tượng\nHọc sinh của xã, học tại trường của xã.",
        ),
        ("1. Tiền ăn: 500.000 đồng.", "(Repealed)"),
        ("b) Từ 10 km: 200.000 đồng.", "b) Theo Điều 2 Nghị quyết này."),
        ("(None yet)", "3. Gạo."),
        ("(None yet)", "4. Sách."),
    ]
    assert not warnings(office_db, text)


def test_the_wording_in_force_has_only_confirmed_and_readable_amendments(office_db):
    def compared(**options):
        [entry] = entries(office_db, "comparisons", RAISE.format("900.000"), **options)
        return entry

    add(office_db, 1, AID_TEXT)
    amending = add(office_db, 2, RAISE.format("600.000"))
    assert sides(compared())["In force"] == "1. Tiền ăn: 600.000 đồng."
    assert ("900.000", True) in compared().sides[1][1]
    assert sides(compared(hidden=amending))["The library’s text"] == "1. Tiền ăn: 500.000 đồng."
    assert "02/2020" not in compared(hidden=amending).note

    add(office_db, 3, RAISE.format("700.000"), confirmed=False)
    add(office_db, 4, f"Điều 1. Sửa đổi đoạn cuối khoản 1 Điều 2 của {AID} như sau: “một tháng.”")
    assert sides(compared())["The library’s text"] == "1. Tiền ăn: 600.000 đồng."
    assert compared().note.endswith("changes made by 03/2020/NQ-HĐND, 04/2020/NQ-HĐND")

    add(office_db, 5, RAISE.format("800.000"))
    assert sides(compared())["In force"] == "1. Tiền ăn: 800.000 đồng."


def test_related_acts_are_in_force_and_on_the_subject(office_db):
    add(office_db, 1, AID_TEXT)
    current = add(office_db, 2, f"{AID_TEXT}\nĐiều 3. Nghị quyết này thay thế {AID}.")
    add(office_db, 3, "Điều 1. Phí chợ.", title="Quy định phí chợ trên địa bàn tỉnh Nghệ An")
    title = "Quy định hỗ trợ học sinh bán trú năm 2026 trên địa bàn tỉnh Nghệ An"
    assert [entry.act for entry in entries(office_db, "related", "", title=title)] == [current]


def test_abolished_bodies_count_only_where_they_are_meant(office_db):
    meant = {
        "Giao Sở Lao động, Thương binh & Xã hội.": "Sở Lao động - Thương binh và Xã hội",
        "Uỷ ban nhân dân tỉnh Hoà Bình chi trả.": "Tỉnh Hòa Bình",
        "UBND huyện sửa nhà cũ.": "Ủy ban nhân dân huyện",
        f"Theo {AID} của HĐND tỉnh, giao Sở GTVT chủ trì.": "Sở GTVT",
        "Thay cụm từ “Sở TN&MT” bằng cụm từ “cấp huyện” tại Điều 2.": "Cấp huyện",
    }
    for text, name in meant.items():
        assert list(warnings(office_db, f"Điều 1. {text}")) == [name]
        assert not warnings(office_db, f"Điều 1. {text}", day=date(2025, 2, 28))
    historical = f"""Căn cứ Thông tư số 01/2021/TT-BTC hướng dẫn ngân sách cấp tỉnh, cấp huyện;
    Điều 1. Theo Thông tư số 02/2021/TT-BKHĐT ngày 1/2/2021 của Bộ trưởng Bộ Kế hoạch và Đầu tư.
    Điều 2. Áp dụng {AID} do Hội đồng nhân dân tỉnh Bắc Giang ban hành.
    Điều 3. Cán bộ giao thông vận tải của tỉnh Hà Nam (cũ) và các quan hệ khác."""
    assert warnings(office_db, historical) == {}


def test_the_councils_own_mergers_count(office_db):
    ended = {"last_day": date(2025, 6, 30)}
    commune = {"kind": "commune", "district": "", "group_name": ""}
    rows = [
        (unit, {"id": 91, "kind": "department", "name": "Sở Du lịch", **ended}),
        (unit, {"id": 92, "kind": "department", "name": "Sở Du lịch và Thể thao"}),
        (communes, {"id": 1, "name": "Tân Lộc", **commune}),
        (communes, {"id": 2, "name": "Tân Lộc", "successor": 1, **commune, **ended}),
        (communes, {"id": 3, "name": "Mỹ An", "successor": 1, **commune, **ended}),
    ]
    with write(office_db) as connection:
        for table, row in rows:
            values = {"first_day": None, **row}
            connection.execute(table.insert(), values | derived_values(table, values))
        connection.execute(mergers.insert().values(unit=91, heir=92, day=TODAY, moved="{}"))
    assert not warnings(office_db, "Giao Sở Du lịch và Thể thao, xã Tân Lộc, xã Mỹ An Đông.")
    assert warnings(office_db, "Giao Sở Du lịch và xã Mỹ An.") == {
        "Sở Du lịch": "Abolished on 01/07/2025 · Successor: Sở Du lịch và Thể thao",
        "Xã Mỹ An": "Abolished on 01/07/2025 · Successor: xã Tân Lộc",
    }


def test_an_overlong_draft_says_that_its_end_was_left_out(office_db):
    text = f"Điều 1. Xem Điều 2 Nghị quyết này.{' ' * MAX_CHARACTERS}\nĐiều 2. Hết."
    assert report(office_db, text).summary == "Only part of the text was checked"


def test_the_comparison_says_that_a_place_was_repealed(office_db):
    add(office_db, 1, AID_TEXT)
    add(office_db, 2, f"Điều 1. Bãi bỏ Điều 2 của {AID}.")
    [entry] = entries(office_db, "comparisons", RAISE.format(1))
    assert "(Already repealed)" in sides(entry).values()
    assert "02/2020" in entry.note


def test_a_repeal_counts_although_the_repealed_text_is_absent(office_db):
    add(office_db, 7, f"Điều 1. Bãi bỏ {AID}.")
    basis = f"Căn cứ {AID};"
    [note] = warnings(office_db, basis).values()
    assert note.startswith("Annulled by 07/2020/NQ-HĐND")
    assert not warnings(office_db, basis, day=date(2020, 6, 1))
    assert not warnings(office_db, f"Căn cứ {AID} của Hội đồng nhân dân tỉnh Hà Tĩnh;")
    with office_db.connect() as connection:
        library = Library(connection, TODAY, true())
        found = check_text(library, [basis], issuer="Hội đồng nhân dân xã Nam Đàn")
    assert [cited.status for cited in found.citations] == ["annulled"]


def test_an_article_that_starts_later_repeals_nothing_before_its_day(office_db):
    add(office_db, 1, AID_TEXT)
    later = "Điều 3. Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2030."
    add(office_db, 3, f"Điều 1. Thu phí.\nĐiều 2. Bãi bỏ {AID}.\n{later}")
    assert not warnings(office_db, f"Căn cứ {AID};")
    assert warnings(office_db, f"Căn cứ {AID};", day=date(2030, 1, 1))
