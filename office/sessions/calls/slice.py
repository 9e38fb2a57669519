"""Registers the page "Meet now"."""

from hub.auth.posts import DELEGATION_POSTS, INSIDE
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import MEETINGS, Area, Entry, Page, Slice
from office.sessions.calls import views

SLICE = Slice(
    pages=[
        Page(
            views.PATH,
            OFFICE_AND_DESK | INSIDE | DELEGATION_POSTS,
            get=views.form,
            post=views.start,
        )
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "calls.title",
            views.PATH,
            parent=MEETINGS,
            action=True,
            keywords="calls.keywords",
        )
    ],
    today=views.today,
    manual="online",
)
