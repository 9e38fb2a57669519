"""A task as the public sees it: its words as published, its state as the office has it now."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from msgspec import UNSET, Struct, UnsetType
from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.casework.tasks import rules
from office.casework.tasks.tables import TaskReport, reports, tasks
from office.kit.database.records import fetch_all
from office.oversight.ledger.rules import Work
from office.public.publishing.outcomes.proofs import Proof, StandingProofs, proofs_of
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data


class PublishedStatement(Struct, frozen=True):
    """What a body has written, with the number of its paper."""

    body: str
    day: date | None
    notation: str
    text: str
    proofs: tuple[Proof, ...] = ()

    def with_standing(self, proofs: StandingProofs) -> PublishedStatement:
        """Return the statement without the files that were taken back since it was published."""
        return replace(self, proofs=proofs.among(self.proofs)) if self.proofs else self


class PublishedTask(Struct, frozen=True, kw_only=True):
    """A task as the public sees it. One that was given after the last publication has no texts."""

    id: int
    body: str
    status: str
    due: date
    first_due: date
    done: date | None = None
    amount: int | None = None
    amount_done: int | None = None
    disputed: bool = False  # done, says the body; not done, say the voters
    article: str = ""
    title: str = ""
    amount_of: str = ""
    report: PublishedStatement | None = None
    source_change: str | UnsetType = UNSET  # left out if none, so that digests stay as they were
    handed_in: date | UnsetType = UNSET  # likewise

    @property
    def handed_in_on(self) -> date | None:
        return None if self.handed_in is UNSET else self.handed_in

    @property
    def short(self) -> bool:
        """Whether less was done than the amount that was asked for."""
        return rules.is_short(self.amount, self.amount_done)

    def days_late(self, today: date) -> int:
        return rules.days_overdue(self, today)


class Tally(NamedTuple):
    total: int
    done: int
    late: int


def tally(published: Sequence[PublishedTask], today: date) -> Tally:
    """Count the tasks, those that are fully done, and those that are late."""
    done = sum(task.status == rules.Status.DONE and not task.short for task in published)
    return Tally(len(published), done, sum(task.days_late(today) > 0 for task in published))


def current(work: Iterable[Work], published: Iterable[PublishedTask]) -> tuple[PublishedTask, ...]:
    """Return the tasks with their state as of now and their texts as they were published."""
    known = {task.id: task for task in published}
    return tuple(
        _with_texts(task, edition) if (edition := known.get(task.id)) else task
        for task in map(_without_texts, work)
    )


def with_standing_proofs(
    published: Iterable[PublishedTask], proofs: StandingProofs
) -> tuple[PublishedTask, ...]:
    """Return published tasks without the files that were taken back since."""
    return tuple(
        replace(task, report=task.report.with_standing(proofs)) if task.report else task
        for task in published
    )


def _with_texts(task: PublishedTask, edition: PublishedTask) -> PublishedTask:
    """Return a task with its published texts, less a final report that was taken back since."""
    has_changed = (edition.status, edition.done) != (task.status, task.done)
    report = None if edition.status in rules.ENDING and has_changed else edition.report
    return replace(task, title=edition.title, amount_of=edition.amount_of, report=report)


def files_of(published: Iterable[PublishedTask]) -> list[str]:
    return [proof.file for task in published if task.report for proof in task.report.proofs]


def last_reports(connection: Connection, ids: Sequence[int]) -> dict[int, TaskReport]:
    """Return by task the last accepted report of its lead, unless the task was reopened on it."""
    claim, status = reports.c.claim, tasks.c.status
    # A report of "done" that is short of the amount stands, as "partly done".
    is_short = (claim == rules.Status.DONE) & (status == rules.Status.PARTLY_DONE)
    stands = claim.not_in(rules.ENDING) | (claim == status) | is_short
    accepted = select(reports).join(tasks).where(reports.c.state == rules.ReportState.ACCEPTED)
    query = accepted.where(tasks.c.id.in_(ids), reports.c.body == tasks.c.body, stands)
    found = (
        fetch_all(connection, TaskReport, query.order_by(reports.c.day, reports.c.id))
        if ids
        else ()
    )
    return {report.task: report for report in found}


def build_public_tasks(connection: Connection, work: Sequence[Work]) -> tuple[PublishedTask, ...]:
    """Return tasks as they would be published, each with its last report and chosen files."""
    latest = last_reports(connection, [entry.id for entry in work]).values()
    proofs = proofs_of(connection, [report.id for report in latest]) if latest else {}
    statements = {
        report.task: PublishedStatement(
            report.body,
            report.day,
            report.notation,
            mask_answer(report.text),
            proofs[report.id],
        )
        for report in latest
    }
    return tuple(
        replace(
            _without_texts(entry),
            title=mask_personal_data(entry.title),
            amount_of=entry.amount_of,
            report=statements.get(entry.id),
        )
        for entry in work
    )


def _without_texts(work: Work) -> PublishedTask:
    """Return a task's state, dates and amounts, without the texts that need a clerk's review."""
    return PublishedTask(
        id=work.id,
        body=work.body,
        status=work.status,
        due=work.due,
        first_due=work.first_due,
        done=work.done,
        amount=work.amount,
        amount_done=work.amount_done,
        disputed=work.disputed,
        source_change=work.source_change or UNSET,
        handed_in=work.handed_in_on or UNSET,
        article=work.subject.rpartition(":")[2] if work.subject.startswith("resolution:") else "",
    )
