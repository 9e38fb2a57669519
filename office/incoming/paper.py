"""An incoming paper's own page, and what its clerk and its assignee do there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from db.engine import write
from hub.auth import accounts
from hub.clock import localtime
from hub.errors import UserError
from office.documents.pipeline.traces import NO_NAME
from office.incoming import book, signatures
from office.incoming.assignment_views import has_open_work
from office.incoming.lists import STATE
from office.incoming.tables import READ, State, checks, incoming
from office.kit.acts import run_idempotent
from office.kit.confirm import confirm_action, read_remark
from office.kit.files.attachments import Attachments
from office.kit.hooks import Slot
from office.kit.lists import ListColumn
from office.kit.register.history import format_history
from office.kit.registry import erase_subjects, load_sections
from office.kit.rendering import render
from office.kit.rights.departures import has_left
from office.kit.tables.cells import format_value
from office.registers.books import IN, count_of
from office.registers.permissions import KEEP
from office.registers.secrecy import erase_entry

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

FILES = Attachments(incoming, IN, READ, KEEP, signatures.RECEIVE)
NAMES = ("sender", "notation", "dated", "arrived", "handler", "instruction", "due", "receipt")
TOLD = (
    STATE,
    ListColumn("title", "incoming.heading"),
    *(ListColumn(value, f"incoming.{value}") for value in (*NAMES, "outcome", "note")),
)


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        row = book.get_paper(connection, request)
        story = format_history(connection, request, incoming, row["id"], TOLD)
        in_tasks = count_of(connection, incoming, incoming.c.id == row["id"], has_open_work())
        left = has_left(incoming.c.assignee, incoming.c.passed_on, request.today)
        waits = incoming.c.id == row["id"], incoming.c.state == State.ASSIGNED
        handler_has_left = count_of(connection, incoming, *waits, left)
    files = FILES.panel(request, row)
    subject = f"document:{row['id']}"
    return render(
        request,
        "incoming/paper.html",
        paper=row,
        story=story,
        files=files,
        today=localtime(request.now).date(),
        checked=signatures.checked(request, files.files),
        refusal=refusal,
        mine=row["assignee"] == request.session.person,
        in_tasks=in_tasks,
        handler_has_left=handler_has_left,
        arrival=load_sections(request, Slot.INCOMING_ARRIVAL, subject),
        sections=load_sections(request, Slot.INCOMING, subject),
    )


def act(request: PageRequest) -> Response:
    """Sign for a paper, or say that it is dealt with."""

    def work(tx: Change) -> int:
        row = book.get_paper(tx.connection, request)
        if row["state"] not in (State.NEW, State.ASSIGNED):
            raise UserError("outgoing.moved_on")
        if request.form.get("act") == "receive":
            name = accounts.find(request.site.auth, request.session.person).name
            return book.amend(tx, row, receipt=f"{name}, {format_value(localtime(tx.now).date())}")
        return book.amend(tx, row, state=State.DONE, outcome=read_remark(request, "outcome"))

    try:
        run_idempotent(request, work)
    except UserError as error:
        return page(request, error)
    return request.redirect(request.user.path)


def check_again(request: PageRequest) -> Response:
    """A signer may have become known since, or their certificate revoked."""
    shown = FILES.panel(request, _get_paper(request))
    with write(request.site.office) as connection:
        for digest in {file.file for file in shown.files if file.type == "pdf"}:
            signatures.check_anew(connection, digest, request.session.person)
    return request.redirect(shown.page)


def give_back(request: PageRequest) -> Response:
    def do(tx: Change, why: str) -> None:
        book.amend(tx, book.get_paper(tx.connection, request), state=State.RETURNED, outcome=why)

    row = _get_paper(request)
    subjects = [f"document:{row['id']}"]
    return confirm_action(request, "incoming.give_back", row["title"], do, subjects=subjects)


def erase(request: PageRequest) -> Response:
    row = _get_paper(request)

    def do(tx: Change, _: str) -> None:
        blank = dict.fromkeys(("notation", "note", "instruction", "outcome", "identity"), "")
        digests = erase_entry(tx, incoming, row["id"], title=NO_NAME, **blank)
        erase_subjects(tx, [f"document:{row['id']}"])
        tx.connection.execute(checks.delete().where(checks.c.digest.in_(digests)))
        book.amend(tx, book.get_paper(tx.connection, request), state=State.RETURNED)

    return confirm_action(request, "registers.erase", row["title"], do, needs_reason=False)


def _get_paper(request: PageRequest) -> RowMapping:
    with request.site.office.connect() as connection:
        return book.get_paper(connection, request)
