"""What follows when one of a supervision's papers is issued or annulled.

Issuing the notice gives each body the task of writing that report.
"""

from collections.abc import Collection
from datetime import date
from typing import Any

from msgspec.structs import asdict
from sqlalchemy import select

from hub.clock import localtime
from office.casework.tasks import operations
from office.casework.tasks.operations import NewTask
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Source, Status
from office.casework.tasks.store import COUNTED, IS_OPEN, TASKS, amend
from office.casework.tasks.tables import Task, tasks
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.rights.ability import Action, find_unable, list_obstacles
from office.kit.rights.bodies import Body
from office.kit.rights.departures import owner_or_clerks
from office.oversight.supervision import replies, store
from office.oversight.supervision.dossier import Dossier, issued_as, topic_of
from office.oversight.supervision.permissions import PATH, delegation_of
from office.oversight.supervision.rules import Kind, outline_subject
from office.oversight.supervision.tables import supervisions
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import say
from office.text.official.prose import words_of

type Names = Collection[str] | None  # none: all bodies
ISSUED = "supervision.notice_issued"


def store_words(tx: Change, dossier: Dossier, kind: Kind, outgoing: int | None) -> None:
    """Store a paper's words as they go out, for the search, the tasks and the portal.

    A notice's outline is stored with it. `outgoing` is the paper's id in the outgoing register, or
    None if it was issued elsewhere.
    """
    for part in (other for other in Kind if issued_as(other) is kind):
        words = words_of(dossier.paper(tx.connection, part).body)
        edition = outgoing if part is kind else None
        store.set_paper(tx, dossier.supervision.id, part, fixed=words, outgoing=edition)


def issued(tx: Change, paper: OutgoingPaper) -> None:
    if stored := store.find_paper(tx.connection, paper.id):
        assert paper.day is not None  # an issued paper is dated
        note_issue(
            tx, stored.supervision, Kind(stored.kind), paper.notation, paper.day, paper.owner
        )


def note_issue(tx: Change, id: int, kind: Kind, notation: str, day: date, owner: str) -> None:
    """Store a paper's number and day, and notify the delegation.

    A notice also asks each body for its report. `owner` submitted the paper, and judges those
    reports; the registry only numbers it.
    """
    store.set_paper(tx, id, kind, notation=notation, day=day)
    supervision = store.load_supervision(tx.connection, id)
    if kind is Kind.NOTICE and not supervision.closed_on:
        due = supervision.answers_due or Deadlines(tx.connection).due("supervision_answer", day).day
        tx.update(supervisions, id, answers_due=due)
        ask_bodies(tx, id, (day, due), owner)
    people = {*owner_or_clerks(tx, owner), *_able_members(tx, id)}
    payload: dict[str, Any] = {
        "link": f"{PATH}/{id}",
        "number": notation,
        "title": supervision.title,
    }
    for person in sorted(people - {"", tx.by.actor}):
        notify(tx.connection, person, ISSUED, tx.now, **payload)


def _able_members(tx: Change, id: int) -> set[str]:
    """Return the delegation's members, without those who have left or are suspended."""
    today = localtime(tx.now).date()
    people = {member.person for member in delegation_of(tx.connection, id)}
    if tx.request is None:  # a job knows no roles
        return people - list_obstacles(tx.connection, Action.WORK, today).keys()
    return people - find_unable(tx.connection, tx.request.site, Action.WORK, today)


