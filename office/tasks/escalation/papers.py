"""The pages on which a step's paper is written and followed to its issue, and the templates."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import NotFound, UserError
from office.kit.acts import run_idempotent
from office.kit.changes import change
from office.kit.download import make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.outgoing.letters import sender_named, typeset, with_symbol
from office.outgoing.operations import STANDING, UNISSUED, State, give_back, next_signer
from office.outgoing.series import own_series
from office.signing.issuing import load_issuing
from office.tasks.escalation import operations
from office.tasks.escalation.forms import LetterForm
from office.tasks.escalation.lists import LIST
from office.tasks.escalation.next_steps import ways_on
from office.tasks.escalation.steps import ladder_of
from office.tasks.escalation.tables import steps
from office.tasks.escalation.texts import (
    SERIES,
    WORDING,
    WordingForm,
    initial_draft,
    official_of,
    say,
)
from office.tasks.escalation.views import get_ladder, get_rung
from office.tasks.permissions import GIVE, readable
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.official.document import Official
    from office.tasks.escalation.steps import Ladder


def compose(request: PageRequest) -> Response:
    """Show a step's paper as the template words it, or submit it as the clerk has worded it."""
    rung, error = get_rung(request), None
    with request.site.office.connect() as connection:
        ladder = get_ladder(connection, request)
        sender = sender_named(request, WORDING.read(connection)["signer"])
        begun = None if request.form else initial_draft(connection, ladder, rung, sender)
        form = LetterForm(request.user.language, request.form or None, begun)
        official = official_of(connection, ladder, rung, form.data, sender, request.now)
    if ladder.unissued and ladder.unissued.rung == rung:  # as when the form came twice
        return request.redirect(f"{ladder.path}/papers/{ladder.unissued.id}")
    try:
        operations.check_free(ladder)
        if request.form and "preview" not in request.form and form.accepted():
            return request.redirect(f"{ladder.path}/papers/{_submit(request, ladder, official)}")
    except UserError as refused:
        error = refused
    values = {"ladder": ladder, "rung": rung, "official": official, "sender": sender}
    values |= {"seen": _mark(ladder), "refusal": error}
    return render_form(request, form, "escalation/compose.html", **values)


def _mark(ladder: Ladder) -> str:
    """Of what the paper says about the task."""
    return fingerprint_of([str(ladder.task[name]) for name in ("body", "title", "due", "status")])


def _submit(request: PageRequest, ladder: Ladder, official: Official) -> int | None:
    if request.form.get("seen") != _mark(ladder):
        raise UserError("escalation.changed_meanwhile")
    official = with_symbol(request.site.office, official, own_series(SERIES[get_rung(request)]))
    files = typeset(request.site.office, request.site.auth.settings, official, make_file)
    return run_idempotent(
        request, lambda tx: operations.submit_paper(tx, ladder, get_rung(request), official, files)
    )


def get_step(request: PageRequest, ladder: Ladder) -> Row[Any]:
    for row in (*ladder.taken, *ladder.dropped):
        if row.paper and row.id == parse_id(request.path["step"]):
            return row
    raise NotFound


def paper(request: PageRequest, error: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        ladder = get_ladder(connection, request)
        step = get_step(request, ladder)
        signer = next_signer(connection, step.paper)
    unissued = step.state in UNISSUED
    values = {"ladder": ladder, "step": step, "signer": signer, "unissued": unissued}
    values |= {"outdated": unissued and ladder.is_outdated(step), "refusal": error}
    shown = step.state in STANDING and not values["outdated"]
    values["issuing"] = load_issuing(request, step.paper) if shown else None
    values |= {"way": ways_on(request, ladder).get(step.rung)}
    return render(request, "escalation/paper.html", **values)


def withdraw(request: PageRequest) -> Response:
    """Take back a paper that has no number; with one, it is annulled in the register."""

    def work(tx: Change) -> str:
        ladder = get_ladder(tx.connection, request)
        give_back(tx, get_step(request, ladder).paper, say("escalation.withdrawn_why"))
        return ladder.path

    try:
        return request.redirect(str(run_idempotent(request, work)))
    except UserError as error:
        return paper(request, error)


def file(request: PageRequest) -> Response:
    """Until it is issued, a paper is for those who may write one."""
    with request.site.office.connect() as connection:
        ladder = get_ladder(connection, request)
    step = get_step(request, ladder)
    if step.state != State.ISSUED and not may(actor_of(request), GIVE, ladder.task):
        raise NotFound
    return send_paper(request, ladder, step, request.path["format"])


def send_paper(request: PageRequest, ladder: Ladder, step: Row[Any], format: str) -> Response:
    if not (digest := {"pdf": step.pdf, "docx": step.docx}.get(format)):
        raise NotFound
    name = f"{say(f'escalation.rung_{step.rung}')} {ladder.task['code']}"
    return send_file(request, digest, f"{name}.{format}")


def wording(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        stored = WORDING.read(connection)
    form = WordingForm(request.user.language, request.form or None, stored)
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            WORDING.save(tx, form.data)
        return request.redirect(LIST)
    slots, sender = (
        WORDING.spelled(request.user.language).values(),
        sender_named(request, stored["signer"]),
    )
    values = {"form": form, "slots": slots, "sender": sender}
    return render(request, "escalation/wording.html", **values)


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    """The page of an outdated paper offers only to withdraw it."""
    if not paper.subject.startswith("escalation:"):
        return None
    own = select(tasks).where(tasks.c.id.in_(select(steps.c.task).filter_by(paper=paper.id)))
    with request.site.office.connect() as connection:
        task = connection.execute(own.where(readable(actor_of(request)))).mappings().first()
        if task is None:
            return None
        ladder = ladder_of(connection, task, request.today)
    step = next(step for step in (*ladder.taken, *ladder.dropped) if step.paper == paper.id)
    outdated = paper.state in UNISSUED and ladder.is_outdated(step)
    return None if outdated else f"{ladder.path}/papers/{step.id}"
