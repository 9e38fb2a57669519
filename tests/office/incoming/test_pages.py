"""Papers arrive, are numbered through the year, given to somebody and dealt with."""

import io
import re
from datetime import date

import pytest
from openpyxl import load_workbook

from hub.auth.service import Door
from office.incoming.tables import incoming
from tests.hub.auth.hall import HA, SON
from tests.office.kit.register.stock import on_sqlite
from tests.office.registers.desk import IN, arrive, clerk_on, fill, read
from tests.office.secretariat import read_pdf

OLD_BOOK = """SỔ ĐĂNG KÝ VĂN BẢN ĐẾN
Ngày đến;Số đến;Tác giả;Số, ký hiệu văn bản;Ngày tháng văn bản;\
Tên loại và trích yếu nội dung văn bản;Đơn vị hoặc người nhận;Ngày chuyển;Ký nhận;Ghi chú;Độ mật
02/01/2026;1;UBND tỉnh;5/BC-UBND;30/12/2025;Báo cáo năm;Ban Pháp chế;02/01/2026;Hoa;;
02/01/2026;0127;Sở Y tế;9/SYT-VP;31/12/2025;Công văn về dịch sởi;;;;bản giấy;không
02/01/2026;128;Công an tỉnh;3/BC-CAT;31/12/2025;Báo cáo an ninh;;;;;Mật
"""


@pytest.mark.both_databases
def test_numbers_run_through_the_year_and_a_double_is_noticed(backoffice):
    clerk, same = backoffice.clerk, {"notation": "Số 5/BC-STC", "dated": "27/11/2026"}
    assert "Số đến 1" in read(clerk, clerk.follow(arrive(clerk, **same)))
    again = {"sender": "Sở TC", "notation": "05/BC-STC", "dated": "27.11.26"}
    assert arrive(clerk, **again).status_code == 400
    assert "có vẻ đã có: Số đến 1" in clerk.text()
    clerk.fill_in(f"{IN}/new")
    fill(clerk, f"{IN}/2/return", reason="vào sổ hai lần")
    arrive(clerk, "Đơn")
    assert arrive(clerk, "đơn").status_code == 400
    clerk = clerk_on(backoffice, date(2027, 1, 4))
    arrive(clerk, "Thư cuối năm", arrived="31/12/2026")
    arrive(clerk, "Thư đầu năm")
    assert backoffice.rows(incoming, "year", "serial") == [
        *((2026, "1"), (2026, "2"), (2026, "3"), (2026, "4"), (2027, "1"))
    ]
    for page in (f"{IN}/year/2026?q=5/bc", "/office/search?q=số+5/BC-STC"):
        assert "Báo cáo thu ngân sách" in read(clerk, page)
    assert fill(clerk, f"{IN}/4/edit", arrived="02/01/2027").status_code == 400
    fill(clerk, f"{IN}/4/edit", title="Thư chúc Tết")
    assert "Thư cuối năm → Thư chúc Tết" in read(clerk, f"{IN}/4")
    assert clerk.open(f"{IN}/year/x").status_code == 404


@on_sqlite
@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ({"secrecy": "b"}, "sổ văn bản mật bằng giấy"),
        ({"arrived": "01/12/2026"}, "chưa tới"),
        ({"arrived": "30/11/2016"}, "phải thuộc năm 2026"),
        ({"dated": "01/12/2026"}, "không thể sau ngày đến"),
    ],
)
def test_what_cannot_be_registered_is_said_at_its_field(backoffice, typed, said):
    assert arrive(backoffice.clerk, **typed).status_code == 400
    assert said in backoffice.clerk.text()
    assert backoffice.rows(incoming, "id") == []


@on_sqlite
@pytest.mark.slow
def test_a_clock_that_has_leapt_registers_nothing(backoffice):
    arrive(backoffice.clerk)
    clerk = clerk_on(backoffice, date(2036, 11, 30))
    arrive(clerk, "Khác")
    assert "hãy mở sổ năm 2036" in clerk.text()
    assert backoffice.rows(incoming, "id") == [(1,)]


