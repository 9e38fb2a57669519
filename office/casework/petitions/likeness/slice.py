"""Registers the pages that compare, merge and split petitions."""

from office.casework.petitions.likeness import views
from office.casework.petitions.likeness.belongings import RECOVER_FILES
from office.casework.petitions.likeness.jobs import SWEEP
from office.casework.petitions.permissions import KEEP, READ
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(views.PILE, KEEP.allowed, views.queue_page, views.judge_in_queue),
        Page(views.PAIR, READ.allowed, views.compare, views.judge_pair),
        Page(views.SPLIT, KEEP.allowed, views.split_page, views.split),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "likeness.title",
            views.PILE,
            pages=[views.PAIR],
            parent="/office/petitions",
            tab="likeness.tab",
        )
    ],
    jobs=[SWEEP, RECOVER_FILES],
    today=views.today,
    manual="petitions",
)
