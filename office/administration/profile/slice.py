"""Registers the profile and the list of modules."""

from hub.auth.posts import PostRole
from office.administration.profile import views
from office.kit.council.profile import MODULES_PAGE, MODULES_SECTION, PROFILE_PAGE
from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice

EDITORS = ORGANIZERS | {PostRole.OFFICE_HEAD}

SLICE = Slice(
    pages=[
        Page(PROFILE_PAGE, EDITORS, views.profile_page, views.profile_page),
        Page(MODULES_PAGE, EDITORS, post=views.switch),
    ],
    entries=[
        Entry(Area.SETTINGS, "profile.title", PROFILE_PAGE, order=2, keywords="profile.keywords"),
        Entry(
            Area.SETTINGS,
            "profile.modules",
            MODULES_SECTION,
            parent=PROFILE_PAGE,
            action=True,
            keywords="profile.modules_keywords",
        ),
    ],
    manual="council",
)
