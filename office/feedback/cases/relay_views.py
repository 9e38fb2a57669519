"""The centre reads what a reporter has added, and relays it to the lead or withholds it.

The centre is the staff who screen reports and check the answers. The lead is the body (agency) that
must answer. It never sees the reporter's own words.
"""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.feedback import additions, notifications, store
from office.feedback.cases.forms import RelayForm
from office.feedback.cues import warnings_in
from office.feedback.permissions import SCREEN
from office.feedback.rules import Step
from office.feedback.screening.action_views import last_step_id
from office.feedback.screening.queries import ReporterTexts, get_permitted_case
from office.feedback.tables import FeedbackCase
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rendering import render


def page(request: PageRequest) -> Response:
    """Show the reporter's new words with a proposed text for the lead, or save the decision."""
    with request.site.office.connect() as connection:
        case = get_permitted_case(connection, request, SCREEN)
        reporter_texts, seen = (
            ReporterTexts(connection, request, case.id),
            last_step_id(connection, case),
        )
        proposed = {"text": _proposal(connection, case, reporter_texts)}
    form, error = RelayForm(request.user.language, request.form or proposed), None
    if request.form and ("withhold" in request.form or form.accepted()):
        try:
            run_idempotent(request, lambda tx: _decide(tx, request, form))
        except UserError as refused:
            error = refused
        else:
            return request.redirect(f"{store.PATH}/{case.id}")
    values = {"case": case, "form": form, "voices": reporter_texts, "seen": seen}
    is_open = case.state in additions.WITH_LEAD
    return render(request, "cases/relay.html", refusal=error, is_open=is_open, **values)


def _decide(tx: Change, request: PageRequest, form: RelayForm) -> int:
    """Relay or withhold the reporter's new words.

    Refuse if the case has changed since the page was drawn, so that a newer remark does not count
    as read.
    """
    case = get_permitted_case(tx.connection, request, SCREEN)
    if case.state not in additions.WITH_LEAD:
        raise UserError("cases.no_longer_open")
    if "seen" in request.form and parse_id(request.form["seen"]) != last_step_id(
        tx.connection, case
    ):
        raise UserError("screening.changed")
    if "withhold" in request.form:
        store.take_step(tx, case.id, Step.WITHHELD)
    else:
        row = store.take_step(tx, case.id, Step.RELAYED, form.text.data)
        notifications.notify_lead(tx, row, "cases.notice_relayed")
    return tx.id


def _proposal(connection: Connection, case: FeedbackCase, reporter_texts: ReporterTexts) -> str:
    """Return the reporter's new words, masked, or nothing if they may be a denunciation."""
    if not reporter_texts.reporters:
        return ""
    first, lines = reporter_texts.reporters[0], additions.list_unread_remarks(connection, case.id)
    if not lines or case.last_step in (Step.RESUMED, Step.REOPENED):
        objects = case.reopened_on and case.last_step != Step.RESUMED
        lines.insert(0, first.objection if objects else first.reply)
    words = "\n".join(filter(None, lines))
    return "" if "denunciation" in warnings_in(words) else reporter_texts.masked(words)
