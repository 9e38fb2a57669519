"""Registers the first-run guide."""

from hub.auth.first_run import GUIDE, is_guided
from office.administration.setup import views
from office.kit.hooks import MACRO_VALUES
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(GUIDE, ADMINISTRATOR, get=views.index),
        Page(f"{GUIDE}/skip", ADMINISTRATOR, post=views.skip),
        Page(f"{GUIDE}/end", ADMINISTRATOR, post=views.end),
    ],
    entries=[Entry(Area.SETTINGS, "setup.title", GUIDE, parent="/office/council", action=True)],
    hooks=[MACRO_VALUES.implement({"is_guided": is_guided})],
    today=views.today,
    manual="first-run",
)
