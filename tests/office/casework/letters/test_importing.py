"""The open letters of an earlier register. The hall's day is Monday 30 November 2026."""

import re
import zlib
from contextlib import suppress
from datetime import date

import pytest
from lxml.html import fromstring

from office.casework.letters.forms import placeholder
from office.casework.letters.importing.wording import STATES, kind_in, split_writer
from office.casework.letters.tables import letters, steps, writers
from office.kit.imports.tables import drafts
from office.kit.notices.tables import notice
from office.papers.outgoing.tables import outgoing
from tests.office.casework.letters.counter import PATH, did, receive
from tests.office.casework.letters.importing_helpers import (
    DENOUNCER,
    IMPORT,
    ORDINARY,
    REGISTER,
    UNCLEAR,
    WORDS,
    letter_row,
)
from tests.office.casework.letters.searching import Somebody, files_of, found, rows_of
from tests.office.casework.petitions.importing.files import as_csv, as_xlsx
from tests.office.papers.registers.desk import fill


def _preview(clerk, content: bytes, name: str = "so.csv") -> str:
    clerk.open(IMPORT)
    return clerk.follow(clerk.hand_in(IMPORT, name, content))


def _import(clerk) -> str:
    return clerk.follow(clerk.fill_in(_preview(clerk, as_csv(REGISTER))))


@pytest.mark.both_databases
def test_letters_go_on_from_their_state_without_a_new_paper(backoffice):
    clerk = backoffice.clerk
    _import(clerk)
    assert "Đã thêm 3 đơn" in clerk.text()
    assert backoffice.rows(letters, "reference", "kind", "state", "body", "backlog") == [
        ("1/ĐT", "complaint", "monitoring", "Sở Xây dựng", True),
        ("2/ĐT", "denunciation", "answered", "Thanh tra tỉnh", False),
        ("5/ĐT", "mixed", "monitoring", "Sở Xây dựng", False),
    ]
    assert backoffice.rows(letters, "due_from", "due")[0] == (date(2026, 9, 4), date(2026, 10, 15))
    assert backoffice.rows(letters, "summary")[1:] == [(placeholder(),)] * 2
    assert backoffice.rows(writers, "protected") == [(False,), (True,), (True,)]
    assert backoffice.rows(outgoing, "id") == backoffice.rows(notice, "id") == []
    clerk.open(f"{PATH}/1")
    assert all(it in clerk.text() for it in (ORDINARY.name, ORDINARY.address, "45/PC-HĐND"))
    assert "không rõ nguồn" in clerk.text()
    assert "Viết tóm tắt" not in clerk.text()
    assert "Viết tóm tắt" in clerk.open(f"{PATH}/2").text

    clerk.open("/office")
    assert "Xử lý 1 đơn thư quá hạn" in clerk.text()
    assert "quá hạn trả lời" not in clerk.text()
    did(clerk, 1, "urge", signer="Lê Văn An")
    clerk.open("/office")
    assert "Việc tồn đã quá hạn" not in clerk.text()
    assert "Đôn đốc 1 đơn quá hạn trả lời" in clerk.text()


def test_a_second_import_adds_nothing_and_an_undo_forgets_the_writers(backoffice):
    clerk = backoffice.clerk
    done = _import(clerk)
    _preview(clerk, as_xlsx(Sổ=REGISTER), "lai.xlsx")
    assert "3 dòng trùng" in clerk.text()
    assert "Tệp không ghi ngày này" not in clerk.text()
    clerk.open(done)
    clerk.follow(clerk.send(f"{IMPORT}?undo"))
    assert backoffice.rows(letters, "id") == backoffice.rows(steps, "id") == []
    assert backoffice.rows(writers, "sealed") == [(b"",)] * 3


