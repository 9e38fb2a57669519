"""A typed count stays within its limit, however it is padded."""

import pytest

from hub.errors import UserError
from office.sessions.session.paper.sheet_counts import parse_count


def test_leading_zeros_do_not_hide_a_large_count():
    assert parse_count({"valid": " 007 "}, "valid") == 7
    with pytest.raises(UserError):
        parse_count({"valid": "0000000019999"}, "valid")
