"""Changes a supervision's bodies and days, also when a paper that asks for it is issued.

The plan and the notice print the bodies and days, so a draft of either may carry requests to change
these fields; they take effect at its issue.
"""

from collections.abc import Mapping
from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.errors import UserError
from office.casework.petitions.directory import Directory
from office.casework.tasks.requests import move_deadlines
from office.kit.changes import Change
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.oversight.supervision import hooks, store
from office.oversight.supervision.dossier import WITH_FACTS, Dossier
from office.oversight.supervision.forms import LONGEST_NAME, MOST_BODIES, names_in
from office.oversight.supervision.rules import Kind, outline_subject
from office.oversight.supervision.tables import bodies, supervisions
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.answers import take_requests
from office.papers.paperwork.corrections import first_subject
from office.papers.paperwork.drafts import RecordField, say

PRINTED_DAYS = ("first_day", "last_day", "answers_due")


def fields_of(dossier: Dossier, kind: Kind) -> tuple[RecordField, ...]:
    """Return the supervision's fields that a correction of its plan or notice may change.

    While a notice is locked, they can be changed only through that notice.
    """
    if kind not in WITH_FACTS:
        return ()
    is_free = kind is Kind.NOTICE or not dossier.is_locked(Kind.NOTICE)
    names = dossier.bodies
    fields = [
        RecordField(
            "bodies",
            "supervision.bodies",
            "lines",
            "\n".join(names),
            "; ".join(names),
            allowed=is_free,
        )
    ]
    for name in PRINTED_DAYS:
        if day := getattr(dossier.supervision, name):
            label, words = f"supervision.{name}", format_value(day)
            fields.append(RecordField(name, label, "date", day.isoformat(), words, allowed=is_free))
    return tuple(fields)


def amended(connection: Connection, dossier: Dossier, values: Mapping[str, str]) -> Dossier:
    """Return a dossier with other values of its fields, or refuse them as its form would."""
    supervision = replace(dossier.supervision, **_days_in(values))
    if supervision.last_day < supervision.first_day:
        raise UserError("supervision.before_first")
    if any(
        due and due > supervision.last_day
        for due in (supervision.answers_due, supervision.report_due)
    ):
        raise UserError("supervision.after_last")
    names = names_in(values["bodies"]) if "bodies" in values else dossier.bodies
    if len(names) > MOST_BODIES or any(len(name) > LONGEST_NAME for name in names):
        raise UserError("supervision.too_many_lines", most=MOST_BODIES)
    directory = Directory(connection)
    wanted = dict.fromkeys(str(directory.body(name)["body"]) for name in names)
    # As the record will list them: those that stay come first.
    staying = [name for name in dossier.bodies if name in wanted]
    return replace(
        dossier, supervision=supervision, bodies=list(dict.fromkeys((*staying, *wanted)))
    )


def _days_in(values: Mapping[str, str]) -> dict[str, date]:
    return {name: date.fromisoformat(values[name]) for name in PRINTED_DAYS if name in values}


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Make the changes that an issued paper asks for, and then what follows from the paper."""
    subject = Subject.parse(first_subject(tx.connection, paper.subject))
    if subject.kind == "supervision" and (requests := take_requests(tx.connection, paper.subject)):
        id = subject.part_key.id
        supervision = store.load_supervision(tx.connection, id)
        store.check_open(supervision)
        names = "\n".join(body.body for body in store.bodies_of(tx.connection, id))
        for name, request in requests.items():
            request.require_unchanged(
                names if name == "bodies" else str(getattr(supervision, name) or "")
            )
        days = _days_in({name: request.value for name, request in requests.items()})
        if days:
            tx.update(supervisions, id, **days)
        if "bodies" in requests:
            set_bodies(tx, id, names_in(requests["bodies"].value))
        if "answers_due" in days:
            basis = say("supervision.of_notice", number=paper.notation)
            move_deadlines(tx, outline_subject(id), days["answers_due"], basis)
    hooks.issued(tx, paper)


def set_bodies(tx: Change, id: int, names: list[str]) -> bool:
    """Set the supervised bodies, and return whether any was notified of it.

    That happens once the notice is issued: new bodies are asked for their report, and the reports
    of removed ones are cancelled.
    """
    before = {body.body: body.id for body in store.bodies_of(tx.connection, id)}
    directory = Directory(tx.connection)
    wanted = {body["body"]: body for body in map(directory.body, names)}
    for name in before.keys() - wanted.keys():
        tx.delete(bodies, before[name])
    for added in (body for name, body in wanted.items() if name not in before):
        tx.insert(bodies, supervision=id, **added)
    notice = store.papers_of(tx.connection, id).get(Kind.NOTICE)
    if not (notice and notice.day) or before.keys() == wanted.keys():
        return False
    hooks.release(tx, id, say("supervision.why_dropped"), before.keys() - wanted.keys())
    hooks.ask_latecomers(tx, id, wanted.keys() - before.keys())
    return True