@pytest.mark.parametrize("kind", ["Phản ánh", "Tố cáo"])
def test_the_preview_asks_about_a_known_letter_with_a_corrected_day(backoffice, kind):
    clerk, head = backoffice.clerk, ("Số đơn", "Ngày nhận", "Họ và tên", "Loại đơn", "Nội dung")
    first = [(f"{at}/ĐT", "30/10/2026", "Lê Thị Thu", kind, f"Thửa đất {at}") for at in range(1, 5)]
    clerk.follow(clerk.fill_in(_preview(clerk, as_csv([head, *first]))))
    second = (
        ("1/ĐT", "11/10/2026", "Lê Thị Thu", kind, "Thửa đất 1"),
        ("2/ĐT", "11/10/2025", "Lê Thị Thu", kind, "Tiền điện"),  # another year's number
        ("3/ĐT", "11/10/2025", "Ngô Bá Thiện", kind, "Thửa đất 3"),
        ("9/ĐT", "11/11/2026", "Lê Thị Thu", kind, "Thửa đất 4"),  # she wrote again
        ("4/ĐT", "30/10/2026", "Lê Thị Thu", kind, "Thửa đất 4 (đã sửa)"),
    )
    preview = _preview(clerk, as_csv([head, *second]))
    assert re.findall("Danh sách đã có “(.+?)”", clerk.text()) == ["1/2026", "4/2026"]
    assert ("Thửa đất 1" in clerk.text()) == (kind == "Phản ánh")
    clerk.follow(clerk.fill_in(preview))
    assert backoffice.rows(letters, "reference")[4:] == [("2/ĐT",), ("3/ĐT",), ("9/ĐT",)]


def test_no_writer_is_stored_in_clear_and_no_denouncer_is_shown(backoffice):
    clerk, folder = backoffice.clerk, backoffice.doors.settings.keys_dir.parent
    many = [letter_row(at, DENOUNCER, "TC", f"{WORDS.name} {at}") for at in range(6, 110)]
    preview = _preview(clerk, as_xlsx(Sổ=[*REGISTER, *many]), "so.xlsx")
    shown = {}
    for tab in ("ready", "look", "left", "columns"):
        shown[tab] = clerk.open(f"{preview}?tab={tab}").content
    clerk.open(preview)
    shown["errors"] = clerk.fill_in(preview, do="faulty:").content
    assert shown["errors"].startswith(b"PK")
    stored = {"draft": backoffice.rows(drafts, "packed")[0][0]}
    with suppress(zlib.error):
        stored["draft"] = zlib.decompress(stored["draft"])
    clerk.open(preview)
    clerk.follow(clerk.fill_in(preview))
    assert backoffice.rows(letters, "id") == []  # the batches wait for the job
    waiting = files_of(folder) | rows_of(backoffice.office)
    stored |= {f"waiting {where}": it for where, it in waiting.items()}
    backoffice.work()
    assert len(backoffice.rows(letters, "id")) == 107
    stored |= files_of(folder) | rows_of(backoffice.office)

    assert found((DENOUNCER, UNCLEAR, WORDS), shown | stored) == set()
    assert found((ORDINARY,), stored) == set()
    # The same search finds who may be shown, and what is kept in the open.
    assert found((ORDINARY,), shown)
    assert found((Somebody("bồithường", "Xâydựng", "0111222333", "0444555666"),), stored)


@pytest.mark.parametrize("first", [0, 2], ids=["headings", "no headings"])
def test_neither_a_files_name_nor_its_first_row_shows_a_denouncer(backoffice, first):
    clerk, rows = backoffice.clerk, [*REGISTER[:2], REGISTER[3], REGISTER[4]]
    preview = _preview(clerk, as_csv(rows[first:]), f"{DENOUNCER.name}.csv")
    tabs = ("ready", "look", "left", "columns")
    shown = {tab: clerk.open(f"{preview}?tab={tab}").content for tab in tabs}
    assert found((DENOUNCER, UNCLEAR), shown) == set()


def test_a_sheets_name_shows_no_denouncer_and_an_old_copy_is_still_skipped(backoffice):
    clerk = backoffice.clerk
    sheets = {DENOUNCER.name: REGISTER[:5], f"{UNCLEAR.name} cũ": [*REGISTER[:4], REGISTER[6]]}
    preview = _preview(clerk, as_xlsx(**sheets), "so.xlsx")
    tabs = ("ready", "look", "left", "columns")
    shown = {tab: clerk.open(f"{preview}?tab={tab}").content for tab in tabs}
    assert found((DENOUNCER, UNCLEAR), shown) == set()
    clerk.open(preview)
    clerk.follow(clerk.fill_in(preview))
    assert backoffice.rows(letters, "reference") == [("1/ĐT",), ("2/ĐT",)]


