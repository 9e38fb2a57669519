"""Registers the picture of the threads and the pages that tie them."""

from office.kit.hooks import Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.ledger import articles, tasks, term_end, views
from office.ledger.sync import FOLLOW, WATCH
from office.ledger.verdicts import promise_results
from office.petitions.permissions import KEEP, READ

SLICE = Slice(
    pages=[
        Page(views.PATH, READ.allowed, views.overview, views.form_handler(views.overview)),
        Page(views.THREAD, READ.allowed, views.thread_page, views.form_handler(views.thread_page)),
        Page(
            views.LINKS,
            KEEP.allowed,
            views.proposals_page,
            views.form_handler(views.proposals_page),
        ),
    ],
    entries=[
        Entry(Area.FOLLOW_UP, "ledger.title", views.PATH, order=5, keywords="ledger.keywords")
    ],
    jobs=[FOLLOW, WATCH, tasks.FORGET],
    today=views.today,
    manual="ledger",
    made_secret=tasks.made_secret,
    issued=articles.link_articles,
    task_sources={"promise": tasks.promise_passages, "resolution": articles.resolution_passages},
    source_tables={"promise": ["ledger_promise"]},
    promise_results=promise_results,
    sections=[
        Section(Slot.TERM_END, "ledger/term_end.html", "still_owed", term_end.still_owed),
        Section(Slot.PROMISES, "giving/parts.html", "promise_cell", tasks.promise_tasks),
        Section(Slot.TASK_ORIGIN, "ledger/task_origin.html", "thread_steps", tasks.thread_steps),
    ],
)
