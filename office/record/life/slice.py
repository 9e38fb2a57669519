"""Registers the pages of a resolution's life."""

from office.kit.slice import Area, Entry, Page, Slice
from office.record.life import editing, pages
from office.record.life.demo import add_demo_lives
from office.record.life.reading import KEEP
from office.record.life.rules import LIFE
from office.tasks.rights import READ

ONE = f"{LIFE}/{{id}}"

SLICE = Slice(
    pages=[
        Page(LIFE, READ.allowed, pages.every),
        Page(f"{LIFE}/new", KEEP.allowed, editing.resolution, editing.resolution),
        Page(f"{LIFE}/acts", KEEP.allowed, post=editing.act),
        Page(ONE, READ.allowed, pages.front),
        Page(f"{ONE}/articles", READ.allowed, pages.articles),
        Page(f"{ONE}/edit", KEEP.allowed, editing.resolution, editing.resolution),
        Page(f"{ONE}/relate", KEEP.allowed, editing.relation, editing.relation),
        Page(f"{ONE}/stages/{{stage}}", KEEP.allowed, editing.stage, editing.stage),
    ],
    entries=[Entry(Area.SUPERVISION, "life.title", LIFE)],
    search=[pages.SEARCH],
    manual="resolution-life",
    demo=add_demo_lives,
)