def test_ticked_classes_are_read_and_masked_cells_refused(backoffice):
    clerk = backoffice.clerk
    rows = (
        ("Ngày nhận", "Họ và tên", "Nội dung", "Khiếu nại", "Tố cáo", "Kiến nghị, phản ánh"),
        ("2/11/2026", "Lê Thị Thu", "Giá đất", "x", "", ""),
        ("2/11/2026", "Nặc danh", "Thu phí", "x", "x", ""),
        ("2/11/2026", "[…]", "[…]", "", "x", ""),
        ("2/12/2026", "Lê Thị Thu", "Ngày chưa đến", "", "", "x"),
    )
    clerk.follow(clerk.fill_in(_preview(clerk, as_csv(rows))))
    stored = [("complaint", "eligible"), ("mixed", "anonymous")]
    assert backoffice.rows(letters, "kind", "eligibility") == stored


def test_a_section_heading_in_the_first_column_is_no_faulty_letter(backoffice):
    clerk = backoffice.clerk
    rows = [*REGISTER[:3], ("II. THÁNG 12",), REGISTER[3]]
    clerk.follow(clerk.fill_in(_preview(clerk, as_csv(rows))))
    assert backoffice.rows(letters, "reference") == [("1/ĐT",), ("2/ĐT",)]
    assert backoffice.rows(drafts, "id") == []


def test_an_earlier_transfer_is_typed_without_a_paper(backoffice):
    clerk = backoffice.clerk
    receive(clerk, received="01/10/2026", reference="88/ĐT")
    typed = {"body": "Sở Y tế", "day": "05/10/2026", "notation": "7/PC", "due": "20/12/2026"}
    clerk.follow(fill(clerk, f"{PATH}/1/do?act=transfer&earlier=1", **typed))
    assert backoffice.rows(letters, "reference", "state", "due_from", "due") == [
        ("88/ĐT", "monitoring", date(2026, 10, 5), date(2026, 12, 20))
    ]
    assert backoffice.rows(outgoing, "id") == []


def test_the_words_of_offices():
    kinds = {
        "KN": "complaint",
        "to cao": "denunciation",
        "KN, PA": "feedback",
        "KN/TC": "mixed",
        "Khiếu nại, tố cáo": "mixed",
        "Không phải khiếu nại": "",
        "Khác": "",
    }
    assert {words: kind_in(words) for words in kinds} == kinds
    states = {
        "Chưa chuyển": "received",
        "Đang giải quyết": "monitoring",
        "Đã chuyển, chưa có kết quả": "monitoring",
        "Đã trả lời, chưa báo công dân": "answered",
        "da tra loi": "answered",
        "Đã thông báo cho công dân": "told",
        "Chưa kết thúc": "monitoring",
        "Đã hướng dẫn": "closed",
    }
    assert {words: STATES.read(words).status for words in states} == states
    assert split_writer("Lê Thu (thôn 3, xã An)") == ("Lê Thu", "thôn 3, xã An")
    assert split_writer("Lê Thu, trú tại xã An") == ("Lê Thu", "xã An")


def test_an_import_is_one_line_of_a_letters_history(backoffice):
    _import(backoffice.clerk)
    story = fromstring(backoffice.clerk.open(f"{PATH}/1").text).find_class("story")[-1]
    (entry,) = story
    assert "nhập từ tệp" in entry.text_content()


@pytest.mark.parametrize("path", [IMPORT, "/office/petitions/import"])
def test_the_preview_warns_once_of_a_body_that_is_not_listed(backoffice, path):
    clerk = backoffice.clerk
    rows = [("Nội dung", "Ngày nhận", "Phân loại đơn", "Cơ quan giải quyết")]
    for subject, body in (
        ("Sửa cột điện.", "Điện lực An Bình"),
        ("Thay công tơ.", "Điện lực An Bình"),
        ("Xây chợ.", ""),
    ):
        rows.append((subject, "01/09/2026", "Phản ánh", body))
    clerk.open(path)
    clerk.follow(clerk.hand_in(path, "so.csv", as_csv(rows)))
    assert clerk.text().count("chưa có trong danh sách cơ quan") == 1
    assert "“Điện lực An Bình” chưa có" in clerk.text()
