"""Loads promises with their verdicts, and puts a verdict into words."""

from collections import defaultdict
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.meeting.sitting.terms import distinct_names
from hub.web.requests import PageRequest
from office.casework.tasks.rules import status_on
from office.kit.database.records import fetch_all
from office.kit.formats import format_number
from office.kit.subjects import PartKey
from office.kit.tabular.cells import format_value
from office.oversight.ledger.rules import Judgement, Verdict, Work, count_verdicts, judge_promise
from office.oversight.ledger.tables import FROM_HEARING, Promise, promises
from office.oversight.ledger.work import work_for
from office.sessions.session.questioning.promise_results import PromiseResult, PromiseResults

SHAPES = {
    Verdict.KEPT: "done",
    Verdict.KEPT_LATE: "done",
    Verdict.NOT_KEPT: "late",
    Verdict.OPEN: "doing",
}


class JudgedPromise(NamedTuple):
    promise: Promise
    tasks: list[Work]
    judgement: Judgement


def judged_promises(connection: Connection, today: date, session: int = 0) -> list[JudgedPromise]:
    """Return the promises of one session or of all. None is secret or from a closed sitting."""
    query = select(promises).order_by(promises.c.day, promises.c.id)
    if session:
        query = query.filter_by(session=session)
    rows = {f"promise:{row.id}": row for row in fetch_all(connection, Promise, query)}
    tasks: dict[str, list[Work]] = defaultdict(list)
    for task in work_for(connection, list(rows)):
        tasks[task.subject].append(task)
    return [
        JudgedPromise(row, tasks[subject], judge_promise(row.due, tasks[subject], today))
        for subject, row in rows.items()
    ]


def session_names(request: PageRequest) -> dict[int, str]:
    """Return the name of each session, and of each hearing with an issued record, by number."""
    names = distinct_names(request.site.sessions.outlines())
    hearings = select(*promises.c["session", "day"]).where(promises.c.id.contains(FROM_HEARING))
    for row in request.db.execute(hearings.distinct()):
        names[row.session] = text("vi", "ledger.hearing", day=format_value(row.day))
    return names


def verdict_counts(connection: Connection, today: date) -> dict[Verdict, int]:
    return count_verdicts(judged.judgement for judged in judged_promises(connection, today))


def promise_results(request: PageRequest, session: int) -> PromiseResults:
    language = request.user.language
    judged = judged_promises(request.db, request.today, session)
    counts = count_verdicts(entry.judgement for entry in judged)
    return PromiseResults(
        by_id={
            PartKey.parse(promise.id).part: PromiseResult(
                SHAPES[judgement.verdict],
                describe(judgement, language),
                [describe_task(task, request.today, language) for task in tasks],
            )
            for promise, tasks, judgement in judged
        },
        counts={f"ledger.verdict_{verdict}": count for verdict, count in counts.items()},
    )


def describe(judgement: Judgement, language: str) -> str:
    """Return the verdict with its reason, as every page and paper shows it."""
    day = format_value(judgement.kept_on)
    details = [text(language, f"ledger.reason_{judgement.reason}", day=day)]
    if judgement.days_late:
        key = "ledger.days_late" if judgement.kept_on else "ledger.days_overdue"
        details.append(text(language, key, count=judgement.days_late))
    verdict = text(language, f"ledger.verdict_{judgement.verdict}")
    return f"{verdict}: {', '.join(details)}"


def describe_task(task: Work, today: date, language: str) -> str:
    """Return a task's body, status and accepted amount, for a paper."""
    details = [text(language, f"tasks.status_{status_on(task, today)}")]
    if task.amount and task.amount_done is not None:
        done = format_number(language, task.amount_done)
        total = format_number(language, task.amount)
        amount = text(language, "ledger.amount", done=done, total=total, of=task.amount_of)
        details.append(amount.strip())
    if task.due != task.first_due:
        details.append(text(language, "ledger.extended", day=format_value(task.due)))
    if task.source_change:
        details.append(text(language, f"tasks.change_{task.source_change}").lower())
    if task.awaits_acceptance:
        details.append(text(language, "ledger.awaits_acceptance"))
    return f"{task.body}: {', '.join(details)}"
