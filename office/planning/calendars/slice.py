"""Registers the calendars, their subscription and the weekly work schedule."""

from hub.auth.service import Door
from hub.web.access import ACCOUNT_HOLDERS, ANYBODY, SEAT_DOOR, STAFF_DOOR, Allowed
from office.kit.calendar_entries import CALENDAR_ENTRIES
from office.kit.holdings import HOLDINGS
from office.kit.roles import DELEGATES
from office.kit.slice import Area, Entry, Page, Slice
from office.planning.calendars import feed_views, holdings, views, week_views
from office.planning.calendars.calendar_entries import calendar_entries
from office.planning.calendars.paths import LINES, OWN, PATH, SECRET_PATH, WEEK
from office.planning.calendars.permissions import (
    COUNCIL_STAFF,
    KEEP,
    PARTICIPANTS,
    STAFF,
    WEEK_READERS,
)

FIELDS = 2000  # two for each entry of a week, or one for each person


def _pages(home: str, anyone: Allowed, inside: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    """Return the calendar's pages below `home`. Only `inside` gets the council's calendar."""
    return [
        Page(home, anyone, views.calendar, doors=doors),
        Page(f"{home}/feed", anyone, feed_views.page, feed_views.save, doors=doors),
        Page(f"{home}/feed/ics", anyone, feed_views.as_file, doors=doors),
        Page(f"{home}/week/file", inside, week_views.as_file, doors=doors),
    ]


SLICE = Slice(
    pages=[
        *_pages(PATH, STAFF, COUNCIL_STAFF, STAFF_DOOR),
        *_pages(OWN, PARTICIPANTS, DELEGATES, SEAT_DOOR),
        Page(WEEK, WEEK_READERS, post=week_views.share, fields=FIELDS),
        Page(f"{LINES}/new", KEEP.allowed, week_views.edit_entry, week_views.edit_entry, FIELDS),
        Page(f"{LINES}/{{id}}", KEEP.allowed, week_views.edit_entry, week_views.edit_entry, FIELDS),
        Page(f"{LINES}/{{id}}/remove", KEEP.allowed, post=week_views.remove_entry),
        # Stored notices link to this address.
        Page("/my/invitations", ACCOUNT_HOLDERS, views.redirect_invitations, doors=SEAT_DOOR),
        Page(SECRET_PATH, ANYBODY, feed_views.subscribed, doors=()),  # the handler checks the key
    ],
    entries=[
        Entry(Area.MEETINGS, "calendars.title", PATH, order=3, keywords="calendars.keywords"),
        Entry(Area.MEETINGS, "calendars.add_line", f"{LINES}/new", parent=PATH, action=True),
        Entry(Area.MEETINGS, "calendars.feed", f"{PATH}/feed", parent=PATH, action=True),
    ],
    manual="calendar",
    hooks=[
        CALENDAR_ENTRIES.implement(calendar_entries),
        HOLDINGS.implement([holdings.MEETINGS, feed_views.FEEDS.holding("calendars.held_feed")]),
    ],
)
