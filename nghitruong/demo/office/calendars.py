"""This week's and next week's work schedule."""

from hub.clock import localtime
from hub.meeting.state.host_state import BodyKind
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.calendar_entries import Audience
from office.kit.changes import change
from office.planning.calendars.rules import DAY, week_of
from office.planning.calendars.store import choose_audience, shared_entries
from office.planning.calendars.tables import manual_entries
from office.public.publishing import editions
from office.public.publishing.weeks.offers import draft_of, planned_weeks
from office.public.publishing.weeks.public import WEEKS
from office.sessions.meetings.queries import list_bodies

# Days after this Monday, times, subject and place.
LINES = (
    (0, "07:30", "08:30", "Chào cờ, giao ban đầu tuần", "Trụ sở HĐND tỉnh"),
    (3, "14:00", "17:00", "Dự phiên họp thường kỳ của UBND tỉnh", "Trụ sở UBND tỉnh"),
    (7, "07:30", "08:30", "Chào cờ, giao ban đầu tuần", "Trụ sở HĐND tỉnh"),
    (9, "", "", "Tập huấn kỹ năng giám sát cho đại biểu", "Trường Chính trị tỉnh"),
)


def add_demo_weeks(site: Site) -> None:
    monday = week_of(localtime(site.now()).date())[0]
    with change(site.office, CLERK, site.now()) as tx:
        bodies = list_bodies(tx.connection, monday).values()
        people = [one for body in bodies if body.kind is BodyKind.STANDING for one in body.members]
        common = {"chair": "", "attendees": "Thường trực HĐND", "note": "", "people": people}
        for offset, starts, ends, title, place in LINES:
            day = monday + offset * DAY
            tx.insert(
                manual_entries,
                day=day,
                starts=starts,
                ends=ends,
                title=title,
                place=place,
                **common,
            )
    entries = shared_entries(site, monday, monday + 13 * DAY, Audience.COUNCIL)
    with change(site.office, CLERK, site.now()) as tx:
        for entry in entries:
            if not (entry.tentative or entry.key.startswith("session-")):
                choose_audience(tx, entry, Audience.PORTAL)
    weeks = planned_weeks(site, monday)
    with change(site.office, CLERK, site.now()) as tx:
        for week in weeks:
            editions.publish(tx, WEEKS, week.key, draft_of(week))
