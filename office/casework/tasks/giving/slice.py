"""Registers the screen that gives tasks, and what follows their sources."""

from functools import partial

from sqlalchemy import select

from office.casework.petitions.likeness.belongings import PART_REJOINED
from office.casework.tasks.giving import queries, received, secrecy, views
from office.casework.tasks.giving.rejoined import follow_rejoined
from office.casework.tasks.passages import SOURCE_TABLES
from office.casework.tasks.permissions import GIVE
from office.casework.tasks.store import IS_OPEN
from office.casework.tasks.tables import tasks
from office.decisions.opinions.decisions.rules import RESOLUTION_PAPER
from office.kit.hooks import SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.exchange.hooks import ANSWER_DUE, DOCUMENT_RETURNED
from office.papers.incoming.hooks import OPEN_SUBJECTS
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.hooks import FILE_ERASED, MADE_SECRET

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
    hooks=[
        ANSWER_DUE.implement(received.give_task),
        DOCUMENT_RETURNED.implement(received.cancel_tasks),
        FILE_ERASED.implement(secrecy.forget_resolutions),
        MADE_SECRET.implement(secrecy.on_made_secret),
        SUBJECTS_ERASED.implement(secrecy.forget),
        OPEN_SUBJECTS.implement(select(tasks.c.subject).where(IS_OPEN)),
        SOURCE_TABLES.implement({RESOLUTION_PAPER: [outgoing.name]}),
        SECTIONS.implement(
            [
                Section(Slot.PAPER, "giving/parts.html", "given_panel", queries.tasks_of_paper),
                Section(
                    Slot.INCOMING, "giving/parts.html", "given_panel", queries.assigned_tasks_for
                ),
                Section(
                    Slot.PETITION, "giving/parts.html", "given_panel", queries.assigned_tasks_for
                ),
                Section(
                    Slot.RESOLUTION,
                    "giving/parts.html",
                    "articles_panel",
                    partial(queries.assigned_tasks_for, in_parts=True),
                ),
            ]
        ),
        PART_REJOINED.implement(follow_rejoined),
    ],
)
