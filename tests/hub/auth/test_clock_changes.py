"""A clock that was wrong locks nobody out, and lets nobody stay, once it is put right."""

import pytest

from hub.auth import links, sessions
from hub.auth.cleanup import delete_expired
from hub.auth.clock_changes import restore_sessions, shift_expiries
from hub.auth.limits import RateLimit
from hub.auth.service import DAY, HOUR
from hub.meeting.base import SECOND
from tests.hub.auth.hall import CLERK, HA, PASSWORD, SON, START, Hall, refused

YEAR = 365 * DAY


def put(hall: Hall, now: int) -> None:
    """Set the machine's clock, which the hub notices."""
    by = now - hall.now
    shift_expiries(hall.doors, hall.now, by)
    hall.now = now


@pytest.mark.slow
@pytest.mark.parametrize("wrong", [START - 26 * YEAR, START + 73 * YEAR, START + HOUR])
def test_whoever_came_in_by_the_wrong_clock_stays_as_long_as_promised(
    hall: Hall, wrong: int
) -> None:
    before = hall.enter(SON, hall.pin_of(SON), "t2").token
    hall.now = wrong
    came, link = hall.enter(HA, hall.pin_of(HA), "t1"), hall.link_for(HA)
    put(hall, START + HOUR)
    assert sessions.find(hall.doors, came.token, hall.now) is not None
    assert sessions.find(hall.doors, before, hall.now) is not None
    assert links.look_up(hall.doors, link, hall.now).person == HA
    hall.now += hall.doors.settings.seat_session_hours * HOUR
    assert sessions.find(hall.doors, came.token, hall.now) is None
    assert sessions.find(hall.doors, before, hall.now) is None


def test_a_clock_set_wrong_for_a_minute_sends_nobody_away(hall: Hall) -> None:
    came = hall.enter(HA, hall.pin_of(HA), "t1")
    for by in (-DAY, DAY, DAY, -DAY):
        put(hall, hall.now + by)
        assert sessions.find(hall.doors, came.token, hall.now) is not None


@pytest.mark.slow
def test_what_a_clock_years_ahead_has_dated_does_not_last_for_ever(hall: Hall) -> None:
    hall.now = START + 73 * YEAR
    came = hall.enter(HA, hall.pin_of(HA), "t1")
    for _ in range(6):
        hall.knock(SON, "000000", "t2")
    hall.now = START  # put right while the hub was away
    delete_expired(hall.doors, hall.now)
    assert sessions.find(hall.doors, came.token, hall.now) is not None
    hall.later(2 * 3600)
    assert hall.enter(SON, hall.pin_of(SON), "t2").session.person == SON
    hall.now += hall.doors.settings.seat_session_hours * HOUR
    assert sessions.find(hall.doors, came.token, hall.now) is None


@pytest.mark.parametrize("wrong", [START - 26 * YEAR, START + 73 * YEAR])
def test_a_hub_that_starts_with_a_wrong_clock_throws_nothing_away(hall: Hall, wrong: int) -> None:
    came, link = hall.enter(HA, hall.pin_of(HA), "t1"), hall.link_for(HA)
    delete_expired(hall.doors, wrong)
    assert sessions.find(hall.doors, came.token, hall.now) is not None
    assert links.look_up(hall.doors, link, hall.now).person == HA


@pytest.mark.slow
def test_a_code_taken_by_a_clock_that_was_ahead_bars_nobodys_way(hall: Hall) -> None:
    hall.staff(CLERK)
    hall.now = START + HOUR
    hall.log_in(CLERK, PASSWORD, hall.code())
    hall.now = START
    code = hall.code()
    hall.log_in(CLERK, PASSWORD, code)
    assert refused(lambda: hall.log_in(CLERK, PASSWORD, code, "d2")) == "doors.wrong_password"


def test_tries_come_back_though_the_clock_was_set_back() -> None:
    limit = RateLimit(2, HOUR)
    assert [limit.take("a", START + DAY) for _ in range(3)] == [True, True, False]
    assert [limit.take("a", START) for _ in range(3)] == [True, True, False]
    assert limit.take("a", START + HOUR + SECOND)


@pytest.mark.parametrize(
    ("later", "stays"), [(5 * DAY + HOUR, True), (2 * DAY, False), (7 * DAY, False)]
)
def test_a_slow_clock_put_right_while_no_hub_ran(hall: Hall, later: int, stays: bool) -> None:
    came = hall.enter(HA, hall.pin_of(HA), "t1")
    for _ in range(2):
        restore_sessions(hall.doors, hall.now, 5 * DAY, hall.now + later)
    found = sessions.find(hall.doors, came.token, hall.now + later)
    assert (found and found.expires_at) == (came.session.expires_at + 5 * DAY if stays else None)
