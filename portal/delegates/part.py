"""The addresses of delegates and of meetings with them."""

from portal.delegates import meetings, pages
from portal.kit.page import Page
from portal.sessions.part import SECONDS

ROUTES = [
    Page("/delegates", pages.every, cache=SECONDS),
    Page("/delegates/{key}", pages.one, cache=SECONDS),
    Page("/delegates/{key}.ics", pages.calendar, cache=SECONDS),
    Page("/meetings", meetings.every, cache=SECONDS),
    Page("/meetings/{key}", meetings.one, cache=SECONDS),
    Page("/meetings/{key}.ics", meetings.calendar, cache=SECONDS),
]
