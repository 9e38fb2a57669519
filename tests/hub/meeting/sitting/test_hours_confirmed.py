"""A time that screens have confirmed stays, whatever is pressed, set or started afterwards."""

import random

import pytest

from hub.meeting.base import SECOND
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.clock_checks import slow_by
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.sitting.hours import ConfirmHour
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.sitting.hours_helpers import DAY, HOUR, MINUTE, YEAR, Hall, opened


def recorded(hall: Hall) -> int:
    """Let something be recorded; return when."""
    notice = ShowScene(kind=SceneKind.NOTICE, text=str(hall.now))
    at = hall.passes(MINUTE).given((CHAIR, notice)).now
    hall.passes(SECOND)
    return at


def returns(hall: Hall, true: int, slow: int) -> Hall:
    """Start the hub at a true hour with a slow clock; then the screens come."""
    hall.apart = None
    hall.starts(true - slow).apart = slow
    return hall.passes(SECOND)


def test_a_mistaken_press_and_a_start_with_the_right_clock_change_no_time() -> None:
    hall = opened()
    returns(hall, hall.hour + MINUTE, 5 * DAY)
    returns(hall, hall.hour + MINUTE, 5 * DAY - 3 * MINUTE).passes(5 * MINUTE)
    declared, true = recorded(hall), hall.hour - SECOND
    assert true == hall.machine + 5 * DAY - 3 * MINUTE - SECOND
    hall.when(CHAIR, ConfirmHour()).looks()
    assert (hall.hour, hall.meeting.hours.of(declared)) == (hall.machine, true)
    assert slow_by(hall.meeting) == 5 * DAY - 3 * MINUTE
    later, hall.apart = recorded(hall), None
    hall.starts(true + later - declared + 80 * SECOND)
    assert hall.meeting.hours.of(declared) == true
    assert hall.meeting.hours.of(later) == true + later - declared, "what followed the press too"
    assert (hall.hour, hall.told, slow_by(hall.meeting)) == (hall.machine, None, 0)


def test_a_second_night_does_not_move_the_day_between() -> None:
    hall = opened()
    at = recorded(hall.starts(hall.machine + DAY))
    hour = hall.meeting.hours.of(at)
    assert hall.starts(hall.machine + DAY).meeting.hours.of(at) == hour


def test_the_time_that_a_restart_took_is_learnt_from_the_screens() -> None:
    hall = opened()
    assert returns(hall, hall.hour + 95 * SECOND, 26 * YEAR).hour == hall.machine + 26 * YEAR


@pytest.mark.parametrize("seed", range(20))
def test_whatever_follows(seed: int) -> None:
    chance, hall, slow = random.Random(seed), opened(), 0
    confirmed: dict[int, int] = {}
    hall.apart = 0
    for _ in range(15):
        true, slow = hall.machine + slow, chance.choice((0, HOUR, -HOUR, 5 * DAY, -5 * DAY))
        if chance.random() < 0.5:
            returns(hall, true + chance.choice((80 * SECOND, HOUR, DAY)), slow)
        else:
            hall.apart = slow
            hall.set_by(true - slow - hall.machine)
        at = recorded(hall)
        if hall.hour == hall.machine + slow:
            confirmed[at] = hall.meeting.hours.of(at)
        if hall.told and chance.random() < 0.3:
            hall.when(CHAIR, ConfirmHour())
        assert {at: hall.meeting.hours.of(at) for at in confirmed} == confirmed
    assert confirmed
