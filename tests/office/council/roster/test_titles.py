"""A title stops naming a post that has ended."""

import pytest

from office.council.roster.rules import Delegate, Position
from office.council.roster.titles import current_title

LEGAL = Position("committee", "Ban Pháp chế", "Trưởng ban", "head")
BUDGET = Position("committee", "Ban Kinh tế - Ngân sách", "Ủy viên")
VICE_CHAIR = Position("standing", "Thường trực HĐND", "Phó Chủ tịch HĐND", "head")


@pytest.mark.parametrize(
    ("title", "ended", "held", "expected"),
    [
        ("Trưởng Ban Pháp chế HĐND xã; Bí thư", LEGAL, (), "Bí thư"),
        ("Bí thư kiêm Trưởng ban PC", LEGAL, (BUDGET,), "Bí thư, Ủy viên Ban Kinh tế - Ngân sách"),
        ("UV Ban KT-NS", BUDGET, (LEGAL,), "Trưởng Ban Pháp chế"),
        ("Bí thư, Phó Chủ tịch Hội đồng nhân dân xã", VICE_CHAIR, (), "Bí thư"),
        ("Nguyên Trưởng Ban Pháp chế", LEGAL, (BUDGET,), "Nguyên Trưởng Ban Pháp chế"),
        ("Trưởng ban PC", LEGAL, (LEGAL,), "Trưởng ban PC"),
    ],
)
def test_only_an_ended_post_is_replaced(title, ended, held, expected):
    delegate = Delegate(person="A", name="A", title=title, positions=held)
    assert current_title(delegate, [ended]) == expected
