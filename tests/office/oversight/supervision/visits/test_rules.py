"""The steps of a visit, and what a device's last word means."""

from datetime import date

import pytest

from hub.errors import UserError
from office.oversight.supervision.visits.rules import (
    State,
    device_state,
    is_credible,
    require_step,
    sites_in,
    status_of,
)

BEFORE, DAY, AFTER = (date(2027, 8, day) for day in (4, 5, 6))


@pytest.mark.parametrize(
    ("waiting", "seen", "today", "finished", "hold"),
    [
        (2, AFTER, AFTER, True, "holds"),
        (0, BEFORE, BEFORE, False, "ready"),
        (0, BEFORE, AFTER, True, "unheard"),
        (0, DAY, AFTER, False, "unheard"),
        (0, DAY, DAY, True, "clear"),
        (0, AFTER, AFTER, False, "clear"),
    ],
)
def test_only_a_word_after_the_visit_clears_a_device(waiting, seen, today, finished, hold):
    assert device_state(waiting, seen, DAY, today, finished=finished) == hold


def test_a_visit_looks_by_its_day_until_the_office_decides():
    looks = [status_of("open", DAY, today, awaited=True) for today in (BEFORE, DAY, AFTER)]
    assert looks == ["coming", "today", "awaited"]
    assert status_of("open", DAY, AFTER, awaited=False) == "drafting"
    assert status_of("closed", DAY, AFTER, awaited=True) == "closed"


def test_a_record_is_closed_after_the_visit_and_signed_after_that():
    require_step("open", State.CLOSED, DAY, DAY)
    for to, reason in ((State.CLOSED, "visits.not_yet_made"), (State.SIGNED, "visits.moved_on")):
        with pytest.raises(UserError) as refusal:
            require_step("open", to, DAY, BEFORE)
        assert refusal.value.reason == reason


def test_sites_lose_their_dashes_and_repeats():
    assert sites_in("- Chợ;\n\n• Kho\nChợ") == ["Chợ", "Kho"]
    assert sites_in("1. Chợ\n2)Kho\nđ) Bến.\n30/4 cũ") == ["Chợ", "Kho", "Bến", "30/4 cũ"]


def test_a_note_long_before_its_visit_comes_from_a_wrong_clock():
    day = date(2027, 3, 1)
    assert [is_credible(date(year, 2, 27), day) for year in (2026, 2027)] == [False, True]
