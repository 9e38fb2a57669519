"""The paper of each step: its template, what fills it, and whom it goes to."""

from collections.abc import Mapping

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.casework.tasks.escalation.rules import ANSWER_LIMIT, RUNGS, Rung
from office.casework.tasks.escalation.steps import Escalation
from office.casework.tasks.escalation.tables import wordings
from office.casework.tasks.rules import status_on
from office.council.deadlines.calculator import load_deadlines
from office.kit.council.workspace import for_delegation
from office.kit.forms import Form, LongTextField, TextField
from office.kit.tabular.cells import format_value
from office.papers.outgoing.letter_templates import TemplateField, Wording
from office.papers.outgoing.series import LETTER, NOTICE
from office.papers.paperwork.drafts import say
from office.papers.paperwork.leaders import preferred_signers
from office.text.official.document import Signer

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


def usual_signers(request: PageRequest, words: Mapping[str, str]) -> tuple[Signer, ...]:
    """Return the signers that the office has chosen for these papers in their templates."""
    is_usual = words["capacity"] == say("escalation.usual_capacity")
    return preferred_signers(request, words["signer"], "" if is_usual else words["capacity"])


def addressee_of(words: Mapping[str, str], rung: Rung, body: str, council: str) -> str:
    """Return whom a step's paper goes to: the body, its superior, or the council."""
    highest = say("delegation.reports_to") if for_delegation() else _council_name(council)
    return {Rung.SUPERIOR: words["above"], Rung.COUNCIL: highest}.get(rung) or body


def recipients_of(words: Mapping[str, str], to: str, body: str) -> tuple[str, ...]:
    """Return the paper's list of recipients, each once."""
    return tuple(filter(None, dict.fromkeys((to, body, *words["recipients"].splitlines()))))


def quoted_values(connection: Connection, escalation: Escalation) -> tuple[str, ...]:
    """Return the texts that the task and its steps put into a template, without empty ones."""
    return tuple(filter(None, _values(connection, escalation).values()))


def proposed_text(
    connection: Connection, escalation: Escalation, rung: Rung, to: str, council: str
) -> str:
    """Return the salutation and the filled template of a step."""
    values = _values(connection, escalation) | {"to": to, "council": _council_name(council)}
    filled = WORDING.filled(WORDING.read(connection)[rung], values)
    lines = (say("escalation.dear", body=to), *map(str.strip, filled.splitlines()))
    return "\n".join(filter(None, lines))


def _values(connection: Connection, escalation: Escalation) -> dict[str, str]:
    task = escalation.task
    rule = load_deadlines(connection).due(ANSWER_LIMIT, escalation.today).rule
    unit = say("deadlines.unit_working" if rule.working else "deadlines.unit_calendar")
    status = status_on(task, escalation.today)
    title = task.title.rstrip(".").replace("“", "\u2018").replace("”", "\u2019")
    return {
        "body": task.body,
        "source": task.source_title,
        "task": f"“{title}”",
        "due": _describe_deadline(escalation),
        "status": say(f"tasks.status_{status}").lower(),
        "limit": f"{rule.days} {unit}",
        "earlier": _cite_earlier_papers(escalation),
    }


def _council_name(council: str) -> str:
    return council or say("escalation.the_council")


def _describe_deadline(escalation: Escalation) -> str:
    """Return the task's deadline in words, with the original one if it was extended."""
    first, due = format_value(escalation.task.first_due), format_value(escalation.task.due)
    return due if first == due else say("escalation.paper_extended", first=first, day=due)


def _cite_earlier_papers(escalation: Escalation) -> str:
    """Return the sentence that cites the papers already issued to this body, or "" if none."""
    cited = (
        say("escalation.paper_cited", number=step.notation, day=format_value(step.day))
        for step in escalation.of_lead
        if step.day
    )
    joined = "; ".join(cited)
    return say("escalation.paper_earlier", papers=joined) if joined else ""
