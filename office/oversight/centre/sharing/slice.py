"""Registers the page of consent and the daily job."""

from hub.auth.posts import PostRole
from hub.meeting.people import Role
from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.centre.sharing import views
from office.oversight.centre.sharing.operations import SEND

# Those who speak for the council. A commune's only clerk is its administrator.
DECIDERS = frozenset[Role | PostRole]({Role.ADMINISTRATOR, Role.PRESIDING, PostRole.OFFICE_HEAD})

SLICE = Slice(
    pages=[Page(views.PATH, DECIDERS, views.page, views.save)],
    entries=[
        Entry(
            Area.REPORTS,
            "sharing.title",
            views.PATH,
            shown=views.is_offered,
            parent="/office/centre",
        )
    ],
    jobs=[SEND],
    manual="levels",
)
