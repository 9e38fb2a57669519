"""The council's own look on the portal."""

from hub.auth.posts import PostRole
from office.kit.council.profile import LOOK_PAGE
from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.public.publishing.look import views

SETTERS = ORGANIZERS | {PostRole.OFFICE_HEAD}

SLICE = Slice(
    pages=[
        Page(LOOK_PAGE, SETTERS, views.look_page, views.look_page, file=True),
        Page(views.EMBLEM, SETTERS, views.emblem),
    ],
    entries=[Entry(Area.PORTAL, "look.title", LOOK_PAGE, order=4, keywords="look.keywords")],
    manual="publishing",
)
