"""Stores a task of an earlier register. Its bodies have long known of it, so nobody is told."""

from datetime import date

from msgspec import Struct

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.giving.texts import LONGEST_TITLE, USUAL_PRODUCT
from office.casework.tasks.operations import NewTask, enter
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import helpers
from office.kit.changes import Change
from office.kit.rights.bodies import Body


class OldTask(Struct, frozen=True, kw_only=True):
    subject: str  # identifies the row, also after the task has been edited
    title: str
    source_title: str
    body: str
    helping: list[str]
    given_on: date
    due: date
    extended: date | None
    status: str
    product: str
    remark: str


def title_of(words: str) -> str:
    """Return a task's words on one line, cut to the length of a title."""
    line = " ".join(words.split())
    return line if len(line) <= LONGEST_TITLE else f"{line[: LONGEST_TITLE - 1]}…"


def add_old_task(tx: Change, bodies: Bodies, old: OldTask) -> int:
    """Enter a task with its status and both deadlines."""
    lead, *helping = dict.fromkeys(
        Body(**bodies.directory.body(bodies.name_of(name))) for name in (old.body, *old.helping)
    )
    origin = Origin(
        source=Source.IMPORTED,
        subject=old.subject,
        source_title=old.source_title or text(LANGUAGES[0], "tasks.source_imported"),
        quote=old.title,
    )
    new = NewTask(
        title=title_of(old.title),
        lead=lead,
        due=old.extended or old.due,
        product=old.product or USUAL_PRODUCT,
        given_on=old.given_on,
    )
    today = localtime(tx.now).date()
    task = enter(
        tx, origin, new, status=old.status, remark=old.remark, first_due=old.due, imported_on=today
    )
    for body in helping:
        tx.insert(helpers, task=task, **body._asdict())
    return task