@pytest.mark.both_databases
@pytest.mark.slow
def test_the_chair_assigns_a_paper_and_its_assignee_reads_only_that(backoffice):
    (member,), clerk = backoffice.committee(SON), backoffice.clerk
    chair = backoffice.signed_in(HA, Door.DESK)
    arrive(clerk, urgency="flash")
    arrive(clerk, "Không phải của Ban")
    assert "Giao xử lý 2 văn bản đến" in read(chair, "/office")
    for wrong in ({}, {"assignee": "nobody"}, {"assignee": SON, "due": "01/11/2026"}):
        assert fill(chair, f"{IN}/1/assign", **wrong).status_code == 400
    fill(chair, f"{IN}/1/assign", assignee=SON, due="02/12/2026", instruction="Tham mưu")
    assert "văn bản đến số 1" in read(member, "/office/notices")
    assert "Xử lý 1 văn bản đến" in read(member, "/office")
    assert "Xử lý 1 văn bản đến" in read(member, "/my")
    for page in (IN, "/office/search?q=so+tai+chinh"):
        assert "thu ngân sách" in read(member, page)
        assert "Không phải của Ban" not in member.page
    assert member.open(f"{IN}/2").status_code == 404
    fill(member, f"{IN}/1", act="receive")
    clerk = clerk_on(backoffice, date(2026, 12, 4))
    assert "Đôn đốc 1 văn bản" in read(clerk, "/office")
    assert "Quá hạn 2 ngày" in read(clerk, IN)
    fill(clerk, f"{IN}/1", act="finish", outcome="Đã trình")
    assert clerk.fill_in(f"{IN}/1", act="receive").status_code == 400
    (done, _) = backoffice.rows(incoming, "state", "outcome", "passed_on", "receipt")
    assert done[:3] == ("done", "Đã trình", date(2026, 11, 30))
    assert done[3].endswith("Sơn, 30/11/2026")


@pytest.mark.slow
@on_sqlite
def test_an_older_book_is_imported_continued_and_printed(backoffice):
    clerk = backoffice.clerk
    arrive(clerk)
    clerk.open(f"{IN}/import")
    draft = clerk.follow(clerk.hand_in(f"{IN}/import", "so.csv", OLD_BOOK.encode()))
    assert "sổ văn bản mật bằng giấy" in clerk.text()
    done = clerk.follow(clerk.fill_in(draft))
    arrive(clerk, "Thư " + "rất dài " * 110, note="dòng\n" * 60)
    assert backoffice.rows(incoming, "serial", "notation", "handler", "state") == [
        ("1", "", "", "new"),
        ("1a", "05/BC-UBND", "Ban Pháp chế", "done"),
        ("127", "09/SYT-VP", "", "done"),
        ("128", "", "", "new"),
    ]
    pdf, xlsx = (printed(backoffice, export=it) for it in (None, "xlsx"))
    said = read_pdf(pdf)
    assert said.count("SỔ VĂN BẢN ĐẾN NĂM 2026") == 3
    assert (said.count("dòng"), said.count("dài"), said.count("09/SYT-VP")) == (60, 110, 1)
    rows = list(load_workbook(io.BytesIO(xlsx)).active.values)[2:]
    assert ";".join(rows[0]) == OLD_BOOK.splitlines()[1].removesuffix(";Độ mật")
    assert [row[1] for row in rows[1:]] == ["1", "1a", "127", "128"]
    clerk.open(done)
    clerk.send(f"{IN}/undo?undo")
    assert backoffice.rows(incoming, "serial") == [("1",), ("128",)]


@pytest.mark.both_databases
def test_an_undone_import_keeps_its_serials_used(backoffice):
    clerk = backoffice.clerk
    clerk.open(f"{IN}/import")
    clerk.follow(
        clerk.fill_in(clerk.follow(clerk.hand_in(f"{IN}/import", "so.csv", OLD_BOOK.encode())))
    )
    clerk.send(f"{IN}/undo?undo")
    assert "Số đến tiếp theo: 128" in read(clerk, IN)
    arrive(clerk)
    assert backoffice.rows(incoming, "serial") == [("128",)]


def printed(backoffice, **how) -> bytes:
    clerk = backoffice.clerk
    clerk.open(IN)
    clerk.fill_in(f"{IN}/export", **how)
    backoffice.work()
    return clerk.open(re.search(r'href="([^"]+job=\d+)"', clerk.open(IN).text)[1]).content