def ask_bodies(
    tx: Change, id: int, days: tuple[date, date], owner: str, only: Names = None
) -> None:
    """Give each body that has none yet the task of reporting by the outline.

    `days` are the day on which it is given and its deadline.
    """
    supervision, written = (
        store.load_supervision(tx.connection, id),
        store.papers_of(tx.connection, id),
    )
    origin = Origin(
        source=Source.OUTLINE,
        subject=outline_subject(id),
        source_title=say("supervision.of_notice", number=written[Kind.NOTICE].notation),
        source_path=f"{PATH}/{id}",
        quote=written[Kind.OUTLINE].fixed,
    )
    latest = _latest_tasks(tx, id)
    title, product = (
        say("supervision.task", title=topic_of(supervision.title)),
        say("supervision.product"),
    )
    for body in store.bodies_of(tx.connection, id):
        if only is not None and body.body not in only:
            continue
        earlier = latest.get(body.body)
        if earlier is None or earlier.status == Status.WITHDRAWN:
            lead = Body(body.body, body.unit)
            new = NewTask(title=title, lead=lead, product=product, given_on=days[0], due=days[1])
            task = operations.give(tx, origin, new)
        elif earlier.status == Status.NOT_IMPLEMENTED:  # so that the missed deadline counts once
            task = earlier.id
            due = max(earlier.due, days[1])
            amend(tx, task, title=title, due=due, source_seen="", **asdict(origin))
            operations.reopen(tx, task, origin.source_title)
        else:
            continue
        amend(tx, task, paper=written[Kind.NOTICE].outgoing)
        if owner != tx.by.actor:
            amend(tx, task, owner=owner, owner_unit=supervision.unit)


def _latest_tasks(tx: Change, id: int) -> dict[str, Task]:
    """Return each body's task of reporting, preferring one that still counts."""
    query = TASKS.filter_by(subject=outline_subject(id)).order_by(COUNTED, tasks.c.id)
    return {task.body: task for task in fetch_all(tx.connection, Task, query)}


def ask_latecomers(tx: Change, id: int, names: Names) -> None:
    """Ask bodies that were added after the notice was issued for their reports.

    If the notice's deadline has come, they get the usual time from today.
    """
    today, due = localtime(tx.now).date(), store.load_supervision(tx.connection, id).answers_due
    if due is None or due <= today:
        due = Deadlines(tx.connection).due("supervision_answer", today).day
    ask_bodies(tx, id, (today, due), tx.by.actor, names)


def close(tx: Change, id: int, reason: str) -> None:
    """Close a supervision that is open, cancel the reports that it is owed, and stop reminding."""
    if store.load_supervision(tx.connection, id).closed_on:
        return
    tx.update(supervisions, id, closed_on=localtime(tx.now).date(), remark=reason)
    release(tx, id, reason)
    asks_for_work = notice.c.key != ISSUED
    retire_notices(tx.connection, tx.now, notice.c.link == f"{PATH}/{id}", asks_for_work)


def release(tx: Change, id: int, reason: str, only: Names = None) -> None:
    """Cancel the reports that are still owed. What was handed in stays."""
    owed = select(*tasks.c["id", "body"]).filter_by(subject=outline_subject(id))
    for task, body in tx.connection.execute(owed.where(IS_OPEN, ~store.HANDED_IN)).all():
        if only is None or body in only:
            operations.cancel(tx, task, reason)


def ask_again(tx: Change, id: int, reason: str) -> bool:
    """Restore the reports that were cancelled for this reason. Return whether there were any."""
    paper = store.papers_of(tx.connection, id).get(Kind.NOTICE)
    if not (paper and paper.day):
        return False
    names = {body.body for body in store.bodies_of(tx.connection, id)}
    cancelled = [
        task.id
        for task in _latest_tasks(tx, id).values()
        if task.body in names
        and task.status in (Status.WITHDRAWN, Status.NOT_IMPLEMENTED)
        and task.remark == reason
    ]
    for task in cancelled:
        operations.reopen(tx, task, say("supervision.why_reopened"))
    return bool(cancelled)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    if stored := store.find_paper(tx.connection, paper.id):
        note_annulment(tx, stored.supervision, Kind(stored.kind), paper.notation)


def note_annulment(tx: Change, id: int, kind: Kind, notation: str) -> None:
    """Clear a paper's number, and cancel the reports or replies that it asked for."""
    store.set_paper(tx, id, kind, notation="", day=None)
    of_paper = notice.c.facts["number"].as_string() == notation
    retire_notices(tx.connection, tx.now, notice.c.link == f"{PATH}/{id}", of_paper)
    if kind is Kind.NOTICE:
        release(tx, id, say("supervision.why_annulled", number=notation))
    elif kind is Kind.CONCLUSION:
        replies.withdraw(tx, id, say("supervision.why_conclusion_annulled", number=notation))
