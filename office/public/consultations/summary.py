"""Writes the official summary of comments and answers, and files it beside the draft."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.tabular.cells import format_value
from office.papers.paperwork.drafts import say
from office.public.consultations import queries
from office.public.consultations.queries import CommentWithAnswer, Consultation
from office.public.consultations.rules import State, Verdict
from office.public.consultations.senders import Senders
from office.public.consultations.tables import comments, consultations, texts
from office.sessions.documents import operations as documents
from office.sessions.documents.filing import file_version, issue_when_ready
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import versions
from office.text.official.document import Block, Paragraph, Printout, Table
from office.text.official.texts import dated, place_of

FILE_NAME = "ban-tong-hop-y-kien"


class IssueArgs(Struct, frozen=True):
    consultation: int


class Summary(Struct, frozen=True):
    """The summary as it would read now, and how many comments it still waits for."""

    consultation: Consultation
    blocks: tuple[Block, ...]
    waiting: int
    unanswered: int

    @property
    def fingerprint(self) -> str:
        return fingerprint_of((self.consultation.title, self.blocks))

    def obstacle(self, today: date) -> UserError | None:
        """Return why the summary cannot be published yet, or None if it can."""
        stage = self.consultation.stage(today)
        if stage != "closed":
            return UserError(f"consultations.summary_{'early' if stage == 'open' else 'unshown'}")
        if self.waiting:
            return UserError("consultations.todo_moderate", count=self.waiting)
        if self.unanswered:
            return UserError("consultations.todo_answer", count=self.unanswered)
        return None

    def paper(self, council: str, mark: str, now: int) -> Printout:
        """Return the summary as a paper, marked unfinished while it cannot be published."""
        today, title = localtime(now).date(), self.consultation.title
        place = place_of(council)
        return Printout(
            key=FILE_NAME,
            kind=say("consultations.summary_title"),
            title=say("consultations.paper_about", title=title[:1].lower() + title[1:]),
            council=self.consultation.drafter,
            dateline=f"{place}, {dated(today)}" if place else dated(today),
            blocks=self.blocks,
            mark=say("consultations.paper_unfinished") if self.obstacle(today) else mark,
            made_at=now,
        )


def summarise(connection: Connection, settings: Settings, consultation: Consultation) -> Summary:
    id = consultation.id
    approved = queries.comments_on(connection, id, comments.c.state == State.APPROVED)
    parts = queries.by_key(queries.parts_of(connection, id))
    names = {key: queries.name_of("vi", part) for key, part in parts.items()}
    rejected = queries.count_comments(connection, id, comments.c.state == State.REJECTED)
    heads = tuple(say(f"consultations.head_{name}") for name in ("part", "who", "text", "answer"))
    senders = Senders(connection, settings, approved)
    table = Table(heads, tuple(_table_rows(names, approved, senders)), (25, 28, 56, 56))
    results = (Paragraph(say("consultations.paper_results")), table) if approved else ()
    return Summary(
        consultation,
        (*map(Paragraph, _introduction(consultation, approved, rejected)), *results),
        waiting=queries.count_comments(connection, id, comments.c.state == State.WAITING),
        unanswered=sum(comment.answer is None for comment in approved),
    )


def _introduction(
    consultation: Consultation, approved: Sequence[CommentWithAnswer], rejected: int
) -> Iterator[str]:
    period = {"first": format_value(consultation.opens), "last": format_value(consultation.closes)}
    yield say(
        "consultations.paper_period",
        drafter=consultation.drafter,
        title=consultation.title,
        **period,
    )
    on_paper = sum(comment.submission is None for comment in approved)
    online = len(approved) - on_paper
    yield say("consultations.paper_total", count=len(approved), online=online, paper=on_paper)
    verdicts = Counter(comment.verdict for comment in approved)
    for verdict in Verdict if approved else ():
        name = say(f"consultations.verdict_{verdict}")
        yield say("consultations.paper_count", name=name, count=verdicts[verdict])
    if rejected:
        yield say("consultations.paper_rejected", count=rejected)


def _table_rows(
    names: dict[str, str], approved: Sequence[CommentWithAnswer], senders: Senders
) -> Iterator[tuple[str, ...]]:
    """Yield the table's rows: part, sender, comment and answer.

    The paper is kept for good, so it names no citizen. A shared answer is printed once.
    """
    order = {key: at for at, key in enumerate(names)}
    first_with: dict[int, int] = {}
    ordered = sorted(
        approved, key=lambda comment: (order[comment.part], comment.answer or 0, comment.id)
    )
    for number, comment in enumerate(ordered, 1):
        if comment.answer is None:
            answer = say("consultations.view_unanswered")
        elif (first := first_with.setdefault(comment.answer, number)) < number:
            answer = say("consultations.paper_as_above", number=first)
        else:
            answer = (
                f"{say(f'consultations.verdict_{comment.verdict}')}: {senders.mask_answer(comment)}"
            )
        who = say("consultations.citizen") if comment.submission else comment.author
        yield names[comment.part], who, f"({number}) {senders.mask_comment(comment)}", answer


def is_published(connection: Connection, summary: Summary) -> bool:
    """Say whether the portal has the summary as it would read now."""
    mark = connection.scalar(select(texts.c.summary_mark).filter_by(id=summary.consultation.id))
    shown = queries.summary_of(connection, summary.consultation)
    return shown is not None and mark == summary.fingerprint


def publish(tx: Change, summary: Summary, pdf: str, docx: str) -> None:
    """Show the files on the portal, and queue the PDF for the tablets."""
    consultation, today = summary.consultation, localtime(tx.now).date()
    if obstacle := summary.obstacle(today):
        raise obstacle
    rendition = start_rendition(tx.connection, pdf, f"{FILE_NAME}.pdf", None)
    document = tx.connection.scalar(select(versions.c.document).filter_by(id=consultation.summary))
    facts = documents.Facts(
        session=consultation.session,
        item=consultation.item,
        kind=Kind.RESPONSE,
        title=say("consultations.summary_title"),
        day=today,
        body=consultation.drafter,
    )
    _, version = file_version(tx, facts, rendition, document, say("consultations.updated"))
    tx.update(consultations, consultation.id, summary=version, summary_at=tx.now)
    update_text = texts.update().filter_by(id=consultation.id)
    tx.connection.execute(update_text.values(summary_docx=docx, summary_mark=summary.fingerprint))
    enqueue(tx.connection, ISSUE, IssueArgs(consultation.id), at=queue_time(tx.connection))


def _issue(job: Job[IssueArgs]) -> None:
    """Release the summary to the readers of the session's documents, once its pages are
    rendered.
    """
    with change(job.office, HUB, job.now) as tx:
        connection = tx.connection
        job.require_lease(connection)
        consultation = queries.get(connection, job.args.consultation, queries.SHOWN)
        version = queries.summary_of(connection, consultation) if consultation else None
        issue_when_ready(tx, version, ISSUE, job.args)


ISSUE = JobKind("consultations.issuing", _issue, args=IssueArgs, quiet=True)
