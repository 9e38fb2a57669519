"""A step's paper as one user gets it from `office.paperwork`."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from office.kit.formats import parse_id
from office.kit.rights import actor_of, may
from office.kit.tables.cells import format_value
from office.outgoing.operations import STANDING, UNISSUED, State
from office.paperwork.drafts import Draft, own_issuer, own_leaders, say
from office.paperwork.figures import require_filled
from office.tasks.escalation import operations
from office.tasks.escalation.lists import LIST
from office.tasks.escalation.next_steps import ways_on
from office.tasks.escalation.rules import RUNGS
from office.tasks.escalation.steps import ladder_of
from office.tasks.escalation.texts import (
    SERIES,
    WORDING,
    addressee_of,
    proposed_text,
    quoted_values,
    recipients_of,
    usual_signers,
)
from office.tasks.permissions import GIVE, readable
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.requests import PageRequest
    from office.tasks.escalation.rules import Rung
    from office.tasks.escalation.steps import Ladder, Step


def load_draft(request: PageRequest, key: str) -> Draft | None:
    """Return a step's paper. Until it is issued, it is for those who may write one."""
    subject, actor = f"escalation:{key}", actor_of(request)
    query = select(tasks).filter_by(id=parse_id(key.partition(":")[0])).where(readable(actor))
    with request.site.office.connect() as connection:
        if (task := connection.execute(query).mappings().first()) is None:
            return None
        ladder = ladder_of(connection, task, request.today)
        step = next((step for step in reversed(ladder.papers) if step.subject == subject), None)
        rungs = (rung for rung in RUNGS if ladder.next_subject(rung) == subject)
        rung, may_edit = step.rung if step else next(rungs, None), may(actor, GIVE, task)
        if rung is None or not (may_edit or (step and step.state == State.ISSUED)):
            return None
        words, council = WORDING.read(connection), request.site.council()
        body = step.body if step else task["body"]
        to = addressee_of(words, rung, body, council)
        proposed = proposed_text(connection, ladder.before(step), rung, to, council)
        quoted = quoted_values(connection, ladder.before(step))
    standing = step if step and step.state in STANDING else None
    is_obsolete = step is not None and step.state in UNISSUED and ladder.is_outdated(step)
    signers, language = usual_signers(request, words), request.user.language
    return Draft(
        type=SERIES[rung],
        title=say(f"escalation.title_{rung}", body=body),
        issuer=own_issuer(),
        text=proposed,
        quoted=quoted,
        recipients=recipients_of(words, to, body),
        signers=signers,
        signed_for=() if signers else (own_leaders(),),
        parent=(f"{task['code']} · {text(language, f'escalation.rung_{rung}')}", ladder.path),
        may_edit=may_edit,
        lacks=ladder.obstacle or ("" if body == task["body"] else "escalation.other_lead"),
        obsolete="escalation.outdated" if is_obsolete else "",
        notes=() if ladder.obstacle or standing else tuple(_notes(language, ladder, rung)),
        links=tuple(_links(request, ladder, rung, standing)),
        check=require_filled,
        on_submit=partial(operations.add_paper, ladder, rung),
    )


def _notes(language: str, ladder: Ladder, rung: Rung) -> Iterator[str]:
    if ladder.waits_until:
        yield text(language, "escalation.next_wait", day=format_value(ladder.waits_until))
    if ladder.rung and rung != ladder.rung:
        name = text(language, f"escalation.rung_{ladder.rung}")
        yield text(language, "escalation.out_of_turn", name=name)


def _links(
    request: PageRequest, ladder: Ladder, rung: Rung, standing: Step | None
) -> Iterator[tuple[str, str]]:
    if standing is None:
        yield "escalation.form_enter", f"{ladder.path}/steps/{rung}/entered"
        yield "escalation.wording", f"{LIST}/wording"
    elif standing.state == State.NUMBERED and ladder.is_outdated(standing):
        yield "outgoing.annul", f"/office/outgoing/{standing.paper}/annul"
    elif way := ways_on(request, ladder).get(rung):
        yield f"escalation.arrange_{rung}", way
