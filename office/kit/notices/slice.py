"""Registers the pages of notices and the jobs that mail them."""

from office.kit.notices import pages
from office.kit.notices.mail import MAIL, PATH, TRIAL
from office.kit.rights import POST_HOLDERS
from office.kit.roles import TRYING
from office.kit.slice import Page, Slice

READERS = TRYING | POST_HOLDERS

SLICE = Slice(
    pages=[
        Page(PATH, READERS, get=pages.front, post=pages.read_all),
        Page(f"{PATH}/settings", READERS, get=pages.settings, post=pages.save_settings),
        Page(f"{PATH}/{{notice}}", READERS, get=pages.follow),
    ],
    jobs=[MAIL, TRIAL],
)
