"""Notations, the number to go on from, and a clock that is wrong."""

from datetime import date

import pytest

from hub.errors import UserError
from office.papers.outgoing import operations
from office.papers.outgoing.numbers import continue_series_from
from office.papers.outgoing.recipients import addressees
from office.papers.outgoing.series import RESOLUTION, Allotment, next_number
from office.papers.registers.notation import tidy_notation
from office.papers.registers.tables import years
from tests.office.papers.outgoing.papers import DAY, issued, on, row_of


@pytest.mark.parametrize(
    ("allotment", "notation"),
    [
        (Allotment("normative", 5, DAY), "05/2026/NQ-HĐND"),
        (Allotment("submission", 279, DAY), "279/TTr-HĐND"),
        (Allotment("letter", 123, DAY, drafter="VP"), "123/HĐND-VP"),
        (Allotment("letter", 7, DAY), "07/HĐND"),
        (Allotment("office/report", 56, DAY, "VP", "HC"), "56/BC-VP"),
    ],
)
def test_a_notation_is_as_the_decree_has_it(allotment, notation):
    assert allotment.notation == notation


def test_typed_numbers_and_recipients_are_read_as_on_paper():
    assert tidy_notation("Số: 5 / BC – UBND") == "05/BC-UBND"
    assert tidy_notation("12a-CV/TU") == "12a-CV/TU"
    assert tidy_notation("không rõ") == "không rõ"
    lines = ["- UBND tỉnh;", "Lưu trữ tỉnh", "UBND tỉnh", "", "- Lưu: VT, KTNS."]
    assert addressees(lines) == (["UBND tỉnh", "Lưu trữ tỉnh"], "VT, KTNS")


def test_a_series_goes_on_from_paper_for_one_year_and_passes_over_a_typed_number(office_db):
    with on(office_db) as tx:
        continue_series_from(tx, RESOLUTION, 2026, 116)
        typed = [operations.enter(tx, {"series": RESOLUTION, "title": it}, "C1") for it in "ab"]
        operations.issue_as_written(tx, typed[0], "118/NQ-HĐND", DAY)
        with pytest.raises(UserError, match="number_used"):
            operations.issue_as_written(tx, typed[1], "118/NQ-HĐND", DAY)
        papers = [issued(tx, it) for it in "cd"]
        assert next_number(tx.connection, RESOLUTION, date(2027, 1, 4)).number == 1
    assert [row_of(office_db, it).number for it in papers] == [117, 119]


@pytest.mark.parametrize(
    ("day", "why"),
    [
        (date(2010, 1, 1), "clock_flat"),
        (date(2026, 12, 9), "clock_behind"),
        (date(2027, 12, 10), "year_unopened"),
    ],
)
def test_a_wrong_clock_gives_no_number(office_db, day, why):
    with on(office_db) as tx:
        issued(tx, "a")
    with pytest.raises(UserError, match=why), on(office_db, day) as tx:
        issued(tx, "b")


def test_annulling_a_paper_from_the_future_frees_its_series(office_db):
    with on(office_db) as tx:
        issued(tx, "a")
    with on(office_db, date(2036, 5, 1)) as tx:
        tx.insert(years, id=2036)
        operations.annul(tx, issued(tx, "b"), "Đồng hồ sai")
    with on(office_db) as tx:
        paper = issued(tx, "b")
    assert row_of(office_db, paper).notation == "02/NQ-HĐND"


def test_a_mistyped_start_is_corrected_and_its_annulled_number_skipped(office_db):
    with on(office_db) as tx:
        continue_series_from(tx, RESOLUTION, 2026, 120)
        operations.annul(tx, issued(tx, "a"), "Nhầm số")
        assert next_number(tx.connection, RESOLUTION, DAY).number == 122
        continue_series_from(tx, RESOLUTION, 2026, 12)
        papers = [issued(tx, it) for it in "ab"]
        assert next_number(tx.connection, RESOLUTION, DAY, after=120).number == 122
    assert [row_of(office_db, it).number for it in papers] == [13, 14]
