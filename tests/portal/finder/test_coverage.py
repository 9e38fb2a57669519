"""The search finds meetings, schedules, minutes and the portal's own pages."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from office.kit.derived_columns import empty_text_values
from office.planning.calendars.tables import choices, manual_entries
from office.public.publishing import editions
from office.public.publishing.editions import EditionDraft
from office.public.publishing.meetings.offers import draft_of
from office.public.publishing.meetings.public import MEETINGS, Meeting
from office.public.publishing.sessions.public import SESSIONS, Session
from office.public.publishing.sessions.shapes import Minutes
from office.public.publishing.weeks.public import WEEKS, ScheduleEntry, Week
from tests.office.public.publishing.published import published
from tests.portal.finder.helpers import hits


@pytest.mark.both_databases
def test_past_meetings_and_reception_days_are_found(public, street) -> None:
    day = street.today - timedelta(days=40)
    past = Meeting(key="voters-1", kind="voters", title="Tiếp xúc cử tri", day=day, starts="08:00")
    reception = replace(past, key="reception-1", kind="reception", title="Tiếp công dân")
    with street.change() as tx:
        for one in (past, replace(reception, hosts="Lê Thị Hoa", cancelled=True)):
            editions.publish(tx, MEETINGS, one.key, draft_of(one))
    citizen = public.guest()
    assert hits(citizen, q="txct", kind="meeting") == [past.path]
    assert hits(citizen, q="le thi hoa", kind="reception") == [reception.path]
    assert "hủy" in citizen.page.lower()


@pytest.mark.both_databases
def test_a_line_of_a_schedule_is_found_unless_it_was_taken_back(public, street) -> None:
    day = street.today
    with street.change() as tx:
        written = empty_text_values(manual_entries) | {
            "day": day,
            "title": "Giao ban quý",
            "people": [],
        }
        entry = f"line-{tx.insert(manual_entries, **written)}"
        kept = tx.insert(choices, entry=entry, audience=2, wording="")
        blank = {"day": day, "hours": "", "chair": "", "attendees": "", "place": ""}
        titles = {kept: "Giao ban quý", kept + 1: "Giao ban zzrut"}
        shown = (
            ScheduleEntry(choice=n, title=it, tentative=False, **blank) for n, it in titles.items()
        )
        week = Week(first=day, last=day, lines=tuple(shown))
        editions.publish(tx, WEEKS, week.key, EditionDraft(title="", day=day, content=week))
    citizen = public.guest()
    assert hits(citizen, q="giao ban", kind="schedule") == [week.path]
    assert hits(citizen, q="zzrut") == []


@pytest.mark.both_databases
def test_minutes_and_the_portals_own_pages_are_found(public, backoffice) -> None:
    published(backoffice)
    with public.street.change() as tx:
        old = editions.one(tx.connection, SESSIONS, "1", tx.now, Session)
        new = replace(
            old.content, minutes=Minutes(("Chủ tọa rung chuông khai mạc.",), True, screened=True)
        )
        editions.publish(tx, SESSIONS, "1", EditionDraft(title=old.title, day=old.day, content=new))
    citizen = public.guest()
    assert hits(citizen, q="rung chuong") == ["/sessions/1/minutes"]
    assert hits(citizen, q="du lieu mo") == ["/data"]
