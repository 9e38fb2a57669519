"""Registers the page of keys."""

from hub.auth.posts import PostRole
from office.centre.api_keys import views
from office.kit.rights import Policy
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Area, Entry, Page, Slice

KEEP = Policy(all=ADMINISTRATOR | {PostRole.OFFICE_HEAD})


SLICE = Slice(
    pages=[
        Page(views.PATH, KEEP.allowed, views.every, views.make),
        Page(f"{views.PATH}/{{id}}/revoke", KEEP.allowed, post=views.revoke),
    ],
    entries=[
        Entry(
            Area.PORTAL,
            "api_keys.title",
            views.PATH,
            parent="/office/portal-look",
            last=True,
            keywords="api_keys.keywords",
        )
    ],
    manual="feedback-setup",
)
