"""Names of groups and terms, and a delegate's role."""

from datetime import date

import pytest

from office.council.roster import rules
from office.council.roster.rules import Delegate, Roster


@pytest.mark.parametrize(
    ("name", "redrawn", "found"),
    [
        ("Tổ 01", True, "Tổ đại biểu số 1 - An"),
        ("Tổ I - Bình", False, "Tổ đại biểu số 1 - An"),
        ("Tổ I - Bình", True, "Tổ I - Bình"),
        ("Tổ 10", False, "Tổ 10"),
        ("VỊ THANH", False, "Tổ Vị Thanh"),
        ("Tổ 6", False, "Tổ 6"),
    ],
)
def test_a_group_is_known_by_its_number_or_place(name, redrawn, found):
    assert (
        rules.find_group(name, ["Tổ đại biểu số 1 - An", "Tổ Vị Thanh"], redrawn=redrawn) == found
    )


@pytest.mark.parametrize(
    ("label", "same"), [("Khóa 10", True), ("", True), ("XI", False), ("2026 - 2031", False)]
)
def test_terms_differ_only_by_what_both_state(label, same):
    assert rules.is_same_term("X (2021-2026)", label) is same


def test_a_vice_chair_presides_only_without_a_chair():
    day = date(2026, 5, 1)
    vice, chair = (
        rules.with_role(Delegate(person=role, name="A"), role, {})
        for role in ("vice_chair", "chair")
    )
    term = rules.first_term("", day)
    assert [Roster(term, day, some).chair for some in ((vice, chair), (vice,), ())] == [
        chair,
        vice,
        None,
    ]


def test_a_new_id_ends_in_a_number_that_nobody_has():
    assert [rules.next_id({"HG01", "VP2"}, like) for like in ("HG01", "")] == ["HG03", "DB003"]
