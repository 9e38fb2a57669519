"""Where masked texts are stored, and to which matter each belongs."""

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from msgspec import structs
from sqlalchemy import Connection, Table, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import tables as feedback
from office.casework.feedback.rules import format_code
from office.casework.letters import papers
from office.casework.letters.identity import Identities
from office.casework.letters.reception import tables as reception
from office.casework.letters.reception.paths import VISITS
from office.casework.letters.store import PATH as LETTERS
from office.casework.letters.tables import letters, steps
from office.casework.petitions.answering.tables import declined
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.tables import answers, petitions
from office.casework.tasks.tables import reports, tasks
from office.kit.council.workspace import COUNCIL_WORK
from office.kit.subjects import Subject
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import rewritten, stored_text
from office.public.citizen_inbox.matters import matter_around, sender_of
from office.public.consultations.tables import comments
from office.public.submissions.targets import REPORTER, SUBMISSION
from office.text.privacy.readers import Reader


class Matter(NamedTuple):
    link: str
    code: str
    workspace: str = COUNCIL_WORK
    writer: int | None = None
    petition: int | None = None
    case: int | None = None
    submission: int | None = None

    @property
    def subject(self) -> str:
        """The matter as `petition:12` or `case:12`, or "" for any other kind."""
        if self.petition:
            return f"petition:{self.petition}"
        return f"case:{self.case}" if self.case else ""


class Source(NamedTuple):
    """A table with free texts in `fields`. `find` returns the matter for a value of `owner`."""

    table: Table
    fields: tuple[str, ...]
    owner: str
    find: Callable[[Connection, Any], Matter | None]


class SourceRow(NamedTuple):
    source: Source
    id: int
    owner: int  # the value of the source's column `owner`
    texts: dict[str, str]


def letter_matter(connection: Connection, id: int) -> Matter | None:
    row = connection.execute(select(letters).filter_by(id=id)).first()
    return Matter(f"{LETTERS}/{id}", row.code, row.workspace, row.writer) if row else None


def petition_matter(connection: Connection, id: int) -> Matter | None:
    row = connection.execute(select(petitions).filter_by(id=id)).first()
    return Matter(f"/office/petitions/{id}", row.code, row.workspace, petition=id) if row else None


def _visit_matter(connection: Connection, id: int) -> Matter | None:
    row = connection.execute(select(reception.visits).filter_by(id=id)).first()
    return Matter(f"{VISITS}/{id}", str(row.ticket), writer=row.writer) if row else None


def _case_matter(connection: Connection, id: int) -> Matter | None:
    code = connection.scalar(select(feedback.cases.c.code).filter_by(id=id))
    return Matter(f"/office/feedback/{id}", format_code(code), case=id) if code else None


def _subject_matter(connection: Connection, subject: str | None) -> Matter | None:
    """Return the petition or case that a task is about.

    A task on anything else has no matter: there, `[…]` only shortens a quotation.
    """
    parsed = Subject.parse(subject or "")
    find = {"petition": petition_matter, "case": _case_matter}.get(parsed.kind)
    return find(connection, parsed.id) if find and parsed.id else None


def _task_matter(connection: Connection, id: int) -> Matter | None:
    return _subject_matter(connection, connection.scalar(select(tasks.c.subject).filter_by(id=id)))


def _comment_matter(connection: Connection, id: int) -> Matter | None:
    row = connection.execute(select(comments).filter_by(id=id)).one()
    return Matter(f"/office/consultations/{row.consultation}", str(id), submission=row.submission)


WRITERS_SOURCES = (
    Source(letters, ("summary", "body"), "id", letter_matter),
    Source(steps, ("text", "body"), "letter", letter_matter),
    Source(reception.visits, ("subject", "said", "papers", "point", "body"), "id", _visit_matter),
    Source(reception.entries, ("subject", "body", "reason"), "visit", _visit_matter),
)
SOURCES = {
    source.table.name: source
    for source in (
        *WRITERS_SOURCES,
        Source(petitions, ("text",), "id", petition_matter),
        Source(answers, ("text", "claim_reason", "verdict"), "petition", petition_matter),
        Source(declined, ("reason",), "petition", petition_matter),
        Source(voices, ("remark",), "petition", petition_matter),
        Source(feedback.cases, ("title", "text", "remark"), "id", _case_matter),
        Source(feedback.answers, ("text",), "feedback", _case_matter),
        Source(feedback.steps, ("text",), "feedback", _case_matter),
        Source(tasks, ("title", "quote", "product", "remark"), "subject", _subject_matter),
        Source(reports, ("text", "verdict"), "task", _task_matter),
        Source(comments, ("text",), "id", _comment_matter),
    )
}


def rows_of_writer(connection: Connection, id: int) -> Iterator[SourceRow]:
    """Yield a writer's letters, their steps, and the writer's visits."""
    theirs = select(letters.c.id).filter_by(writer=id)
    for source in WRITERS_SOURCES:
        table = source.table
        own = table.c.letter.in_(theirs) if table is steps else table.c.writer == id
        for row in connection.execute(select(table).where(own)).mappings().all():
            texts = {name: row[name] for name in source.fields}
            yield SourceRow(source, row["id"], row[source.owner], texts)


def senders_of(connection: Connection, settings: Settings, matter: Matter) -> list[Reader]:
    """Return who sent a matter, with their own words. Somebody who was erased has no name."""
    if matter.writer:
        identities = Identities(connection, settings)
        try:
            writer = identities.contact(matter.writer)
            return [Reader(writer, "\n".join(identities.originals(matter.writer)))]
        except UserError:  # sealed under another key
            return [Reader()]
    found = matter_around(connection, filter(None, [matter.petition]), filter(None, [matter.case]))
    sent = [(SUBMISSION, id) for id in (*found.submissions, matter.submission) if id]
    sent += [(REPORTER, id) for id in found.reporters]
    return [sender_of(connection, settings, kind, id) for kind, id in sent]


def typed_into(connection: Connection, subject: str) -> list[str]:
    """Return the stored lines of the paper with this subject (its key)."""
    lines: list[str] = []

    def note(line: str) -> str:
        lines.append(line)
        return line

    rewritten(structs.asdict(stored_text(connection, subject)), note)
    return lines


def read_text(connection: Connection, source: str, id: int, field: str) -> str:
    """Return a text as it is now: a column, or the stored words of a paper. It may be gone."""
    if source in SOURCES:
        column = SOURCES[source].table.c[field]
        return connection.scalar(select(column).filter_by(id=id)) or ""
    paper = connection.execute(select(outgoing).filter_by(id=id)).first()
    if source != outgoing.name or paper is None:
        return ""
    step = connection.scalar(select(steps.c.id).filter_by(paper=id))
    typed = typed_into(connection, papers.subject_of(step) if step else paper.subject)
    return "\n".join(dict.fromkeys([paper.title, *typed, *paper.recipients]))
