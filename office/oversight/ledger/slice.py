"""Registers the ledger's pages, and lists what is still owed at the end of a term."""

from typing import NamedTuple

from sqlalchemy import select

from hub.web.requests import PageRequest
from office.casework.petitions.likeness.belongings import PART_REJOINED
from office.casework.petitions.permissions import KEEP, READ
from office.casework.tasks.passages import SOURCE_TABLES, TASK_SOURCES
from office.casework.tasks.rules import OPEN
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.ledger import articles, tasks, views
from office.oversight.ledger.operations import follow_rejoined
from office.oversight.ledger.rules import Work
from office.oversight.ledger.sync import FOLLOW, WATCH
from office.oversight.ledger.tables import questions
from office.oversight.ledger.verdicts import judged_promises, promise_results
from office.oversight.ledger.views import THREAD
from office.papers.outgoing.hooks import PAPER_ISSUED
from office.sessions.documents.hooks import MADE_SECRET
from office.sessions.session.questioning.promise_results import PROMISE_RESULTS


class OwedPromise(NamedTuple):
    path: str
    body: str
    text: str
    tasks: list[Work]  # the open ones; without any, nobody follows the promise


class Owed(NamedTuple):
    promises: list[OwedPromise]
    answers: int


def still_owed(request: PageRequest, subject: str) -> Owed | None:
    """Return the promises and written answers that bodies still owe, or None if there are none."""
    judged = judged_promises(request.db, request.today)
    answers = request.db.scalars(select(questions.c.id).where(questions.c.owed_by.is_not(None)))
    count = len(answers.all())
    promises = [
        OwedPromise(
            f"{THREAD}?promise={row.id}",
            row.body,
            row.text,
            [task for task in tasks if task.status in OPEN],
        )
        for row, tasks, judgement in judged
        if not judgement.kept_on
    ]
    promises.sort(key=lambda promise: bool(promise.tasks))
    return Owed(promises, count) if promises or count else None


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
    hooks=[
        MADE_SECRET.implement(tasks.made_secret),
        PAPER_ISSUED.implement(articles.link_articles),
        TASK_SOURCES.implement(
            {"promise": tasks.promise_passages, "resolution": articles.resolution_passages}
        ),
        SOURCE_TABLES.implement({"promise": ["ledger_promise"]}),
        PROMISE_RESULTS.implement(promise_results),
        SECTIONS.implement(
            [
                Section(Slot.TERM_END, "ledger/term_end.html", "still_owed", still_owed),
                Section(Slot.PROMISES, "giving/parts.html", "promise_cell", tasks.promise_tasks),
                Section(
                    Slot.TASK_ORIGIN, "ledger/task_origin.html", "thread_steps", tasks.thread_steps
                ),
            ]
        ),
        PART_REJOINED.implement(follow_rejoined),
    ],
)
