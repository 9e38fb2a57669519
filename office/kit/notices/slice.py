"""Registers the pages of notices and the jobs that mail them."""

from hub.web.access import InAnySession
from office.kit.calendar_ids import STORE_HOST
from office.kit.notices import today, views
from office.kit.notices.failures import MAIL_KINDS
from office.kit.notices.mail import FAILED_MAIL, MAIL, PATH, TRIAL
from office.kit.rights import POST_HOLDERS
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import Page, Slice

READERS = InAnySession(OFFICE_AND_DESK | POST_HOLDERS)

SLICE = Slice(
    pages=[
        Page(PATH, READERS, get=views.index, post=views.read_all),
        Page(f"{PATH}/settings", READERS, get=views.settings, post=views.save_settings),
        Page(today.DISMISS, READERS, post=today.dismiss),
        Page(f"{PATH}/{{notice}}", READERS, get=views.follow),
    ],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[MAIL, TRIAL, STORE_HOST],
    today=today.todos,
)
