"""The office words a form, sends it, follows the answers and passes the result on."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec import to_builtins
from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.rendering import show
from office.kit.written import id_in
from office.members.letters import reminder_of
from office.members.rules import roster_of
from office.opinions import records, sending
from office.opinions.form import InquiryForm, as_typed
from office.opinions.paper import result_sheet
from office.opinions.rules import Inquiry, Stage, result_of
from office.opinions.tables import answers, forms
from office.session.paper.files import sheet_docx
from office.session.visiting import refuse_changed

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.members.rules import Delegate

PATH = "/office/opinions"


def every(ask: Ask) -> Response:
    before = id_in(ask.query.get("before", ""))
    with ask.site.office.connect() as connection:
        found = records.inquiries(connection, *([forms.c.id < before] if before else []))
        counted = select(answers.c.form, func.count()).group_by(answers.c.form)
        counts = {form: count for form, count in connection.execute(counted)}  # noqa: C416
    more = len(found) == records.PAGE
    return page(ask, "list", inquiries=found, counts=counts, more=more)


def new(ask: Ask) -> Response:
    form = InquiryForm(ask.here.language, ask.form or None)
    if ask.form and form.accepted():
        return ask.go(f"{PATH}/{act_once(ask, lambda c: c.insert(forms, **form.row()))}")
    return page(ask, "form", 400 if form.errors else 200, form=form)


def edit(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        inquiry = _asked(connection, ask)
    inquiry.require(Stage.DRAFT, ask.now)
    return page(ask, "form", form=InquiryForm(ask.here.language, None, as_typed(inquiry)))


def save(ask: Ask) -> Response:
    with change(ask.site.office, ask.by, ask.now) as c:
        inquiry = _asked(c.connection, ask)
        inquiry.require(Stage.DRAFT, ask.now)
        form = InquiryForm(ask.here.language, ask.form, as_typed(inquiry))
        if form.accepted():
            c.update(forms, inquiry.id, **form.row())
            return ask.go(f"{PATH}/{inquiry.id}")
    return page(ask, "form", 400 if form.errors else 200, form=form)


def one(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show a draft as delegates will see it, and a form that went out with its answers."""
    status, settings = 400 if refusal else 200, ask.site.doors.settings
    with ask.site.office.connect() as connection:
        inquiry = _asked(connection, ask)
        result = result_of(inquiry, records.answers_to(connection, inquiry))
        letters, today = sending.mailing(inquiry), hall_time(ask.now).date()
        roster = inquiry.roster or roster_of(ask.site.at_hand())
        values: dict[str, object] = {
            "delivery": letters.delivery(connection, settings, sending.REQUEST, roster),
            "reminder": letters.delivery(connection, settings, reminder_of(today), result.silent),
            "reminded": letters.reminders(connection),
        }
    template = "preview" if inquiry.sent_at is None or "form" in ask.query else "result"
    values |= {"inquiry": inquiry, "result": result, "roster": roster, "refusal": refusal}
    return page(ask, template, status, passed=inquiry.deadline <= ask.now, **values)


def act(ask: Ask) -> Response:
    """Take the step that the pressed key names, if the form is at that point of its life."""
    name = ask.form.get("act", "")
    if name not in STEPS:
        raise Refused("doors.no_page")
    stage, step = STEPS[name]
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            inquiry = _asked(c.connection, ask)
            inquiry.require(stage, ask.now)
            step(c, ask, inquiry)
    except Refused as refusal:
        return one(ask, refusal)
    return ask.go(PATH if name == "delete" else ask.here.path)


def as_file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        inquiry = _asked(connection, ask)
        result = result_of(inquiry, records.answers_to(connection, inquiry))
    inquiry.require(Stage.LOCKED, ask.now)
    sheet = result_sheet(inquiry, result, ask.site.at_hand(), ask.here.language, ask.now)
    return download(ask, make_file(sheet_docx, sheet), f"ket-qua-xin-y-kien-{inquiry.id}.docx")


def page(ask: Ask, template: str, status: int = 200, **values: object) -> Response:
    told = partial(records.deadline_told, ask.here.language)
    return show(ask, f"opinions/{template}.html", status, told=told, **values)


def _asked(connection: Connection, ask: Ask) -> Inquiry:
    return records.inquiry_of(connection, id_in(ask.path["form"]))


def _send(c: Change, ask: Ask, inquiry: Inquiry) -> None:
    refuse_changed(ask, inquiry)
    roster = roster_of(ask.site.at_hand())
    if not roster:
        raise Refused("opinions.nobody")
    if inquiry.deadline <= ask.now:
        raise Refused("opinions.deadline_past")
    c.update(forms, inquiry.id, sent_at=ask.now, roster=to_builtins(roster))
    _write(c, ask, inquiry, sending.REQUEST, roster)


def _submit(c: Change, ask: Ask, inquiry: Inquiry) -> None:
    c.update(forms, inquiry.id, submitted_at=inquiry.submitted_at or ask.now)
    _write(c, ask, inquiry, sending.SUBMITTED, [one for one in inquiry.roster if one.leads])


def _share(c: Change, ask: Ask, inquiry: Inquiry) -> None:
    c.update(forms, inquiry.id, shared_at=inquiry.shared_at or ask.now)
    _write(c, ask, inquiry, sending.SHARED, inquiry.roster)


def _remind(c: Change, ask: Ask, inquiry: Inquiry) -> None:
    sending.remind(c.connection, ask.site.doors.settings, inquiry, ask.now)


def _write(c: Change, ask: Ask, inquiry: Inquiry, occasion: str, to: Sequence[Delegate]) -> None:
    settings, today = ask.site.doors.settings, hall_time(ask.now).date()
    sending.mailing(inquiry).send(c.connection, settings, occasion, to, today)


STEPS: dict[str, tuple[Stage, Callable[[Change, Ask, Inquiry], None]]] = {
    "send": (Stage.DRAFT, _send),
    "delete": (Stage.DRAFT, lambda c, _, it: c.delete(forms, it.id)),
    "remind": (Stage.OPEN, _remind),
    "withdraw": (Stage.OPEN, lambda c, _, it: c.update(forms, it.id, withdrawn_at=c.now)),
    "submit": (Stage.LOCKED, _submit),
    "share": (Stage.LOCKED, _share),
}
