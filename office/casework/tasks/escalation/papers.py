"""Leads from a step to its paper, and edits the templates of the papers."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.escalation.lists import LIST
from office.casework.tasks.escalation.steps import Escalation, StepWithPaper
from office.casework.tasks.escalation.texts import WORDING, WordingForm, usual_signers
from office.casework.tasks.escalation.views import get_escalation, get_rung
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.papers.paperwork.drafts import paper_path


def _get_escalation(request: PageRequest) -> Escalation:
    return get_escalation(request.db, request)


def begin(request: PageRequest) -> Response:
    return request.redirect(paper_path(_get_escalation(request).next_subject(get_rung(request))))


def get_step(request: PageRequest, escalation: Escalation) -> StepWithPaper:
    id = parse_id(request.path["step"])
    return or_404(next((step for step in escalation.papers if step.id == id), None))


def paper(request: PageRequest) -> Response:
    return request.redirect(paper_path(get_step(request, _get_escalation(request)).subject))


def wording(request: PageRequest) -> Response:
    stored = WORDING.read(request.db)
    form = WordingForm(request.user.language, request.form or None, stored)
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            WORDING.save(tx, form.data)
        return request.redirect(LIST)
    values = {"wording": WORDING, "signers": usual_signers(request, stored), "parent": LIST}
    return render(request, "outgoing/wording.html", form=form, **values)
