"""The addresses of delegates and of meetings with them."""

from portal.delegates import meetings, views
from portal.kit.page import Page
from portal.sessions.part import SECONDS

ROUTES = [
    Page("/delegates", views.index, cache=SECONDS),
    Page("/delegates/{key}", views.show, cache=SECONDS),
    Page("/delegates/{key}.ics", views.calendar, cache=SECONDS),
    Page("/meetings", meetings.index, cache=SECONDS),
    Page("/meetings/{key}", meetings.show, cache=SECONDS),
    Page("/meetings/{key}.ics", meetings.calendar, cache=SECONDS),
]
