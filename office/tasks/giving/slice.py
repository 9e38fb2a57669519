"""Registers the screen that gives tasks, and what follows their sources."""

from functools import partial

from sqlalchemy import select

from office.kit.hooks import Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.opinions.decisions.rules import RESOLUTION_PAPER
from office.outgoing.tables import outgoing
from office.petitions.likeness.belongings import PART_REJOINED
from office.tasks.giving import queries, secrecy, views
from office.tasks.giving.rejoined import follow_rejoined
from office.tasks.permissions import GIVE
from office.tasks.store import IS_OPEN
from office.tasks.tables import tasks

SLICE = Slice(
    pages=[
        Page(queries.NEW, GIVE.allowed, views.index, views.act),
        Page(f"{queries.NEW}/undo", GIVE.allowed, post=views.undo),
    ],
    today=queries.today,
    entries=[
        Entry(Area.FOLLOW_UP, "giving.title", queries.NEW, action=True, keywords="giving.keywords")
    ],
    manual="tasks",
    erased=secrecy.forget_resolutions,
    made_secret=secrecy.on_made_secret,
    subjects_erased=secrecy.forget,
    hooks=[PART_REJOINED.implement(follow_rejoined)],
    open_subjects=select(tasks.c.subject).where(IS_OPEN),
    source_tables={RESOLUTION_PAPER: [outgoing.name]},
    sections=[
        Section(Slot.PAPER, "giving/parts.html", "given_panel", queries.tasks_of_paper),
        Section(Slot.INCOMING, "giving/parts.html", "given_panel", queries.assigned_tasks_for),
        Section(Slot.PETITION, "giving/parts.html", "given_panel", queries.assigned_tasks_for),
        Section(
            Slot.RESOLUTION,
            "giving/parts.html",
            "articles_panel",
            partial(queries.assigned_tasks_for, in_parts=True),
        ),
    ],
)
