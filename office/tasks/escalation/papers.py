"""The pages on which a step's paper is written and followed to its issue, and the templates."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.download import make_file
from office.kit.files.content import send_file
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in
from office.outgoing.flow import UNISSUED, State, give_back, next_signer
from office.outgoing.letters import sender_named, typeset
from office.registers.filling import show_form
from office.tasks.escalation import flow
from office.tasks.escalation.forms import LetterForm
from office.tasks.escalation.listing import LIST
from office.tasks.escalation.onwards import ways_on
from office.tasks.escalation.pages import asked_ladder, asked_rung
from office.tasks.escalation.wording import WORDING, WordingForm, drafted, official_of, say
from office.tasks.rights import GIVE

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.official.document import Official
    from office.tasks.escalation.steps import Ladder


def compose(ask: Ask) -> Response:
    """Show a step's paper as the template words it, or submit it as the clerk has worded it."""
    rung, refusal = asked_rung(ask), None
    with ask.site.office.connect() as connection:
        ladder = asked_ladder(connection, ask)
        sender = sender_named(ask, WORDING.read(connection)["signer"])
        begun = None if ask.form else drafted(connection, ladder, rung, sender)
        form = LetterForm(ask.here.language, ask.form or None, begun)
        official = official_of(connection, ladder, rung, form.data, sender, ask.now)
    if ladder.unissued and ladder.unissued.rung == rung:  # as when the form came twice
        return ask.go(f"{ladder.path}/papers/{ladder.unissued.id}")
    try:
        flow.check_free(ladder)
        if ask.form and "preview" not in ask.form and form.accepted():
            return ask.go(f"{ladder.path}/papers/{_submit(ask, ladder, official)}")
    except Refused as refused:
        refusal = refused
    values = {"ladder": ladder, "rung": rung, "official": official, "sender": sender}
    values |= {"seen": _mark(ladder), "refusal": refusal}
    return show_form(ask, form, "escalation/compose.html", **values)


def _mark(ladder: Ladder) -> str:
    """Of what the paper says about the task."""
    return mark_of([str(ladder.task[name]) for name in ("body", "title", "due", "status")])


def _submit(ask: Ask, ladder: Ladder, official: Official) -> int | None:
    if ask.form.get("seen") != _mark(ladder):
        raise Refused("escalation.changed_meanwhile")
    files = typeset(ask.site.office, ask.site.doors.settings, official, make_file)
    return act_once(ask, lambda c: flow.hand_in(c, ladder, asked_rung(ask), official, files))


def asked_step(ask: Ask, ladder: Ladder) -> Row[Any]:
    for one in (*ladder.taken, *ladder.dropped):
        if one.paper and one.id == id_in(ask.path["step"]):
            return one
    raise Refused("doors.no_page")


def paper(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        ladder = asked_ladder(connection, ask)
        step = asked_step(ask, ladder)
        signer = next_signer(connection, step.paper)
    unissued = step.state in UNISSUED
    values = {"ladder": ladder, "step": step, "signer": signer, "unissued": unissued}
    values |= {"outdated": unissued and ladder.is_outdated(step), "refusal": refusal}
    values |= {"way": ways_on(ask, ladder).get(step.rung)}
    return show(ask, "escalation/paper.html", 400 if refusal else 200, **values)


def withdraw(ask: Ask) -> Response:
    """Take back a paper that has no number; with one, it is annulled in the register."""

    def work(c: Change) -> str:
        ladder = asked_ladder(c.connection, ask)
        give_back(c, asked_step(ask, ladder).paper, say("escalation.withdrawn_why"))
        return ladder.path

    try:
        return ask.go(str(act_once(ask, work)))
    except Refused as refusal:
        return paper(ask, refusal)


def file(ask: Ask) -> Response:
    """Until it is issued, a paper is for those who may write one."""
    with ask.site.office.connect() as connection:
        ladder = asked_ladder(connection, ask)
    step = asked_step(ask, ladder)
    if step.state != State.ISSUED and not may(actor_of(ask), GIVE, ladder.task):
        raise Refused("doors.no_page")
    return send_paper(ask, ladder, step, ask.path["format"])


def send_paper(ask: Ask, ladder: Ladder, step: Row[Any], format: str) -> Response:
    if not (digest := {"pdf": step.pdf, "docx": step.docx}.get(format)):
        raise Refused("doors.no_page")
    name = f"{say(f'escalation.rung_{step.rung}')} {ladder.task['code']}"
    return send_file(ask, digest, f"{name}.{format}")


def wording(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        stored = WORDING.read(connection)
    form = WordingForm(ask.here.language, ask.form or None, stored)
    if ask.form and form.accepted():
        with change(ask.site.office, ask.by, ask.now) as c:
            WORDING.save(c, form.data)
        return ask.go(LIST)
    slots, sender = WORDING.spelled(ask.here.language).values(), sender_named(ask, stored["signer"])
    values = {"form": form, "slots": slots, "sender": sender}
    return show(ask, "escalation/wording.html", 400 if form.errors else 200, **values)
