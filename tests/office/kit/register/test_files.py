"""Rows come from a file and go into one."""

import io
import re
from concurrent.futures import ThreadPoolExecutor
from datetime import date, datetime
from html import unescape

import docx
import openpyxl
import pytest

from hub.auth.service import Door
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import where
from tests.office.kit.register.files_helpers import MESSY, hand_in
from tests.office.kit.register.stock import (
    EXPORT,
    IMPORT,
    NEW,
    job_link,
    listed,
    numbered,
    on_sqlite,
    stock,
    undo,
)


def press(visitor, draft: str, act: str) -> None:
    key = unescape(re.search(f'name="do" value="({act}[^"]*)"', visitor.page)[1])
    visitor.follow(visitor.fill_in(draft, do=key))


def cells(content: bytes) -> list[tuple]:
    return list(openpyxl.load_workbook(io.BytesIO(content), data_only=True).active.values)


@pytest.mark.slow
def test_good_rows_go_in_once_and_a_bad_one_waits_until_it_is_mended(backoffice):
    clerk = backoffice.clerk
    draft = hand_in(clerk, MESSY)
    assert "Nhập 2 khách mời" in clerk.text()
    assert backoffice.rows(guests, "name") == []
    assert where(clerk.fill_in(draft)) == clerk.follow(clerk.fill_in(draft))
    assert "Đã thêm 2 khách mời" in clerk.text()
    assert f'href="{draft}"' in clerk.page
    assert backoffice.signed_in(ADMIN, Door.DESK).open(draft).status_code == 400
    clerk.open(draft)
    press(clerk, draft, "use:")
    clerk.follow(clerk.fill_in(draft))
    assert f'href="{draft}"' not in clerk.page
    assert backoffice.rows(guests, "name", "body", "phone", "day") == [
        ("Lê Thị Hòa", "Sở Y tế", "0912345678", date(2026, 12, 8)),
        ("Võ Thị Cúc", "Sở Nội vụ", "", None),
        ("Trần Văn Bình", "Sở Y tế", "", date(2026, 11, 30)),
    ]


@pytest.mark.slow
@on_sqlite
def test_a_row_added_since_the_preview_is_not_doubled_unless_the_clerk_says_so(backoffice):
    clerk = backoffice.clerk
    draft = hand_in(clerk, MESSY)
    press(clerk, draft, "tab:left")
    press(clerk, draft, "keep:")
    stock(backoffice, {"name": "Võ Thị Cúc", "body": "Sở Nội vụ"})
    assert where(clerk.fill_in(draft, seen="older")).endswith("?again")
    clerk.fill_in(draft)
    assert backoffice.rows(guests, "name") == [("Võ Thị Cúc",), ("Lê Thị Hòa",), ("LÊ THỊ HOÀ",)]
    (faulty,) = cells(clerk.fill_in(draft, do="faulty:").content)[3:]
    assert faulty[0] == "Trần Văn Bình"
    assert "Ngày dự: Tháng 11 có 30 ngày." in faulty[-1]


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize("day", ["31/11/2026", "30/11/2026"], ids=["a faulty row", "only doubles"])
def test_reading_again_after_an_undo_offers_the_rows_that_were_doubles(backoffice, day):
    clerk, file = backoffice.clerk, f"Họ và tên;Ngày dự\nLê Thị Hòa;\nTrần Văn Bình;{day}".encode()
    done = clerk.follow(clerk.fill_in(hand_in(clerk, file)))
    imported = backoffice.rows(guests, "name")
    draft = hand_in(clerk, file)
    assert f"{len(imported)} dòng trùng" in clerk.text()
    clerk.open(done)
    undo(clerk)
    assert backoffice.rows(guests, "name") == []
    clerk.open(draft)
    press_again = re.search(r'value="([^"]*)"[^>]*>\s*Đọc lại', clerk.page)[1]
    clerk.follow(clerk.fill_in(draft, do=press_again))
    assert f"{len(imported)} khách mời sẵn sàng" in clerk.text()
    clerk.fill_in(draft)
    assert backoffice.rows(guests, "name") == imported


@on_sqlite
def test_the_footer_counts_a_doubted_row_among_the_ready_ones(backoffice):
    stock(backoffice, "Võ Thị Cúc")
    clerk, rows = backoffice.clerk, "Lê Thị Hòa;\nVo Thi Cuc;\nTrần Văn Bình;31/11/2026"
    draft = hand_in(clerk, f"Họ và tên;Ngày dự\n{rows}".encode())
    clerk.follow(clerk.fill_in(draft, do="read:", **{"answer:1.A3": "keep"}))
    assert "2 khách mời sẵn sàng. Trong đó có 1 dòng cần xem lại" in clerk.text()
    assert "không mất. Trong đó" not in clerk.text()


SECTIONS = """STT;Họ tên;Đơn vị công tác;Điện thoại liên hệ;Ngày dự;Xác nhận;Biển số xe
(1);(2);(3);(4);(5);(6);(7)
I;Các sở, ban, ngành;;;;;
1;Lê Thị Hòa;Sở Y tế;912345678;8.12.26;x;75A-123.45
2;Trần Văn Bình;Sở Y tế;091;8-9/12/2026;;
;ĐẠI BIỂU MỜI;;;;;
3;Vo Thi Cuc;;;;;
4;Võ Văn Dũng;;0912000111;;;
;LÊ VĂN EM;;;;;
""".encode()


