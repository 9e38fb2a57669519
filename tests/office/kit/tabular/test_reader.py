"""The reader serves an import that it has never heard of, given its rules as data."""

import msgspec
import pytest

from office.kit.tabular.findings import Findings
from office.kit.tabular.formats import open_file
from office.kit.tabular.reader import read_tables
from office.kit.tabular.review import Decisions
from office.kit.tabular.schema import Schema
from tests.fuzz.limits import processor_limit
from tests.office.sessions.session.reading.office_files import real
from tests.office.sessions.session.reading.typed import grid

RULES = """{"tables": {"petitions": {
  "names": ["Kiến nghị"], "unnamed": true, "needed": ["text"], "shared": ["received"],
  "columns": {"order": ["STT"], "text": ["Nội dung"], "commune": ["Xã"], "received": ["Ngày nhận"]}
}}}"""
PETITIONS = msgspec.json.decode(RULES, type=Schema)


def test_other_tables_get_ditto_marks_merged_cells_sums_and_signatures_for_free() -> None:
    typed = (
        "TỔNG HỢP KIẾN NGHỊ\nSTT|Nội dung|Xã|Ngày nhận\n1|Sửa cầu|An Hòa|20/11/2026\n"
        "2|Mở tuyến buýt|nt|^\n|Tổng số: 2\n|NGƯỜI LẬP\n|Lê Thị Diệu"
    )
    (table,) = read_tables([grid("Sheet1", typed)], Findings(PETITIONS, Decisions()))
    assert [row.why for row in table.rows] == ["", "", "total", "signature", "signature"]
    assert list(table.rows[1].seen().cells.values()) == [
        "2",
        "Mở tuyến buýt",
        "An Hòa",
        "20/11/2026",
    ]


def test_a_year_s_petitions_are_read_whole() -> None:
    (table,) = read_tables(open_file(real("petitions.csv")), Findings(PETITIONS, Decisions()))
    assert sum(bool(row.key and row.date("received") and not row.why) for row in table.rows) == 264


@pytest.mark.slow
@pytest.mark.no_cover
def test_a_heading_that_is_repeated_over_thousands_of_columns_is_read_in_time() -> None:
    grids = open_file(("STT,Nội dung" + ",Nội dung" * 20_000 + "\n1,Sửa cầu\n").encode())
    with processor_limit(10):
        (table,) = read_tables(grids, Findings(PETITIONS, Decisions()))
    assert [row.key for row in table.rows] == ["Sửa cầu"]
