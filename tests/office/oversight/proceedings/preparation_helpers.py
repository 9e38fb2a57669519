"""What `test_preparation.py` shares with other tests."""

from datetime import timedelta
from types import SimpleNamespace

from hub.meeting.state.host_state import MeetingPurpose
from office.sessions.meetings.rules import Guest
from tests.office.sessions.meetings.council import STANDING, Council

MEETING, SURVEYS = "/office/meetings/2", "/office/meetings/2/surveys"
PLAN, NOTICE = "/office/papers/hearing-plan/2", "/office/papers/survey/1"
MATTER = "Trụ sở dôi dư"


def plan_hearing(office, days):
    """Return the council, with a hearing so many days ahead as meeting 2."""
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    council = Council(office)
    council.planned(
        STANDING,
        starts=council.now.replace(hour=8, minute=30) + timedelta(days=days),
        purpose=MeetingPurpose.HEARING,
        agenda=(MATTER,),
        guests=(Guest(person="X6", title="Giám đốc Sở Tài chính"),),
    )
    return council


def said(visitor, path):
    assert visitor.open(path).status_code == 200
    return " ".join(visitor.text().split())


def add_survey(clerk, day, path=SURVEYS):
    clerk.open(path)
    fields = {"topic": "Hiện trạng <b>trụ sở", "hosts": "- Sở Xây dựng\n\n Sở Xây dựng \nUBND xã A"}
    return clerk.fill_in(path, day=f"{day:%d/%m/%Y}", **fields)


def house_of(office, clerk, engine):
    """Return what the helpers of `tests.office.papers.paperwork.issuing` need."""
    return SimpleNamespace(office=engine, clerk=clerk, now=office.hub.clock.now())
