"""Registers reminders, absences and the calendar feed."""

from hub.web.pages import ANYBODY
from office.kit.slice import Area, Entry, Page, Slice
from office.tasks.reminders import absence_pages, by_hand, days, feed
from office.tasks.reminders.demo import add_demo_reminders
from office.tasks.reminders.reminding import REMIND
from office.tasks.reminders.rights import EVERYBODY, SET_DAYS
from office.tasks.rights import GIVE

SLICE = Slice(
    pages=[
        Page(absence_pages.PATH, EVERYBODY, absence_pages.page, absence_pages.save),
        Page(days.PATH, SET_DAYS.allowed, days.page, days.save),
        Page(by_hand.PATH, GIVE.allowed, by_hand.page, by_hand.send, fields=by_hand.MOST + 10),
        Page(feed.PATH, EVERYBODY, feed.page, feed.save),
        Page(f"{feed.PATH}/ics", EVERYBODY, feed.own_file),
        Page(feed.SECRET_PATH, ANYBODY, feed.subscribed, doors=()),  # the handler checks the key
    ],
    entries=[
        Entry(Area.TASKS, "reminders.title", absence_pages.PATH, pages=(days.PATH, feed.PATH))
    ],
    jobs=[REMIND],
    today=absence_pages.today,
    manual="task-reminders",
    demo=add_demo_reminders,
)
