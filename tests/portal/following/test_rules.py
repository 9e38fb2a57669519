"""Codes and positions as they are typed."""

import pytest

from hub.errors import UserError
from office.casework.feedback.rules import with_check_digit
from portal.following.rules import code_of, point_in

CHECK = with_check_digit("480193")[-1]


@pytest.mark.parametrize(
    "typed",
    [
        "mã số: 48.01 93-{}",
        "48 Ol 93 {}",
        "\uff14\uff180193{}",
        "https://a.vn:8/feedback/480193{}#k=2x",
    ],
)
def test_a_code_is_found_in_messy_typing(typed):
    assert code_of(typed.format(CHECK)) == f"480193{CHECK}"


@pytest.mark.parametrize(
    ("typed", "reason"), [(f"840193{CHECK}", "wrong_digit"), ("4801", "length"), ("", "length")]
)
def test_what_is_wrong_with_a_code_is_named(typed, reason):
    with pytest.raises(UserError, match=reason):
        code_of(typed)


def test_a_position_is_on_the_earth():
    assert point_in({"lat": "16.4", "lon": "107"}) == (16.4, 107)
    assert not any(point_in({"lat": it, "lon": "107"}) for it in ("nan", "inf", "91", "x", ""))
