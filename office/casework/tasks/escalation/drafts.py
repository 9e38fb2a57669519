"""Builds the draft of a step's paper for `office.papers.paperwork`."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.escalation import operations
from office.casework.tasks.escalation.lists import LIST
from office.casework.tasks.escalation.next_steps import arrangement_pages
from office.casework.tasks.escalation.rules import RUNGS, Rung
from office.casework.tasks.escalation.steps import Escalation, StepWithPaper, load_escalation
from office.casework.tasks.escalation.texts import (
    SERIES,
    WORDING,
    addressee_of,
    proposed_text,
    quoted_values,
    recipients_of,
    usual_signers,
)
from office.casework.tasks.permissions import GIVE, readable
from office.casework.tasks.store import find_task
from office.kit.rights import actor_of, may
from office.kit.subjects import PartKey
from office.kit.tabular.cells import format_value
from office.papers.outgoing.operations import STANDING, UNISSUED, State
from office.papers.paperwork.drafts import PaperDraft, own_issuer, own_leaders, say
from office.papers.paperwork.figures import require_filled


def load_draft(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the paper with the subject `escalation:<key>`, or None if there is none.

    Until the paper is issued, those who may not write it get None too.
    """
    subject, actor = f"escalation:{key}", actor_of(request)
    if (task := find_task(request.db, PartKey.parse(key).id, readable(actor))) is None:
        return None
    escalation = load_escalation(request.db, task, request.today)
    step = next((step for step in reversed(escalation.papers) if step.subject == subject), None)
    rungs = (rung for rung in RUNGS if escalation.next_subject(rung) == subject)
    rung = step.rung if step else next(rungs, None)
    may_edit = may(actor, GIVE, task)
    is_issued = step is not None and step.state == State.ISSUED
    if rung is None or not (may_edit or is_issued):
        return None
    words, council = WORDING.read(request.db), request.site.council()
    body = step.body if step else task.body
    to = addressee_of(words, rung, body, council)
    proposed = proposed_text(request.db, escalation.before(step), rung, to, council)
    quoted = quoted_values(request.db, escalation.before(step))
    standing = step if step and step.state in STANDING else None
    is_obsolete = step is not None and step.state in UNISSUED and escalation.is_outdated(step)
    signers, language = usual_signers(request, words), request.user.language
    return PaperDraft(
        type=SERIES[rung],
        title=say(f"escalation.title_{rung}", body=body),
        issuer=own_issuer(),
        text=proposed,
        quoted=quoted,
        recipients=recipients_of(words, to, body),
        signed_for=(own_leaders(),),
        heads=signers,
        parent=(f"{task.code} · {text(language, f'escalation.rung_{rung}')}", escalation.path),
        may_edit=may_edit,
        lacks=escalation.obstacle or ("" if body == task.body else "escalation.other_lead"),
        obsolete="escalation.outdated" if is_obsolete else "",
        notes=() if escalation.obstacle or standing else tuple(_notes(language, escalation, rung)),
        links=tuple(_links(request, escalation, rung, standing)),
        check=require_filled,
        on_submit=partial(operations.add_paper, escalation, rung),
    )


def _notes(language: str, escalation: Escalation, rung: Rung) -> Iterator[str]:
    """Yield warnings if the body still has time to answer, or the step is out of order."""
    if escalation.waits_until:
        yield text(language, "escalation.next_wait", day=format_value(escalation.waits_until))
    if escalation.rung and rung != escalation.rung:
        name = text(language, f"escalation.rung_{escalation.rung}")
        yield text(language, "escalation.out_of_turn", name=name)


def _links(
    request: PageRequest, escalation: Escalation, rung: Rung, standing: StepWithPaper | None
) -> Iterator[tuple[str, str]]:
    if standing is None:
        yield "escalation.form_enter", f"{escalation.path}/steps/{rung}/entered"
        yield "escalation.wording", f"{LIST}/wording"
    elif standing.state == State.NUMBERED and escalation.is_outdated(standing):
        yield "outgoing.annul", f"/office/outgoing/{standing.paper}/annul"
    elif way := arrangement_pages(request, escalation).get(rung):
        yield f"escalation.arrange_{rung}", way
