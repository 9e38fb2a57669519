"""Leads from a step to its paper, and edits the templates of the papers.

A step is one measure against a late task, such as a letter that urges it; its rung is which of the
seven kinds it is. Papers are written on the office's common pages, where a subject (a key such as
`escalation:7:urge:1`) identifies each. `moved(action, subject)` returns the handler of such a page.
"""

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.paperwork.drafts import paper_path, say
from office.paperwork.moved import moved
from office.paperwork.paper import load_paper
from office.paperwork.signers import signers_of
from office.paperwork.store import store_text
from office.tasks.escalation.forms import LetterForm
from office.tasks.escalation.lists import LIST
from office.tasks.escalation.steps import Escalation, StepWithPaper
from office.tasks.escalation.texts import WORDING, WordingForm, recipients_of, usual_signers
from office.tasks.escalation.views import get_escalation, get_rung


def _get_escalation(request: PageRequest) -> Escalation:
    with request.site.office.connect() as connection:
        return get_escalation(connection, request)


def begin(request: PageRequest) -> Response:
    """Redirect to the paper that is being written or signed for a step."""
    return request.redirect(paper_path(_get_escalation(request).next_subject(get_rung(request))))


def compose(request: PageRequest) -> Response:
    """Save a text from an earlier release's form, and submit it unless the task has changed."""
    escalation, form = _get_escalation(request), LetterForm(request.user.language, request.form)
    paper = or_404(load_paper(request, escalation.next_subject(get_rung(request))))
    if paper.locked or not (paper.draft.may_edit and form.accepted()):
        return request.redirect(paper.path)
    with change(request.site.office, request.acting_user, request.now) as tx:
        names = recipients_of(WORDING.read(tx.connection), form.data["to"], escalation.task.body)
        words = f"{say('escalation.dear', body=form.data['to'])}\n{form.data['text']}"
        store_text(tx.connection, paper.subject, text=words, recipients="\n".join(names), upload="")
    seen = fingerprint_of(
        [str(getattr(escalation.task, name)) for name in ("body", "title", "due", "status")]
    )
    if "preview" in request.form or request.form.get("seen") != seen:
        return request.redirect(paper.path)
    signer = next(iter(signers_of(request, paper.draft)), "")
    submit = moved("submit", paper.subject, needs_seen=False)
    return submit(replace(request, form={"signer": signer}))


def get_step(request: PageRequest, escalation: Escalation) -> StepWithPaper:
    """Return the step with a paper that the address names, or raise NotFound."""
    id = parse_id(request.path["step"])
    return or_404(next((step for step in escalation.papers if step.id == id), None))


def paper(request: PageRequest) -> Response:
    """Redirect to a step's paper."""
    return request.redirect(paper_path(get_step(request, _get_escalation(request)).subject))


def withdraw(request: PageRequest) -> Response:
    """Take a step's submitted paper back."""
    step = get_step(request, _get_escalation(request))
    return moved("take-back", step.subject)(replace(request, form={"seen": str(step.paper)}))


def file(request: PageRequest) -> Response:
    """Send a step's paper as PDF or DOCX."""
    if request.path["format"] not in ("pdf", "docx"):
        raise NotFound
    step = get_step(request, _get_escalation(request))
    return moved("file", step.subject)(replace(request, query={"as": request.path["format"]}))


def wording(request: PageRequest) -> Response:
    """Show or save the templates of the steps' papers."""
    with request.site.office.connect() as connection:
        stored = WORDING.read(connection)
    form = WordingForm(request.user.language, request.form or None, stored)
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            WORDING.save(tx, form.data)
        return request.redirect(LIST)
    values = {"wording": WORDING, "signers": usual_signers(request, stored), "parent": LIST}
    return render(request, "outgoing/wording.html", form=form, **values)
