"""Check-ins hold only on a sitting's day, and the roll follows replies and new lists."""

import pytest

from hub.meeting.base import HUB_ACTOR, SECOND
from hub.meeting.deadlines import next_deadline
from hub.meeting.kinds import AttendanceKind, Mark
from hub.meeting.sitting.attendance import CheckIn, CheckInCard, RecordAttendance
from hub.meeting.sitting.roll_updates import ExpireCheckIns, RecordExcuses
from hub.meeting.sitting.session import OpenSitting, PlanSession, ReplanMeeting
from hub.meeting.sitting.session_changes import CorrectSitting
from hub.meeting.sitting.sittings import CloseSitting
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85, people, plan

CHECK_IN = ("A5", CheckIn(sitting="B1"))
OPEN = (CHAIR, OpenSitting(sitting="B1"))
CLOSE = (CHAIR, CloseSitting(sitting="B1"))
MIDNIGHT = 1_796_662_800 * SECOND  # the start of 8 December 2026 in Viet Nam
HOUR = 3600 * SECOND


def roll(room, sitting="B1"):
    return {person: entry.kind for person, entry in room.meeting.attendance[sitting].items()}


@pytest.mark.parametrize(
    "arrival",
    [
        CHECK_IN,
        (CLERK, CheckInCard(sitting="B1", person="A5")),
    ],
)
def test_check_in_waits_for_the_day_or_the_opening(arrival):
    room = Sitting85()
    room.now = MIDNIGHT - 1
    room.refused(*arrival, "check_in_too_early")
    assert roll(room.after(1).given(arrival)) == {"A5": "present"}
    assert roll(Sitting85().given(OPEN, arrival)) == {"A5": "present"}


def test_only_a_rehearsal_or_a_running_demonstration_skips_days():
    second = ("A5", CheckIn(sitting="B2"))
    Sitting85().given(OPEN, CLOSE).refused(*second, "check_in_too_early")
    assert next_deadline(Sitting85(plan(mark=Mark.REHEARSAL)).given(CHECK_IN).meeting) is None
    demo = Sitting85(plan(mark=Mark.DEMONSTRATION)).refused(*CHECK_IN, "check_in_too_early")
    assert roll(demo.given(OPEN, CLOSE, second), "B2") == {"A5": "present"}


@pytest.mark.parametrize(("came", "expires"), [(7, 24), (23, 26), (24 + 7, 48)])
def test_a_check_in_expires_overnight_unless_the_sitting_opens(came, expires):
    room = Sitting85()
    room.now = MIDNIGHT + came * HOUR
    due = next_deadline(room.given(CHECK_IN).meeting)
    assert due.at == MIDNIGHT + expires * HOUR
    room.now = due.at - 1
    room.refused(HUB_ACTOR, due.command, "nothing_changed")
    assert roll(room.after(1).when(HUB_ACTOR, due.command)) == {}
    assert next_deadline(room.given(CHECK_IN, OPEN).meeting) is None


def test_a_roll_called_before_the_planned_day_counts_only_if_the_sitting_opens_then():
    call = RecordAttendance(sitting="B1", people=("A5",), kind=AttendanceKind.PRESENT)
    room = Sitting85().when(CLERK, call)
    assert next_deadline(room.meeting).at == MIDNIGHT - 7 * 24 * HOUR
    assert room.given(OPEN).meeting.sittings["B1"].present == 1


def test_postponing_clears_check_ins_and_the_absences_from_that_sitting():
    room = Sitting85().on_the_day().given(CHECK_IN, (HUB_ACTOR, RecordExcuses(people=("A6",))))
    leave = RecordAttendance(
        sitting="B1", people=("A7",), kind=AttendanceKind.ABSENT_EXCUSED, reason="Ốm"
    )
    room.given((CLERK, leave), (CLERK, CorrectSitting(sitting="B1", details={"title": "Khai mạc"})))
    assert roll(room).keys() == {"A5", "A6", "A7"}
    details = {"starts": "2026-12-09T08:00", "ends": "2026-12-09T11:00"}
    room.ask(CLERK, CorrectSitting(sitting="B1", details=details))
    assert next_deadline(room.meeting).at == room.now
    assert roll(room.when(HUB_ACTOR, ExpireCheckIns())) == {}
    assert roll(room, "B2") == {"A6": "absent_excused"}


def test_an_excuse_gives_way_to_a_check_in_and_stays_in_a_past_sitting():
    excuses = (HUB_ACTOR, RecordExcuses(people=("A5", "A6", "unlisted")))
    room = Sitting85().given(excuses, OPEN, CHECK_IN).refused(*excuses, "nothing_changed")
    room.given(CLOSE, (HUB_ACTOR, RecordExcuses(people=("A5",))))
    assert roll(room) == {"A5": "present", "A6": "absent_excused"}
    assert roll(room, "B2") == {"A5": "absent_excused"}


def test_a_new_list_takes_a_leaver_off_the_roll():
    smaller = plan(people=tuple(person for person in people() if person.id != "A5"))
    for update in (
        (CLERK, PlanSession(plan=smaller)),
        (HUB_ACTOR, ReplanMeeting(plan=smaller, after=3)),
    ):
        room = Sitting85().on_the_day().given(CHECK_IN, ("A6", CheckIn(sitting="B1")), update)
        assert roll(room) == {"A6": "present"}
