"""Registers a delegate's home page, their notices, and the to-dos for the tablet."""

from hub.web.access import ACCOUNT_HOLDERS, DEPUTIES, SEAT_DOOR, InAnySession, WithPin
from office.kit.notices.mail import OWN_PATH as NOTICES
from office.kit.notices.today import OWN_DISMISS, dismiss
from office.kit.roles import DELEGATES
from office.kit.slice import MY, Page, Slice
from office.my_work import notice_views, views
from office.my_work.own_pages import own_page

SLICE = Slice(
    pages=[
        Page(MY, WithPin(DELEGATES | DEPUTIES), views.index, doors=SEAT_DOOR),
        Page("/shelf/waiting", InAnySession(DELEGATES), views.waiting, doors=SEAT_DOOR),
        Page(NOTICES, ACCOUNT_HOLDERS, notice_views.index, notice_views.read_all, doors=SEAT_DOOR),
        Page(
            f"{NOTICES}/settings",
            ACCOUNT_HOLDERS,
            notice_views.settings,
            notice_views.settings,
            doors=SEAT_DOOR,
        ),
        Page(OWN_DISMISS, ACCOUNT_HOLDERS, post=dismiss, doors=SEAT_DOOR),
        Page(f"{NOTICES}/{{notice}}", ACCOUNT_HOLDERS, notice_views.detail, doors=SEAT_DOOR),
    ],
    own_page=own_page,
    manual="my-work",
)
