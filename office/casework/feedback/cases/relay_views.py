"""The centre reads what a reporter has added, and relays it to the lead or withholds it."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import additions, alarms, notifications, store
from office.casework.feedback.cases.forms import RelayForm
from office.casework.feedback.cues import is_emergency, warnings_in
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.rules import Step
from office.casework.feedback.screening.action_views import describe_done_action, last_step_id
from office.casework.feedback.screening.queries import ReporterTexts, get_permitted_case
from office.casework.feedback.tables import FeedbackCase
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rendering import render


def page(request: PageRequest) -> Response:
    case = get_permitted_case(request.db, request, SCREEN)
    source = additions.next_to_relay(request.db, case)
    reporter_texts = ReporterTexts(request.db, request, source.id)
    seen = last_step_id(request.db, source)
    done = describe_done_action(request)
    proposed = {"text": _proposal(request.db, source, reporter_texts)}
    form, error = RelayForm(request.user.language, request.form or proposed), None
    if request.form and ("withhold" in request.form or form.accepted()):
        try:
            run_idempotent(request, lambda tx: _decide(tx, request, form))
        except UserError as refused:
            error = refused
        else:
            return request.redirect(f"{store.PATH}/{case.id}")
    values = {"case": case, "source": source, "form": form, "voices": reporter_texts, "seen": seen}
    is_open = case.state in additions.WITH_LEAD
    return render(request, "cases/relay.html", refusal=error, is_open=is_open, done=done, **values)


def _decide(tx: Change, request: PageRequest, form: RelayForm) -> int:
    """Relay or withhold the reporter's new words.

    Refuse if the case has changed since the page was drawn, so that a newer remark does not count
    as read.
    """
    case = get_permitted_case(tx.connection, request, SCREEN)
    if case.state not in additions.WITH_LEAD:
        raise UserError("cases.no_longer_open")
    # The step goes to the case whose words they are, so that they leave or are erased with it.
    source = additions.next_to_relay(tx.connection, case)
    seen = last_step_id(tx.connection, source)
    if "seen" in request.form and parse_id(request.form["seen"]) != seen:
        raise UserError("screening.changed")
    if "withhold" in request.form:
        store.take_step(tx, source.id, Step.WITHHELD)
    else:
        store.take_step(tx, source.id, Step.RELAYED, form.text.data)
        notifications.notify_lead(tx, case, "cases.notice_relayed")
    return tx.id


def _proposal(connection: Connection, case: FeedbackCase, reporter_texts: ReporterTexts) -> str:
    """Return the reporter's new words, masked, or nothing if they may be a denunciation."""
    if not reporter_texts.reporters:
        return ""
    first, lines = reporter_texts.reporters[0], additions.list_unread_remarks(connection, case.id)
    if case.same_as:
        lines = [first.said, first.landmark, first.reply]
    elif not lines or case.last_step in (Step.RESUMED, Step.REOPENED):
        objects = case.reopened_on and case.last_step != Step.RESUMED
        lines.insert(0, first.objection if objects else first.reply)
    if alarms.is_alarmed(connection, case):
        lines += [
            joined.said for joined in reporter_texts.reporters[1:] if is_emergency(joined.said)
        ]
    words = "\n".join(filter(None, lines))
    return "" if "denunciation" in warnings_in(words) else reporter_texts.masked(words)
