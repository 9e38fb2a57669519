"""Registers the screen that gives tasks, and what follows their sources."""

from office.kit.slice import Page, Slice
from office.tasks.giving import demo, given, pages, secrecy
from office.tasks.rights import GIVE

SLICE = Slice(
    pages=[
        Page(given.NEW, GIVE.allowed, pages.front, pages.act),
        Page(f"{given.NEW}/undo", GIVE.allowed, post=pages.undo),
    ],
    jobs=[secrecy.FORGET, demo.MAKE],
    today=given.today,
    manual="giving-tasks",
    demo=demo.add_demo_giving,
    erased=secrecy.forget_resolutions,
    made_secret=secrecy.made_secret,
)
