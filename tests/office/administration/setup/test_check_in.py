"""Checking in with the sign-in form."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from hub.clock import localtime
from hub.meeting.kinds import AttendanceKind
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.state.meeting import Sitting
from tests.hub.meeting.sentences import CLERK, people, plan
from tests.hub.web.guests import where

pytestmark = pytest.mark.slow
FORM = "/sign-in/pin"


def serve(office, *script, allowed=True, days=0, hour="T00:00"):
    day = localtime(office.hub.clock.now()).date() + timedelta(days)
    sittings = tuple(
        Sitting(id=id, title=id, starts=f"{day}{hour}", ends="") for id in ("B1", "B2")
    )
    everybody = tuple(replace(one, room="remote1") if one.id == "A7" else one for one in people())
    settings = Settings(check_in_at_sign_in=allowed)
    office.opens(plan(sittings=sittings, people=everybody, settings=settings), *script)


def sign_in(office, person, **fields):
    pin = office.pin_of(person)
    tablet = office.stranger()
    tablet.open("/sign-in")
    tablet.fill_in("/sign-in/number", number=person)
    return tablet.fill_in(FORM, **{"pin": pin} | fields)


def test_only_a_delegate_who_says_so_in_the_hall_is_checked_in(office):
    excused = AttendanceKind.ABSENT_EXCUSED
    serve(
        office, (CLERK, RecordAttendance(sitting="B1", people=("A6",), kind=excused, reason="Ốm"))
    )
    assert where(sign_in(office, "A20")) == "/tablet"
    assert sign_in(office, "A21", pin="1").status_code == 400
    for person, value in (("A22", None), ("A23", "1:B2"), ("A6", "1:B1"), ("A7", "1:B1")):
        assert where(sign_in(office, person, check_in=value)) == "/tablet"
    roll = {person: entry.kind for person, entry in office.meeting().attendance["B1"].items()}
    assert roll == {"A20": AttendanceKind.PRESENT, "A6": excused}


@pytest.mark.parametrize("session", [{"allowed": False}, {"days": 2}])
def test_not_without_the_setting_or_on_another_day(office, session):
    serve(office, **session)
    assert where(sign_in(office, "A20", check_in="1:B1")) == "/tablet"
    assert not office.meeting().attendance


def test_the_box_is_empty_unless_the_sitting_is_about_to_open(office):
    serve(office, hour="")
    sign_in(office, "A20")
    sign_in(office, "A21", check_in="1:B1")
    assert list(office.meeting().attendance["B1"]) == ["A21"]
