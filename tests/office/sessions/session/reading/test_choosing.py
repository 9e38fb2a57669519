"""Of a workbook that grew over years, the tables of this session are read, and no others."""

import pytest

from office.kit.tabular.review import Decisions
from office.sessions.session.reading import Source, read_sources
from tests.office.sessions.session.reading.office_files import asked, left_out, said
from tests.office.sessions.session.reading.typed import (
    BOTH,
    HEAD,
    LIST,
    PROGRAMME,
    TWO,
    answering,
    grid,
    guests,
    people,
    read,
    voters,
)

OTHER = f"{HEAD}1|Đỗ Phi Yến|Bác sĩ\n2|Hà Văn Hội|Kỹ sư"


@pytest.mark.parametrize(
    ("name", "typed", "why"),
    [
        ("Đại biểu (cũ)", OTHER, "stale"),
        ("Điểm danh", OTHER, "unknown"),
        ("Ban Pháp chế", HEAD + TWO, "copy"),
    ],
)
def test_a_look_alike_is_left_out_and_listed(name: str, typed: str, why: str) -> None:
    reading = read(grid(name, typed), PROGRAMME, grid("DS ĐB", HEAD + TWO))
    assert (voters(reading), asked(reading), left_out(reading)) == (BOTH, [], [f"{why}@{name}"])


def test_a_hidden_sheet_loses_though_it_has_the_better_name() -> None:
    reading = read(grid("Đại biểu", OTHER, hidden=True), PROGRAMME, grid("Sheet3", HEAD + TWO))
    assert (voters(reading), left_out(reading)) == (BOTH, ["hidden@Đại biểu"])


@pytest.mark.parametrize(
    ("other", "ours"),
    [
        ("ĐB khóa XVIII", "ĐB khóa XIX"),
        ("Đại biểu 2021", "Đại biểu 2026"),
        ("Sheet3", "Đại biểu"),
        ("Văn phòng", "Đại biểu"),
        ("ĐB 2016-2021", "Đại biểu"),
    ],
)
def test_a_second_list_gets_votes_only_on_the_clerk_s_word(other: str, ours: str) -> None:
    sheets = grid(other, OTHER), PROGRAMME, grid(ours, HEAD + TWO)
    reading = read(*sheets)
    assert (voters(reading), asked(reading)) == (BOTH, ["table@1"])
    assert len(voters(read(*sheets, decisions=answering(reading, "delegates")))) == 4
    assert len(guests(read(*sheets, decisions=answering(reading, "people")))) == 2


def test_each_group_may_have_its_sheet_beside_the_guests() -> None:
    invited = grid("ĐB mời", f"{HEAD}1|Lò Thị Mai|Bộ trưởng")
    reading = read(PROGRAMME, grid("Tổ 1", HEAD + TWO), grid("Tổ 2", OTHER), invited)
    assert [it.delegation_no for it in reading.plan.delegates] == [1, 1, 2, 2]
    assert (guests(reading), asked(reading)) == (["Lò Thị Mai"], [])


def test_a_layout_that_was_learnt_needs_no_questions() -> None:
    head = "Vị trí|Quý danh|Cương vị\n"
    first = people(head + TWO)
    assert (voters(first), set(asked(first))) == (BOTH, {"column@1"})
    seats = Decisions(answers={first.review.tables[1].columns[0].id: "seat"})
    table = people(head + TWO, seats).review.tables[1]
    later = people(
        f"{head}7|Đỗ Phi Yến|Bác sĩ", Decisions(layouts={table.signature: table.layout()})
    )
    assert [(it.name, it.seat) for it in later.plan.delegates] == [("Đỗ Phi Yến", "7")]
    assert (asked(later), later.review.tables[1].remembered) == ([], True)


def test_a_misspelt_heading_is_asked_about() -> None:
    reading = people("STT|Họ và tên|Chức vụu\n" + TWO)
    assert (asked(reading), reading.plan.delegates[0].role) == (["column@1"], "chair")


def test_programme_and_list_may_come_in_two_files_or_from_elsewhere() -> None:
    one, two = Source("a", (PROGRAMME,)), Source("b", (LIST,))
    assert read_sources((one, two), Decisions()).acceptable
    assert not read_sources((one,), Decisions()).acceptable
    assert read_sources((one,), Decisions(), frozenset({"delegates"})).acceptable
    assert said(read_sources((one, Source("c", json=b"{}")), Decisions())) == ["json_alone"]
