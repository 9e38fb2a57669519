"""The clerk's actions on a paper in the register: number, issue, send, annul, withdraw, erase."""

from collections.abc import Callable, Collection
from datetime import date

from sqlalchemy import select
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action, read_remark
from office.kit.files.attachments import Attachments, read_ticks
from office.kit.formats import parse_id, to_iso_date
from office.kit.lists.page import parse_ids
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import format_value
from office.papers.outgoing import operations
from office.papers.outgoing.in_accounts import queue_delivery
from office.papers.outgoing.numbers import save_starts
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import (
    NOT_ABOUT_LETTER,
    at_same_step,
    get_paper,
    heading_of,
    hidden,
    is_entered,
)
from office.papers.outgoing.recall import recall
from office.papers.outgoing.recipients import (
    Delivery,
    add_recipients,
    addressees,
    note_delivery,
    recipients_of,
)
from office.papers.outgoing.scans import RECEIVE, issue_attached
from office.papers.outgoing.sending import send_as_ticked
from office.papers.outgoing.series import next_number
from office.papers.outgoing.store import find_paper, list_papers
from office.papers.outgoing.tables import OutgoingPaper, deliveries, outgoing
from office.papers.registers.books import OUT
from office.papers.registers.permissions import KEEP, OVERSEE
from office.papers.registers.secrecy import erase_entry
from office.sessions.documents.pipeline.traces import NO_NAME

FILES = Attachments(
    outgoing, OUT, OVERSEE, KEEP, RECEIVE, lambda request: ~hidden(request), NOT_ABOUT_LETTER
)


def run_step(request: PageRequest) -> None:
    """Run the step that the path names, for this paper and those in the form's `others`.

    If it is refused for one of them, none changes.
    """
    step = or_404(STEPS.get(request.path["step"]))
    paper = get_paper(request.db, request)
    waiting = {each.id: each for each in at_same_step(request, paper)}
    others = set(map(parse_id, request.form.get("others", "").split(","))) - {0}
    if step is _number:
        for paper_id in (paper.id, *others & waiting.keys()):
            operations.check_signing(request.site.office, request.site.auth.settings, paper_id)
    elif step is _issue_with_scan:
        chosen = list_papers(request.db, outgoing.c.id.in_(others & waiting.keys()))
        for each in (paper, *chosen):
            operations.check_issuing(request.site.office, request.site.auth.settings, each)

    def work(tx: Change) -> bool:
        if not others <= waiting.keys():
            raise UserError("outgoing.moved_on")
        chosen = list_papers(
            tx.connection, outgoing.c.id.in_([paper.id, *others]), ~hidden(request)
        )
        save_starts(tx, request, {each.series for each in chosen})
        for each in chosen:
            step(tx, request, each)
        return True

    run_idempotent(request, work)


def _number(tx: Change, request: PageRequest, paper: OutgoingPaper) -> None:
    """Give the paper whichever number is next by now. Nothing is written on it before this."""
    allotment = next_number(tx.connection, paper.series, localtime(tx.now).date(), paper.drafter)
    if paper.state == State.ENTERED:
        operations.issue(tx, paper.id, allotment, None)
    else:
        operations.number_on_paper(tx, paper.id, allotment)


def _issue_with_scan(tx: Change, request: PageRequest, paper: OutgoingPaper) -> None:
    """Issue the paper with its attached scan, and send it in the ways that were ticked."""
    issue_attached(tx, request.site.auth.settings, paper.id, paper.notation)
    send_as_ticked(tx, request.site.auth.settings, paper.id, read_ticks(request))


def _record_delivery(tx: Change, request: PageRequest, paper: OutgoingPaper) -> None:
    ticked, today = parse_ids(request.form_lists.get("row", ())), localtime(tx.now).date()
    copies = [
        recipient for recipient in recipients_of(tx.connection, paper.id) if recipient.id in ticked
    ]
    if paper.state != State.ISSUED or request.form.get("state") not in tuple(Delivery):
        raise UserError("outgoing.moved_on")
    if not copies:
        raise UserError("outgoing.tick_first")
    day = date.fromisoformat(to_iso_date(request.form.get("day", "")) or today.isoformat())
    assert paper.day, "an issued paper has its day"
    if not paper.day <= day <= today:
        raise UserError("outgoing.day_outside", first=format_value(paper.day))
    for copy in copies:
        note_delivery(
            tx, copy, Delivery(request.form["state"]), day, read_remark(request, "remark")
        )


def _add_recipients(tx: Change, request: PageRequest, paper: OutgoingPaper) -> None:
    if paper.state != State.ISSUED:
        raise UserError("outgoing.moved_on")
    add_recipients(tx, paper.id, addressees(read_remark(request, "name").split(";"))[0])
    queue_delivery(tx, paper)


STEPS: dict[str, Callable[[Change, PageRequest, OutgoingPaper], None]] = {
    "number": _number,
    "scan": _issue_with_scan,
    "deliver": _record_delivery,
    "address": _add_recipients,
}


def annul(request: PageRequest) -> Response:
    paper, about = _get_paper(request)
    return confirm_action(
        request,
        "outgoing.annul",
        about,
        lambda tx, reason: recall(tx, paper, reason),
        subjects=[paper.subject, f"paper:{paper.id}"],
    )


def withdraw(request: PageRequest) -> Response:
    paper, about = _get_paper(request, entered=True)
    return confirm_action(
        request,
        "outgoing.withdraw",
        about,
        lambda tx, reason: operations.give_back(tx, paper.id, reason),
        subjects=[f"paper:{paper.id}"],
    )


def erase(request: PageRequest) -> Response:
    paper, about = _get_paper(request, entered=True)

    def erase_paper(tx: Change, _: str) -> None:
        erase_secret(tx, paper.id)

    return confirm_action(request, "registers.erase", about, erase_paper, needs_reason=False)


def erase_secret(tx: Change, id: int) -> None:
    _erase(tx, id, title=NO_NAME)
    operations.amend(tx, or_404(find_paper(tx.connection, id)))


def erase_secret_items(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the scans and notes of resolutions whose items have become state secrets."""
    subjects = outgoing.c.subject.in_([f"resolution:{session}:{item}" for item in items])
    for paper in tx.connection.scalars(select(outgoing.c.id).where(subjects)).all():
        _erase(tx, paper)


def _erase(tx: Change, paper: int, **blank: object) -> None:
    """Erase a paper's attachments, notes and remarks, and overwrite the columns in `blank`."""
    erase_entry(tx, outgoing, paper, note="", reason="", **blank)
    erase_subjects(tx, [f"outgoing:{paper}"])
    redact_rows(tx, deliveries.c.outgoing, [paper], remark="")


def _get_paper(request: PageRequest, *, entered: bool = False) -> tuple[OutgoingPaper, str]:
    """Return the path's paper and its label. With `entered`, a submitted paper is not found."""
    paper = get_paper(request.db, request)
    if entered and not is_entered(paper):
        raise NotFound
    return paper, f"{paper.notation} {heading_of(paper.series, paper.title)}".strip()
