"""An incoming paper's own page, and what its clerk and its assignee do there."""

from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action, read_remark
from office.kit.files.attachments import Attachments
from office.kit.hooks import Slot
from office.kit.lists import ListColumn
from office.kit.register.history import format_history
from office.kit.registry import erase_subjects, load_sections
from office.kit.rendering import render
from office.kit.rights.departures import has_left
from office.kit.tabular.cells import format_value
from office.papers.incoming import book, signatures
from office.papers.incoming.lists import STATE
from office.papers.incoming.tables import READ, IncomingPaper, State, checks, incoming
from office.papers.incoming.today import has_open_work
from office.papers.registers.books import IN, count_of
from office.papers.registers.permissions import KEEP
from office.papers.registers.secrecy import erase_entry
from office.sessions.documents.pipeline.traces import NO_NAME

FILES = Attachments(incoming, IN, READ, KEEP, signatures.RECEIVE)
_DETAILS = ("sender", "notation", "dated", "arrived", "handler", "instruction", "due", "receipt")
HISTORY_COLUMNS = (
    STATE,
    ListColumn("title", "incoming.heading"),
    *(ListColumn(value, f"incoming.{value}") for value in (*_DETAILS, "outcome", "note")),
)


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    paper = book.get_paper(request.db, request)
    story = format_history(request, incoming, paper.id, HISTORY_COLUMNS)
    in_tasks = count_of(request.db, incoming, incoming.c.id == paper.id, has_open_work())
    left = has_left(incoming.c.assignee, incoming.c.passed_on, request.today)
    waits = incoming.c.id == paper.id, incoming.c.state == State.ASSIGNED
    handler_has_left = count_of(request.db, incoming, *waits, left)
    files = FILES.panel(request, paper)
    subject = f"document:{paper.id}"
    return render(
        request,
        "incoming/paper.html",
        paper=paper,
        is_erased=paper.title == NO_NAME,
        story=story,
        files=files,
        today=localtime(request.now).date(),
        checked=signatures.reports_on(request, files.files),
        refusal=refusal,
        mine=paper.assignee == request.session.person,
        in_tasks=in_tasks,
        handler_has_left=handler_has_left,
        arrival=load_sections(request, Slot.INCOMING_ARRIVAL, subject),
        sections=load_sections(request, Slot.INCOMING, subject),
    )


def act(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        paper = book.get_paper(tx.connection, request)
        if paper.state not in (State.NEW, State.ASSIGNED):
            raise UserError("outgoing.moved_on")
        if request.form.get("act") == "receive":
            name = accounts.find(request.site.auth, request.session.person).name
            return book.amend(
                tx, paper, receipt=f"{name}, {format_value(localtime(tx.now).date())}"
            )
        return book.amend(tx, paper, state=State.DONE, outcome=read_remark(request, "outcome"))

    try:
        run_idempotent(request, work)
    except UserError as error:
        return page(request, error)
    return request.redirect(request.user.path)


def check_again(request: PageRequest) -> Response:
    """Queue a new check of the signatures in a paper's PDFs.

    A signer may have become trusted since the last one, or their certificate revoked.
    """
    shown = FILES.panel(request, _get_paper(request))
    with write(request.site.office) as connection:
        for digest in {file.file for file in shown.files if file.type == "pdf"}:
            signatures.queue_check(connection, digest, request.session.person)
    return request.redirect(shown.page)


def give_back(request: PageRequest) -> Response:
    def mark_returned(tx: Change, reason: str) -> None:
        book.amend(tx, book.get_paper(tx.connection, request), state=State.RETURNED, outcome=reason)

    paper = _get_paper(request)
    subjects = [f"document:{paper.id}"]
    return confirm_action(
        request, "incoming.give_back", paper.title, mark_returned, subjects=subjects
    )


def erase(request: PageRequest) -> Response:
    paper = _get_paper(request)

    def erase_paper(tx: Change, _: str) -> None:
        erase_secret(tx, book.get_paper(tx.connection, request).id)

    return confirm_action(request, "registers.erase", paper.title, erase_paper, needs_reason=False)


def erase_secret(tx: Change, id: int) -> None:
    blank = dict.fromkeys(("notation", "note", "instruction", "outcome", "identity"), "")
    digests = erase_entry(tx, incoming, id, title=NO_NAME, **blank)
    erase_subjects(tx, [f"document:{id}"])
    tx.connection.execute(checks.delete().where(checks.c.digest.in_(digests)))
    book.amend(tx, book.read_paper(tx.connection, id), state=State.RETURNED)


def _get_paper(request: PageRequest) -> IncomingPaper:
    return book.get_paper(request.db, request)
