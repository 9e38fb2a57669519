"""Registers the first page."""

from hub.auth.posts import POST_HOLDERS
from hub.web.access import InAnySession
from office.home.today import views
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page("/office", InAnySession(OFFICE_AND_DESK | POST_HOLDERS), get=views.index),
        Page("/office/counts", InAnySession(OFFICE_AND_DESK | POST_HOLDERS), get=views.waiting),
    ],
    entries=[Entry(Area.TODAY, "areas.today", "/office", count=views.count)],
)