@on_sqlite
@pytest.mark.slow
def test_the_preview_says_what_will_be_stored_and_what_will_not(backoffice):
    stock(backoffice, "Võ Thị Cúc", {"name": "Võ Văn Dũng", "phone": "0912000999"})
    clerk = backoffice.clerk
    draft = hand_in(clerk, SECTIONS)
    for said in (
        "Cột “Biển số xe” sẽ không được nhập.",
        "Ngày dự: Ô này chỉ nhận một ngày. Dùng 08/12/2026",
        "“ĐẠI BIỂU MỜI” có vẻ là đề mục.",
        "“Vo Thi Cuc” chỉ khác “Võ Thị Cúc”",
        "ghi “0912000999”. “0912000111” trong tệp không được nhập",
    ):
        assert said in clerk.text()
    clerk.open(f"{draft}?tab=columns")
    assert "75A-123.45" in clerk.text()
    clerk.open(f"{draft}?tab=ready")
    assert "Lê Thị Hòa Sở Y tế 0912345678 08/12/2026 Sẽ dự" in clerk.text()
    clerk.fill_in(draft)
    assert backoffice.rows(guests, "name")[2:] == [("Lê Thị Hòa",), ("LÊ VĂN EM",)]


@pytest.mark.slow
@on_sqlite
def test_waiting_files_and_earlier_jobs_are_folded_above_the_list(backoffice):
    stock(backoffice, "An")
    for kind in ("xlsx", "docx"):
        hand_in(backoffice.clerk, MESSY, f"{kind}.csv")
        exported(backoffice, "", kind)
    listed(backoffice.clerk)
    in_sight = re.sub("</summary>.*?</details>", "", backoffice.clerk.page, flags=re.S)
    assert "2 tệp còn dòng chưa nhập" in in_sight
    assert (in_sight.count('class="job"'), in_sight.count(f"{IMPORT}/")) == (1, 0)
    backoffice.clerk.open("/office")
    assert "Nhập nốt khách mời từ tệp docx.csv · xlsx.csv" in backoffice.clerk.text()


@on_sqlite
def test_a_file_that_is_no_table_says_so(backoffice):
    backoffice.clerk.open(IMPORT)
    assert backoffice.clerk.hand_in(IMPORT, "khach.xlsx", b"%PDF-1.7\n").status_code == 400
    assert "PDF" in backoffice.clerk.refusal()


@pytest.mark.slow
@on_sqlite
def test_unknown_headings_are_assigned_once_and_remembered(backoffice):
    clerk, file = backoffice.clerk, "STT;Quý danh;Chức vụ\n1;{};Giám đốc\n2;Lê Văn Ba;Chủ tịch"
    draft = hand_in(clerk, file.format("Lê Văn An").encode())
    for at, answer in ((0, "rows"), (2, "name")):
        clerk.open(f"{draft}?tab=columns")
        name = re.findall('<select name="(is:[^"]+)"', clerk.page)[at]
        clerk.follow(clerk.fill_in(draft, do="tab:", **{name: answer}))
    clerk.fill_in(draft)
    clerk.fill_in(hand_in(clerk, file.format("Lê Thị Chi").encode()))
    assert listed(clerk) == ["Lê Văn An", "Lê Văn Ba", "Lê Thị Chi"]


def exported(backoffice, query: str, kind: str) -> bytes:
    listed(backoffice.clerk, query)
    backoffice.clerk.fill_in(EXPORT, export=kind)
    link = job_link(backoffice, backoffice.clerk)
    assert "Tải tệp về" in backoffice.clerk.page
    return backoffice.clerk.open(link).content


@pytest.mark.slow
def test_the_filtered_list_is_exported_as_text_and_comes_back_without_doubles(backoffice):
    an = {"name": "Lê An", "phone": "0912345678", "day": date(2026, 12, 8), "note": "=1+1"}
    stock(backoffice, an, {"name": "Lê Ba", "note": "<a>\nb"}, {"name": "Lê Chi", "reply": "no"})
    book = exported(backoffice, "reply=open&sort=-name", "xlsx")
    assert "Trả lời: Chờ trả lời" in cells(book)[1][0]
    assert cells(book)[1][0].startswith(f"{backoffice.site.council()} · ")
    assert cells(book)[4:] == [
        (2, "Lê An", None, None, "0912345678", datetime(2026, 12, 8), "Chờ trả lời", "=1+1")
    ]
    assert backoffice.signed_in(ADMIN, Door.DESK).open(f"{EXPORT}?job=1").status_code == 400
    (table,) = docx.Document(io.BytesIO(exported(backoffice, "reply=open", "docx"))).tables
    assert [it.text for it in table.columns[-1].cells] == ["Ghi chú", "=1+1", "<a>\nb"]
    hand_in(backoffice.clerk, book, "khach.xlsx")
    assert "2 dòng trùng" in backoffice.clerk.text()
    assert "0 khách mời sẵn sàng" in backoffice.clerk.text()


@pytest.mark.soak
@pytest.mark.timeout(900)
def test_five_thousand_rows_come_in_go_out_and_are_undone(backoffice):
    clerk, lines = backoffice.clerk, (f"{it};Sở Y tế;8/12/2026" for it in numbered(5000))
    clerk.fill_in(hand_in(clerk, "\n".join(["Họ tên;Đơn vị;Ngày dự", *lines]).encode()))
    colleague = backoffice.signed_in(ADMIN, Door.DESK)
    with ThreadPoolExecutor(1) as pool:
        importing = pool.submit(job_link, backoffice, clerk)
        while not importing.done():  # the job leaves the write lock to others in between
            colleague.open(NEW)
            colleague.follow(colleague.fill_in(NEW, name="An"))
            undo(colleague)
    done = importing.result()
    assert len(cells(exported(backoffice, "", "xlsx"))) == 5003
    assert len(docx.Document(io.BytesIO(exported(backoffice, "", "docx"))).tables[0].rows) == 5001
    assert "Đã thêm 5.000 khách mời" in clerk.open(done).text
    undo(clerk)
    assert backoffice.work() == 1
    assert listed(clerk) == []
