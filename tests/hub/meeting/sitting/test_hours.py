"""The journal's time goes on steadily; what o'clock it is, is as right as can be known."""

import pytest

from hub.meeting import views
from hub.meeting.base import HALL, HUB_ACTOR, SECOND
from hub.meeting.sitting.hours import ClocksCompared, CompareClocks, ConfirmHour
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.sitting.standby import RecordCopies
from hub.meeting.speaking.clocks import spoken
from hub.meeting.state.hour_state import Amiss, ClockShape, Hours, Unit
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.sentences import CHAIR, START, TECHNICIAN
from tests.hub.meeting.sitting.hours_helpers import DAY, HOUR, MINUTE, YEAR, Hall, opened


def spoken_for(hall: Hall) -> int:
    """Return how long the speaker has spoken."""
    speech = hall.meeting.rooms[HALL].speech
    assert speech is not None
    return spoken(speech, hall.now)


def test_nothing_is_recorded_while_all_clocks_agree() -> None:
    hall = Hall().starts(START + DAY).passes(HOUR)
    assert (hall.now, hall.meeting.hours, hall.told) == (START + DAY + HOUR, Hours(), None)
    hall.set_by(10 * MINUTE)
    assert hall.now == hall.hour == hall.machine
    assert hall.meeting.number == 1, "before a sitting the journal just goes by the clock"


@pytest.mark.parametrize(
    ("behind", "told"),
    [
        (45 * SECOND, ClockShape(amiss=Amiss.BEHIND, count=45, unit=Unit.SECONDS)),
        (HOUR, ClockShape(amiss=Amiss.BEHIND, count=60, unit=Unit.MINUTES)),
        (7 * HOUR, ClockShape(amiss=Amiss.BEHIND, count=7, unit=Unit.HOURS)),
        (3 * DAY, ClockShape(amiss=Amiss.BEHIND, count=3, unit=Unit.DAYS)),
    ],
)
def test_a_clock_behind_the_record_is_told_and_put_right(behind: int, told: ClockShape) -> None:
    hall = Hall().starts(START - behind)
    assert hall.now >= hall.meeting.at
    assert hall.hour == hall.machine, "the hour is the one people can set"
    assert hall.told == {"amiss": told.amiss, "count": told.count, "unit": told.unit}
    at = hall.given((CHAIR, OpenSitting(sitting="B1"))).now
    hall.passes(MINUTE).set_by(behind + DAY)
    assert hall.hour == hall.machine
    assert hall.meeting.hours.of(at) == hall.machine - MINUTE, "what was recorded meanwhile too"
    assert hall.told is None
    session = views.part_json("session", views.ViewContext(hall.meeting, HALL, ViewerKind.PUBLIC))
    assert session["hours"] == ({"since": hall.since, "ahead": hall.now - hall.machine},)
    assert hall.meeting.hours.of(START) == START, "what was recorded before has the hour it had"


def test_what_lasts_is_right_whatever_is_done_to_the_clock() -> None:
    hall = opened()
    for by in (-HOUR, 2 * HOUR, -YEAR, 80 * YEAR, -79 * YEAR - HOUR):
        hall.passes(MINUTE).set_by(by)
    assert spoken_for(hall) == 5 * MINUTE


def test_in_a_sitting_a_clock_set_wrong_changes_no_hour() -> None:
    hall = opened().passes(MINUTE)
    before = hall.hour
    hall.set_by(HOUR)
    assert hall.hour == before
    assert hall.told == {"amiss": "fast", "count": 60, "unit": "minutes"}
    hall.set_by(-2 * HOUR + 9)  # no two clocks go wrong by the same
    assert hall.hour == before
    assert hall.told == {"amiss": "slow", "count": 60, "unit": "minutes"}
    hall.set_by(HOUR - 9)
    assert (hall.hour, hall.told) == (before, None)


def test_the_screens_know_what_o_clock_it_is() -> None:
    hall = Hall().starts(START - HOUR)
    hall.apart = HOUR + 9 * HOUR  # it is the next morning
    hall.looks()
    assert hall.hour == hall.machine + hall.apart
    assert hall.told == {"amiss": "slow", "count": 10, "unit": "hours"}
    hall.apart += MINUTE  # another screen has come, whose clock is not quite the same
    before = hall.meeting.hours
    assert hall.looks().meeting.hours is before
    hall.apart = 0
    hall.set_by(10 * HOUR)
    assert (hall.now, hall.hour, hall.told) == (hall.machine, hall.machine, None)


