"""How the notice words its sittings, and which columns its programme has."""

import io

import docx
import pytest
from msgspec.structs import replace

from office.planning.convening.paper import agenda_rows, notice_docx
from office.planning.convening.placeholders import event_heading, values_of
from office.planning.convening.rules import Event
from tests.office.planning.convening.notices import SUMMONS

DAY = "Thứ Ba, ngày 23 tháng 02 năm 2027"


@pytest.mark.parametrize(
    ("title", "starts", "ends", "heading"),
    [
        ("Ngày 23/02", "2027-02-23T08:00", "2027-02-23", f"{DAY}, từ 08 giờ 00"),
        ("Ngày 16/02", "2027-02-23", "", DAY),  # the session was moved
        ("Thứ ba, 23/2", "2027-02-23", "", DAY),
        ("Sáng ngày 23/2/2027", "2027-02-23", "", f"Sáng: {DAY}"),
        ("Kỷ niệm ngày 27/2", "2027-02-23", "", f"Kỷ niệm ngày 27/2: {DAY}"),
        (
            "Phiên khai mạc",
            "2027-02-23T08:00",
            "2027-02-23T11:30",
            f"Phiên khai mạc: {DAY}, từ 08 giờ 00 đến 11 giờ 30",
        ),
        (
            "",
            "2027-02-23T08:00",
            "2027-03-01",
            "Từ 08 giờ 00 ngày 23 tháng 02 năm 2027 đến ngày 01 tháng 3 năm 2027",
        ),
    ],
)
def test_a_sitting_names_its_day_once(title, starts, ends, heading):
    assert event_heading("vi", Event(id="1", title=title, starts=starts, ends=ends)) == heading


@pytest.mark.parametrize(
    ("presenters", "heads"),
    [
        (("", "Sở Y tế"), ["Mục", "Nội dung, tài liệu", "Người trình bày"]),
        (("", ""), ["Mục", "Nội dung, tài liệu"]),
        ((), ["Nội dung, tài liệu"]),
    ],
)
def test_the_programme_has_no_empty_column(presenters, heads):
    named = zip(SUMMONS.lines, presenters, strict=False)
    summons = replace(SUMMONS, lines=tuple(replace(line, presenter=who) for line, who in named))
    rows = agenda_rows("vi", summons, {})
    file = notice_docx(b"", "vi", values_of(summons, "vi", None), rows, "")
    table = docx.Document(io.BytesIO(file)).tables[-1]
    assert [cell.text for cell in table.rows[0].cells] == heads
    assert {len(row.cells) for row in table.rows} == {len(heads)}
