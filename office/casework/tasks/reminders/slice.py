"""Registers reminders, absences and the calendar feed."""

from hub.web.access import ANYBODY
from office.casework.assignments.reminders import REMIND
from office.casework.tasks.permissions import GIVE
from office.casework.tasks.reminders import absence_views, by_hand, days, feed, holdings
from office.casework.tasks.reminders.permissions import EVERYBODY, SET_DAYS
from office.kit.holdings import HOLDINGS
from office.kit.jobs import JobKind
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(absence_views.PATH, EVERYBODY, absence_views.page, absence_views.save),
        Page(days.PATH, SET_DAYS.allowed, days.page, days.save),
        Page(by_hand.PATH, GIVE.allowed, by_hand.page, by_hand.send, fields=by_hand.MOST + 10),
        Page(feed.PATH, EVERYBODY, feed.page, feed.save),
        Page(f"{feed.PATH}/ics", EVERYBODY, feed.my_calendar),
        Page(feed.SECRET_PATH, ANYBODY, feed.subscribed, doors=()),  # the handler checks the key
    ],
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "reminders.title",
            absence_views.PATH,
            action=True,
            keywords="reminders.keywords",
        ),
        Entry(Area.FOLLOW_UP, "reminders.days", days.PATH, action=True),
    ],
    jobs=[JobKind("reminders.reminding", REMIND.run)],  # queued by older versions
    today=absence_views.today,
    hooks=[HOLDINGS.implement([feed.FEEDS.holding("reminders.held_feed"), holdings.DEPUTYSHIPS])],
    manual="assignments",
)
