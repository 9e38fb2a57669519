"""A task as the public sees it: its words as published, its state as the office has it now."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from office.feedback.masking import without_person
from office.publishing.outcomes.proofs import Proof, proofs_of
from office.tasks import rules
from office.tasks.tables import reports, tasks

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from sqlalchemy import Connection, Row

    from office.ledger.rules import Work


class Statement(Struct, frozen=True):
    """What a body has written, with the number of its paper."""

    body: str
    day: date | None
    notation: str
    text: str
    proofs: tuple[Proof, ...] = ()


class Task(Struct, frozen=True, kw_only=True):
    """One that was given after the last publication has no words yet."""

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
    report: Statement | None = None

    def days_late(self, today: date) -> int:
        return rules.days_late(self.status, self.due, today)


class Tally(NamedTuple):
    total: int
    done: int
    late: int


def tally(some: Sequence[Task], today: date) -> Tally:
    done = sum(it.status == rules.Status.DONE for it in some)
    return Tally(len(some), done, sum(it.days_late(today) > 0 for it in some))


def current(work: Iterable[Work], published: Iterable[Task]) -> tuple[Task, ...]:
    """Return the tasks as they stand, with no words but the published ones."""
    return with_words(map(_wordless, work), published)


def with_words(some: Iterable[Task], published: Iterable[Task]) -> tuple[Task, ...]:
    known = {it.id: it for it in published}
    return tuple(
        replace(it, title=was.title, amount_of=was.amount_of, report=was.report)
        if (was := known.get(it.id))
        else it
        for it in some
    )


def files_of(some: Iterable[Task]) -> list[str]:
    return [proof.file for it in some if it.report for proof in it.report.proofs]


def last_reports(connection: Connection, ids: Sequence[int]) -> dict[int, Row[Any]]:
    """Return by task the last report of its lead that was accepted."""
    accepted = select(reports).join(tasks).where(reports.c.state == rules.ReportState.ACCEPTED)
    own = accepted.where(tasks.c.id.in_(ids), reports.c.body == tasks.c.body)
    rows = connection.execute(own.order_by(reports.c.day, reports.c.id)) if ids else ()
    return {it.task: it for it in rows}


def worded(connection: Connection, work: Sequence[Work]) -> tuple[Task, ...]:
    """Return them for publication, each with its last report and the files chosen of that."""
    rows = last_reports(connection, [it.id for it in work]).values()
    proofs = proofs_of(connection, [it.id for it in rows]) if rows else {}
    said = {
        it.task: Statement(it.body, it.day, it.notation, without_person(it.text), proofs[it.id])
        for it in rows
    }
    return tuple(
        replace(
            _wordless(it),
            title=without_person(it.title),
            amount_of=it.amount_of,
            report=said.get(it.id),
        )
        for it in work
    )


def _wordless(work: Work) -> Task:
    return Task(
        id=work.id,
        body=work.body,
        status=work.status,
        due=work.due,
        first_due=work.first_due,
        done=work.done,
        amount=work.amount,
        amount_done=work.amount_done,
        disputed=work.disputed,
        article=work.subject.rpartition(":")[2] if work.subject.startswith("resolution:") else "",
    )