def test_screens_that_agree_with_the_machine_prove_the_record_wrong() -> None:
    hall = Hall().starts(START - 200 * DAY)
    assert hall.told == {"amiss": "behind", "count": 200, "unit": "days"}
    hall.apart = 0
    hall.looks().looks()
    assert (hall.hour, hall.told) == (hall.machine, None)


def test_a_clock_that_was_wrong_all_morning_is_put_right_in_the_sitting() -> None:
    hall = opened()
    opening, hall.apart = hall.now, -HOUR
    hall.passes(MINUTE)
    assert hall.hour == hall.machine, "nobody knows yet who is wrong"
    hall.apart = 0
    hall.set_by(-HOUR)
    assert (hall.hour, hall.told) == (hall.machine, None)
    assert hall.meeting.hours.of(opening) == opening - HOUR
    hall.apart = -DAY
    hall.set_by(DAY)
    assert hall.hour == hall.machine - DAY, "set wrong, and the screens say so"
    assert hall.told == {"amiss": "fast", "count": 24, "unit": "hours"}


def test_somebody_with_a_watch_settles_it() -> None:
    hall = opened().passes(MINUTE).set_by(HOUR)
    hall.refused("A9", ConfirmHour(), "not_allowed")
    hall.when(TECHNICIAN, ConfirmHour()).looks()
    assert (hall.hour, hall.told, spoken_for(hall)) == (hall.machine, None, MINUTE)
    hall.refused(CHAIR, ConfirmHour(), "nothing_changed")


def test_a_record_that_was_ahead_has_the_right_hour_and_comes_home() -> None:
    hall = Hall().starts(START + HOUR).given((CHAIR, OpenSitting(sitting="B1")))
    hall.given((CHAIR, CloseSitting(sitting="B1"))).starts(START + 10 * MINUTE)
    assert hall.hour == START + 10 * MINUTE
    assert hall.told == {"amiss": "behind", "count": 50, "unit": "minutes"}
    hall.passes(51 * MINUTE)
    assert (hall.now, hall.hour, hall.told) == (hall.machine, hall.machine, None)


def test_a_clock_that_says_2099_is_not_believed() -> None:
    hall = Hall().starts(START + 73 * YEAR)
    assert START < hall.now < START + SECOND
    assert hall.hour == hall.now
    assert hall.told == {"amiss": "fast", "count": 73, "unit": "years"}
    hall.passes(MINUTE).set_by(-73 * YEAR + DAY)
    assert (hall.now, hall.hour, hall.told) == (hall.machine, hall.machine, None)


def test_a_flat_battery_in_mid_speech_costs_nobody_a_minute() -> None:
    hall = opened().passes(MINUTE)
    hall.given((HUB_ACTOR, RecordCopies(two=True)))
    hour = hall.hour
    hall.starts(START - 26 * YEAR).passes(MINUTE)
    assert 0 <= hall.hour - hour - MINUTE < SECOND, "2000 is no hour to go by"
    assert 0 <= spoken_for(hall) - 2 * MINUTE < SECOND
    hall.set_by(26 * YEAR + 2 * HOUR)
    assert (hall.hour, hall.told) == (hall.machine, None)
    assert 0 <= spoken_for(hall) - 2 * MINUTE < SECOND


def test_the_night_is_no_part_of_a_sitting_that_was_left_open() -> None:
    hall = opened().passes(MINUTE).given((HUB_ACTOR, RecordCopies(two=True)))
    hall.starts(hall.machine + 15 * HOUR)
    assert spoken_for(hall) == MINUTE + 1
    assert (hall.hour, hall.told) == (hall.machine, None)
    hall.given((CHAIR, CloseSitting(sitting="B1"))).looks()
    assert hall.now == hall.hour == hall.machine


def test_another_hub_is_first_and_a_closed_session_stays_as_it_is() -> None:
    told = CompareClocks(ahead=HOUR, machine=HOUR)
    hall = Hall().when(HUB_ACTOR, told).then(ClocksCompared(ahead=HOUR, machine=HOUR))
    hall.refused(HUB_ACTOR, CompareClocks(ahead=HOUR + 9, machine=HOUR - 9), "nothing_changed")
    assert list(ClocksCompared().touches(hall.meeting)) == []
    for sitting in ("B1", "B2"):
        hall.given((CHAIR, OpenSitting(sitting=sitting)), (CHAIR, CloseSitting(sitting=sitting)))
    hall.given((CHAIR, CloseSession())).refused(HUB_ACTOR, CompareClocks(), "session_closed")


def test_nobody_can_say_that_it_is_1970() -> None:
    opened().starts(HOUR).refused(CHAIR, ConfirmHour(), "clock_never_set")
