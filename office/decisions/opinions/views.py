"""The office words a form, sends it, follows the answers and passes the result on."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from msgspec import to_builtins
from sqlalchemy import Connection
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.opinions import mail, queries
from office.decisions.opinions.decisions.rules import OFFICE_PATH
from office.decisions.opinions.forms import InquiryForm, as_typed
from office.decisions.opinions.paper import result_sheet
from office.decisions.opinions.rules import Inquiry, Stage, result_of
from office.decisions.opinions.tables import forms
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.sessions.members.mail import reminder_of
from office.sessions.members.rules import Delegate, roster_of
from office.sessions.session.access import require_unchanged
from office.sessions.session.membership.queries import council_on
from office.text.official.files import official_docx

PATH = "/office/opinions"


def new(request: PageRequest) -> Response:
    form = InquiryForm(request.user.language, request.form or None)
    if request.form and form.accepted():
        id = run_idempotent(request, lambda tx: tx.insert(forms, **form.row()))
        return request.redirect(f"{PATH}/{id}")
    return page(request, "form", form=form)


def edit(request: PageRequest) -> Response:
    inquiry = _get_inquiry(request.db, request)
    inquiry.require(Stage.DRAFT, request.now)
    return page(request, "form", form=InquiryForm(request.user.language, None, as_typed(inquiry)))


def save(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        inquiry = _get_inquiry(tx.connection, request)
        inquiry.require(Stage.DRAFT, request.now)
        form = InquiryForm(request.user.language, request.form, as_typed(inquiry))
        if form.accepted():
            tx.update(forms, inquiry.id, **form.row())
            return request.redirect(f"{PATH}/{inquiry.id}")
    return page(request, "form", form=form)


def detail(request: PageRequest, error: UserError | None = None) -> Response:
    settings = request.site.auth.settings
    inquiry = _get_inquiry(request.db, request)
    result = result_of(inquiry, queries.answers_to(request.db, inquiry))
    letters, today = mail.mailing(inquiry), localtime(request.now).date()
    roster = inquiry.roster or roster_of(council_on(request.db, request.site, request.today))
    values: dict[str, object] = {
        "delivery": letters.delivery(request.db, settings, mail.REQUEST, roster),
        "reminder": letters.delivery(request.db, settings, reminder_of(today), result.silent),
        "reminded": letters.reminders(request.db),
    }
    template = "preview" if inquiry.sent_at is None or "form" in request.query else "result"
    values |= {"inquiry": inquiry, "result": result, "roster": roster, "refusal": error}
    return page(request, template, passed=inquiry.deadline <= request.now, **values)


def act(request: PageRequest) -> Response:
    name = request.form.get("act", "")
    if name not in STEPS:
        raise NotFound
    stage, step = STEPS[name]
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            inquiry = _get_inquiry(tx.connection, request)
            inquiry.require(stage, request.now)
            step(tx, request, inquiry)
    except UserError as error:
        return detail(request, error)
    return request.redirect(OFFICE_PATH if name == "delete" else request.user.path)


def as_file(request: PageRequest) -> Response:
    inquiry = _get_inquiry(request.db, request)
    result = result_of(inquiry, queries.answers_to(request.db, inquiry))
    inquiry.require(Stage.LOCKED, request.now)
    sheet = result_sheet(
        inquiry, result, request.site.council_session(), request.user.language, request.now
    )
    return download(
        request, make_file(official_docx, sheet), f"ket-qua-xin-y-kien-{inquiry.id}.docx"
    )


def page(request: PageRequest, template: str, **values: Any) -> Response:
    format_deadline = partial(queries.format_deadline, request.user.language)
    return render(request, f"opinions/{template}.html", format_deadline=format_deadline, **values)


def _get_inquiry(connection: Connection, request: PageRequest) -> Inquiry:
    return queries.inquiry_of(connection, parse_id(request.path["form"]), request.today)


def _send(tx: Change, request: PageRequest, inquiry: Inquiry) -> None:
    """Send a draft to the delegates in office, who become its roster."""
    require_unchanged(request, inquiry)
    roster = roster_of(council_on(tx.connection, request.site, request.today))
    if not roster:
        raise UserError("opinions.nobody")
    if inquiry.deadline <= request.now:
        raise UserError("opinions.deadline_past")
    tx.update(forms, inquiry.id, sent_at=request.now, roster=to_builtins(roster))
    _send_mail(tx, request, inquiry, mail.REQUEST, roster)


def _submit(tx: Change, request: PageRequest, inquiry: Inquiry) -> None:
    tx.update(forms, inquiry.id, submitted_at=inquiry.submitted_at or request.now)
    leaders = [delegate for delegate in inquiry.roster if delegate.leads]
    _send_mail(tx, request, inquiry, mail.SUBMITTED, leaders)


def _share(tx: Change, request: PageRequest, inquiry: Inquiry) -> None:
    tx.update(forms, inquiry.id, shared_at=inquiry.shared_at or request.now)
    _send_mail(tx, request, inquiry, mail.SHARED, inquiry.roster)


def _withdraw(tx: Change, request: PageRequest, inquiry: Inquiry) -> None:
    tx.update(forms, inquiry.id, withdrawn_at=tx.now)
    _send_mail(tx, request, inquiry, mail.WITHDRAWN, inquiry.roster)


def _remind(tx: Change, request: PageRequest, inquiry: Inquiry) -> None:
    mail.remind(tx.connection, request.site.auth.settings, inquiry, request.now)


def _send_mail(
    tx: Change, request: PageRequest, inquiry: Inquiry, occasion: str, to: Sequence[Delegate]
) -> None:
    settings, today = request.site.auth.settings, localtime(request.now).date()
    mail.mailing(inquiry).send(tx.connection, settings, occasion, to, today)


STEPS: dict[str, tuple[Stage, Callable[[Change, PageRequest, Inquiry], None]]] = {
    "send": (Stage.DRAFT, _send),
    "delete": (Stage.DRAFT, lambda tx, _, inquiry: tx.delete(forms, inquiry.id)),
    "remind": (Stage.OPEN, _remind),
    "withdraw": (Stage.OPEN, _withdraw),
    "submit": (Stage.LOCKED, _submit),
    "share": (Stage.LOCKED, _share),
}
