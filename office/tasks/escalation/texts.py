"""The paper of each step: its template, what fills it, and whom it goes to."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.catalogue import LANGUAGES, text
from office.deadlines.calculator import Deadlines
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.forms import Form, LongTextField, TextField
from office.kit.tables.cells import format_value
from office.official.document import Official, Paragraph, Signer, Style
from office.official.files import place_of
from office.outgoing.letter_templates import TemplateField, Wording
from office.outgoing.series import LETTER, NOTICE
from office.tasks.escalation.rules import ANSWER_LIMIT, RUNGS, Rung
from office.tasks.escalation.tables import wordings
from office.tasks.rules import status_on

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    from office.outgoing.letters import Sender
    from office.tasks.escalation.steps import Ladder

say = partial(text, LANGUAGES[0])  # it is sent in Vietnamese, whoever makes it
SLOTS = ("body", "to", "council", "task", "source", "due", "status", "earlier", "limit")
WORDING = Wording("escalation", wordings, SLOTS, (*RUNGS, "above", "capacity", "recipients"))
SERIES = dict.fromkeys(RUNGS, LETTER) | {
    Rung.HEARING: "invitation",
    Rung.QUESTIONING: NOTICE,
    Rung.SUPERVISION: NOTICE,
    Rung.COUNCIL: "report",
}


class WordingForm(Form):
    signer = TextField("escalation.field_signer")
    above = TextField("escalation.field_above")
    urge = TemplateField("escalation.rung_urge", WORDING)
    urge_again = TemplateField("escalation.rung_urge_again", WORDING)
    superior = TemplateField("escalation.rung_superior", WORDING)
    hearing = TemplateField("escalation.rung_hearing", WORDING)
    questioning = TemplateField("escalation.rung_questioning", WORDING)
    supervision = TemplateField("escalation.rung_supervision", WORDING)
    council = TemplateField("escalation.rung_council", WORDING)
    capacity = LongTextField("escalation.field_capacity", width=3, longest=200)
    recipients = LongTextField("escalation.field_recipients", width=3, longest=1000)


def initial_draft(
    connection: Connection, ladder: Ladder, rung: Rung, sender: Sender
) -> dict[str, str]:
    """Return the addressee and the text that the clerk begins with."""
    task, words = ladder.task, WORDING.read(connection)
    council = sender.council or say("escalation.the_council")
    highest = say("delegation.reports_to") if for_delegation() else council
    to = {Rung.SUPERIOR: words["above"], Rung.COUNCIL: highest}.get(rung) or str(task["body"])
    rule = Deadlines(connection).due(ANSWER_LIMIT, ladder.today).rule
    unit = say("deadlines.unit_working" if rule.working else "deadlines.unit_calendar")
    status = status_on(task["status"], task["due"], ladder.today)
    values = {"body": task["body"], "to": to, "council": council, "source": task["source_title"]}
    title = task["title"].rstrip(".").replace("“", "\u2018").replace("”", "\u2019")
    values |= {"task": f"“{title}”", "due": _due(ladder)}
    values |= {"status": say(f"tasks.status_{status}").lower(), "limit": f"{rule.days} {unit}"}
    return {"to": to, "text": WORDING.filled(words[rung], values | {"earlier": _earlier(ladder)})}


def _due(ladder: Ladder) -> str:
    first, due = format_value(ladder.task["first_due"]), format_value(ladder.task["due"])
    return due if first == due else say("escalation.paper_extended", first=first, day=due)


def _earlier(ladder: Ladder) -> str:
    cited = (
        say("escalation.paper_cited", number=row.notation, day=format_value(row.day))
        for row in ladder.of_lead
        if row.day
    )
    joined = "; ".join(cited)
    return say("escalation.paper_earlier", papers=joined) if joined else ""


def official_of(
    connection: Connection,
    ladder: Ladder,
    rung: Rung,
    typed: Mapping[str, str],
    sender: Sender,
    now: int,
) -> Official:
    words, body = WORDING.read(connection), ladder.task["body"]
    greeting = Paragraph(say("escalation.dear", body=typed["to"]), Style.CENTRED)
    lines = filter(None, map(str.strip, typed["text"].splitlines()))
    copies = dict.fromkeys((typed["to"], body, *words["recipients"].splitlines()))
    return Official(
        kind="" if SERIES[rung] == LETTER else say(f"outgoing.type_{SERIES[rung]}").upper(),
        title=say(f"escalation.title_{rung}", body=body),
        council=sender.council,
        place=place_of(sender.council),
        blocks=(greeting, *map(Paragraph, lines)),
        signers=(Signer("chair", words["capacity"], sender.name, sender.person),),
        recipients=tuple(filter(None, copies)),
        mark=sender.mark,
        made_at=now,
    )
