"""Registers the pages of a resolution's life."""

from sqlalchemy import select

from office.kit.slice import Area, Entry, Page, Slice
from office.record.life.queries import KEEP
from office.record.life.rules import LIFE
from office.record.life.tables import entered
from office.supervision.life import edit_views, today, views
from office.tasks.permissions import READ

ONE = f"{LIFE}/{{id}}"

SLICE = Slice(
    pages=[
        Page(LIFE, READ.allowed, views.every),
        Page(f"{LIFE}/new", KEEP.allowed, edit_views.resolution, edit_views.resolution),
        Page(f"{LIFE}/acts", KEEP.allowed, post=edit_views.act),
        Page(ONE, READ.allowed, views.index),
        Page(f"{ONE}/articles", READ.allowed, views.articles),
        Page(f"{ONE}/edit", KEEP.allowed, edit_views.resolution, edit_views.resolution),
        Page(f"{ONE}/relate", KEEP.allowed, edit_views.relation, edit_views.relation),
        Page(f"{ONE}/stages/{{stage}}", KEEP.allowed, edit_views.stage, edit_views.stage),
    ],
    entries=[Entry(Area.FOLLOW_UP, "life.title", LIFE, order=4)],
    search=[views.SEARCH],
    typed_numbers=select(entered.c.notation, entered.c.day),
    today=today.today,
    manual="resolution-life",
)
