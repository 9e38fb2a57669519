"""The council's own look on the portal."""

from hub.auth.posts import PostRole
from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.publishing.look import views

SETTERS = ORGANIZERS | {PostRole.OFFICE_HEAD}

SLICE = Slice(
    pages=[
        Page(views.PATH, SETTERS, views.look_page, views.look_page, file=True),
        Page(views.STATEMENT, SETTERS, views.statement_page, views.statement_page),
        Page(views.EMBLEM, SETTERS, views.emblem, views.change_emblem, file=True),
    ],
    entries=[
        Entry(Area.PORTAL, "menu.portal", views.PATH, order=4, tab="look.title"),
        Entry(
            Area.PORTAL, "look.statement", views.STATEMENT, last=True, parent="/office/portal-look"
        ),
    ],
    manual="publishing",
)
