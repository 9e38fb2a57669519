"""The life of a version."""

from datetime import date
from itertools import product

import pytest

from hub.errors import UserError
from hub.meeting.state.meeting import Session
from office.sessions.documents.rules import State, check_step, opening_day

STEPS = {
    ("draft", "submitted"),
    ("submitted", "approved"),
    ("submitted", "draft"),
    ("approved", "draft"),
    ("approved", "issued"),
    ("issued", "withdrawn"),
}


def test_a_version_skips_no_step_and_never_returns_from_the_delegates() -> None:
    for old, new in product(State, State):
        if (old, new) in STEPS:
            check_step(old, new, "Trang 7 mờ")
        else:
            with pytest.raises(UserError, match="wrong_step"):
                check_step(old, new, "Trang 7 mờ")


def test_a_withdrawal_needs_its_reason() -> None:
    with pytest.raises(UserError, match="reason_needed"):
        check_step(State.ISSUED, State.WITHDRAWN, " ")


def test_documents_are_needed_on_the_day_that_a_session_starts():
    assert opening_day(Session(starts="2026-12-08T23:30+07:00")) == date(2026, 12, 8)
    assert opening_day(Session()) is None
