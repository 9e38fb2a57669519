"""What a list's titles and columns say of posts."""

import pytest

from office.council.roster.rules import Delegate
from office.council.roster.titles import positions_in
from office.kit.tabular.review import Decisions
from office.sessions.session.membership.reader import read_list
from office.sessions.session.membership.rules import merge_list
from office.sessions.session.reading.commands import plan_of
from tests.office.sessions.session.reading.office_files import real
from tests.office.sessions.session.reading.trial_files_helpers import SAME


@pytest.mark.parametrize(
    ("title", "posts"),
    [
        (
            "TUV, Trưởng ban KT-NS",
            ["Trưởng ban Ban Kinh tế - Ngân sách", "Ủy viên Thường trực HĐND"],
        ),
        ("Phó Trưởng Ban Văn hoá và Xã hội HĐND tỉnh", ["Phó Trưởng ban Ban Văn hóa - Xã hội"]),
        ("Ủy viên chuyên trách Ban Pháp chế", ["Ủy viên Ban Pháp chế"]),
        ("Ủy viên Thường trực HĐND", ["Ủy viên Thường trực HĐND"]),
        ("Nguyên Trưởng Ban Pháp chế", []),
        ("Trưởng Ban Pháp chế HĐND xã An", []),
        ("Trưởng Ban Dân tộc tỉnh", []),
        ("Trưởng Ban Tổ chức Tỉnh ủy", []),
    ],
)
def test_only_posts_in_this_council_are_read_from_a_title(title, posts):
    found = positions_in(Delegate(person="1", name="A", title=title), {}, "HĐND tỉnh Mẫu")
    assert [f"{held.title} {held.body}" for held in found] == posts


def delegates_in(name, content, stored=()):
    _, reading = read_list((), [(name, content)], Decisions())
    assert reading.acceptable, reading.problems
    cells = {row.id: row.committee for row in reading.plan.delegates}
    return merge_list(plan_of(reading.plan), {one.person: one for one in stored}, {}, cells)


def test_a_column_names_committees_and_a_seat_given_twice_stops_nothing():
    rows = "STT;Họ và tên;Ban;Số ghế\n1;Lê Văn An;Pháp chế;A1\n2;Đỗ Thị Hà;Phó ban VHXH;A1\n"
    assert [
        (held.title, held.body)
        for one in delegates_in("a.csv", rows.encode())
        for held in one.positions
    ] == [
        ("Ủy viên", "Ban Pháp chế"),
        ("Phó Trưởng ban", "Ban Văn hóa - Xã hội"),
    ]


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.parametrize("name", ["reference", "inserted-item-numbered-last", *SAME.split()])
def test_a_messy_file_gives_six_delegates_and_their_chair(name):
    found = delegates_in(name, real(f"{name}.xlsx", "trials/files"))
    assert (len(found), [one.name for one in found if one.role == "chair"]) == (
        6,
        ["Nguyễn Hữu Thạch"],
    )


def test_a_vice_chair_holds_one_post_and_keeps_it_where_a_list_is_silent():
    chair = "Mã;Họ và tên;Chức vụ\nA1;Lê Văn An;Chủ tịch HĐND\nA2;Đỗ Thị Hà;"
    stored = delegates_in("a.csv", f"{chair}Phó Chủ tịch HĐND, Trưởng Ban Pháp chế\n".encode())
    assert sorted(held.kind for held in stored[1].positions) == ["committee", "standing"]
    assert stored[1].role == "vice_chair"
    assert delegates_in("b.csv", f"{chair}\n".encode(), stored) == stored


@pytest.mark.parametrize(("year", "born"), [("1963", "1963-02-01"), ("1964", "1964")])
def test_a_bare_year_replaces_only_a_date_of_birth_in_another_year(year, born):
    _, reading = read_list((), [("ds.csv", "STT;Họ và tên\n1;Trần Thị Bình".encode())], Decisions())
    stored = {"DB001": Delegate(person="DB001", name="Trần Thị Bình", born="1963-02-01")}
    (after,) = merge_list(plan_of(reading.plan), stored, {}, {}, years={"DB001": year})
    assert after.born == born
