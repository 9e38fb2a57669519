"""The pages on which a late task's lead explains the delay and reads the letters sent to it."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks.doing.access import TaskVisitor
from office.casework.tasks.doing.drafts import get_reports
from office.casework.tasks.escalation import explanations
from office.casework.tasks.escalation.forms import ExplainForm
from office.casework.tasks.escalation.papers import get_step
from office.casework.tasks.escalation.steps import Escalation, load_for_lead
from office.kit.changes import change
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.papers.paperwork.drafts import say
from office.papers.paperwork.store import get_edition
from office.sessions.documents.redaction.outbound import send_outbound


def _get_lead(request: PageRequest, connection: Connection) -> tuple[TaskVisitor, Escalation]:
    """Return the visitor and what they may see. Anybody but the present lead gets NotFound."""
    who = get_reports(request, connection).who
    if not who.role.leads or who.role.lost:
        raise NotFound
    return who, load_for_lead(connection, who.role.task, request.today)


def page(request: PageRequest) -> Response:
    who, escalation = _get_lead(request, request.db)
    form, error = ExplainForm(request.user.language, request.form or None), None
    try:
        if request.form and form.accepted():
            _give(request, who, form.data["explanation"], form.data["notation"])
            return request.redirect(f"{who.home}/explain")
    except UserError as refused:
        error = refused
    values = {"who": who, "escalation": escalation, "form": form, "refusal": error}
    return render(request, "escalation/explain.html", layout=who.layout, **values)


def _give(request: PageRequest, who: TaskVisitor, text: str, notation: str) -> None:
    """Store the lead's explanation, unless the same text already awaits its verdict."""
    with change(request.site.office, who.by, request.now) as tx:
        escalation = _get_lead(request, tx.connection)[1]
        if not (escalation.given and escalation.given.text == text):  # else the form came twice
            explanations.give(tx, escalation, text, notation)


def paper(request: PageRequest) -> Response:
    escalation = _get_lead(request, request.db)[1]
    step = get_step(request, escalation)
    edition = or_404(get_edition(request.db, step.paper or 0)).current
    name = f"{say(f'escalation.rung_{step.rung}')} {escalation.task.code}.pdf"
    return send_outbound(request, or_404(edition.pdf), name)
