"""The lead's side, signed in or on its link: it explains the delay and reads what it was sent."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.kit.changes import change
from office.kit.rendering import show
from office.tasks.doing.report import admitted
from office.tasks.escalation import explaining
from office.tasks.escalation.forms import ExplainForm
from office.tasks.escalation.papers import asked_step, send_paper
from office.tasks.escalation.steps import Ladder, as_lead_sees

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.tasks.doing.visiting import Doer


def _lead(ask: Ask, connection: Connection) -> tuple[Doer, Ladder]:
    who = admitted(ask, connection).who
    if not who.hold.leads or who.hold.lost:
        raise Refused("doors.no_page")
    return who, as_lead_sees(connection, who.hold.task, ask.today)


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        who, ladder = _lead(ask, connection)
    form, refusal = ExplainForm(ask.here.language, ask.form or None), None
    try:
        if ask.form and form.accepted():
            _give(ask, who, form.data["explanation"], form.data["notation"])
            return ask.go(f"{who.home}/explain")
    except Refused as refused:
        refusal = refused
    values = {"who": who, "ladder": ladder, "form": form, "refusal": refusal}
    layout = "answering/outside.html" if who.link else "office/base.html"
    status = 400 if refusal or form.errors else 200
    return show(ask, "escalation/explain.html", status, layout=layout, **values)


def _give(ask: Ask, who: Doer, text: str, notation: str) -> None:
    with change(ask.site.office, who.by, ask.now) as c:
        ladder = _lead(ask, c.connection)[1]
        if not (ladder.given and ladder.given.text == text):  # else the form came twice
            explaining.give(c, ladder, text, notation)


def paper(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        ladder = _lead(ask, connection)[1]
    return send_paper(ask, ladder, asked_step(ask, ladder), "pdf")
