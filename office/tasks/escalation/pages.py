"""A task's ladder and explanations for those inside the council, and the forms that add to them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines, told
from office.kit.acts import act_key, act_once, done_by, undo_within
from office.kit.rendering import show
from office.kit.rights import actor_of, may, require
from office.kit.written import id_in
from office.registers.filling import saved, show_form
from office.tasks import records
from office.tasks.escalation import explaining, flow
from office.tasks.escalation.forms import AskForm, EnteredForm, PaperForm, PastForm, VerdictForm
from office.tasks.escalation.onwards import ways_on
from office.tasks.escalation.rules import EXPLAINING_LIMITS, RUNGS, Rung
from office.tasks.escalation.steps import Ladder, ladder_of, path_of
from office.tasks.escalation.tables import explanations, steps
from office.tasks.rights import DECIDE, GIVE, LEAD

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

    Save = Callable[[Change, Ladder, Mapping[str, Any]], int]


def asked_ladder(connection: Connection, ask: Ask) -> Ladder:
    task = records.read(connection, id_in(ask.path["id"]))
    return ladder_of(connection, task, ask.today)


def asked_rung(ask: Ask) -> Rung:
    if ask.path["rung"] not in RUNGS:
        raise Refused("doors.no_page")
    return Rung(ask.path["rung"])


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    actor, form = actor_of(ask), VerdictForm(ask.here.language, ask.form or None)
    with ask.site.office.connect() as connection:
        ladder = asked_ladder(connection, ask)
        done = done_by(connection, ask, steps), done_by(connection, ask, explanations)
    rights = {
        "may_give": may(actor, GIVE, ladder.task),
        "may_judge": may(actor, DECIDE, ladder.task),
    }
    values = {"ladder": ladder, "form": form, "done": done, "refusal": refusal}
    values |= {"ways": ways_on(ask, ladder)}
    return show(ask, "escalation/front.html", 400 if refusal else 200, **values, **rights)


def act(ask: Ask) -> Response:
    try:
        if "undo" in ask.form:
            undo_within(ask, steps, explanations)
        else:
            act_once(ask, lambda c: _act(c, ask, asked_ladder(c.connection, ask)))
    except Refused as refusal:
        return front(ask, refusal)
    return _back(ask)


def _act(c: Change, ask: Ask, ladder: Ladder) -> int:
    name, seen = ask.form.get("act"), id_in(ask.form.get("seen", ""))
    require(actor_of(ask), DECIDE if name in ("accept", "refuse") else GIVE, ladder.task)
    if name in ("accept", "refuse"):
        form = VerdictForm(ask.here.language, ask.form)
        if not form.accepted():
            raise Refused("escalation.verdict_too_long", most=form.verdict.longest)
        verdict = form.data["verdict"]
        return explaining.judge(c, ladder, seen, accepted=name == "accept", verdict=verdict)
    if name == "withdraw" and ladder.asked and ladder.asked.id == seen:
        return explaining.withdraw(c, ladder)
    if name == "remove" and any(one.id == seen and not one.paper for one in ladder.taken):
        c.delete(steps, seen)
        return seen
    raise Refused("tasks.moved_on")


def _back(ask: Ask) -> Response:
    return ask.go(f"{path_of(id_in(ask.path['id']))}?done={act_key(ask)}")


def enter_step(ask: Ask) -> Response:
    rung = asked_rung(ask)

    def save(c: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        return flow.enter(c, ladder, rung, typed["day"], typed["notation"])

    about = [text(ask.here.language, f"escalation.rung_{rung}")]
    return _fill(ask, EnteredForm, save, "enter", about)


def ask_why(ask: Ask) -> Response:
    language, today = ask.here.language, ask.today
    with ask.site.office.connect() as connection:
        deadlines = Deadlines(connection)
    about = [
        f"{text(language, f'escalation.limit_{code}')}: {told(language, due)} ({due.rule.basis})"
        for code in EXPLAINING_LIMITS
        for due in [deadlines.due(code, today)]
    ]

    def save(c: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        return explaining.ask(c, ladder, typed["question"], typed["limit"], typed["day"])

    return _fill(ask, AskForm, save, "ask", about)


def enter_explanation(ask: Ask) -> Response:
    def save(c: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        # As a paper, the lead's own people could accept what they have written.
        day = None if may(actor_of(ask), LEAD, ladder.task) else typed["day"]
        return explaining.give(c, ladder, typed["explanation"], typed["notation"], day)

    return _fill(ask, PaperForm, save, "copy", [])


def _fill(ask: Ask, kind: type[PastForm], save: Save, name: str, about: list[str]) -> Response:
    def read(connection: Connection) -> PastForm:
        ladder = asked_ladder(connection, ask)
        begun = {"day": ladder.today, "question": text("vi", "escalation.usual_question")}
        form = kind(ask.here.language, ask.form or None, None if ask.form else begun)
        owed = ladder.asked if kind is PaperForm else None
        form.first, form.last = owed.asked_on if owed else ladder.task["given_on"], ladder.today
        return form

    refusal = None
    try:
        if saved(ask, read, lambda c, form: save(c, asked_ladder(c.connection, ask), form.data)):
            return _back(ask)
    except Refused as refused:
        refusal = refused
    with ask.site.office.connect() as connection:
        form, ladder = read(connection), asked_ladder(connection, ask)
    values = {"ladder": ladder, "name": name, "about": about, "refusal": refusal}
    return show_form(ask, form, "escalation/form.html", **values)
