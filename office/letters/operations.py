"""Takes a step with a letter: its line, its paper in the outgoing register, and the next limit."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs
from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import Rule, stretch
from office.letters import store
from office.letters.papers import SERIES, recipients_of, subject_of, title_of
from office.letters.progress import VOID
from office.letters.rules import OUTCOMES, Act, Originals, State, after, starts_limit
from office.letters.tables import steps
from office.outgoing import operations as outgoing
from office.outgoing.series import own_series
from office.paperwork import store as texts

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change


class Step(Struct, frozen=True, kw_only=True):
    """What somebody does with a letter. Its texts have been through `Identities.scrub`."""

    act: Act
    day: date
    body: str = ""
    notation: str = ""
    text: str = ""
    capacity: str = ""
    signer: str = ""


def take(tx: Change, letter: int, step: Step) -> int:
    row = store.read(tx.connection, letter)
    return _apply(tx, row, step, _consequences(tx, row, step), with_paper=step.act in SERIES)


def record_earlier(tx: Change, letter: int, step: Step, due: date | None = None) -> int:
    """Record a step that was taken outside the program. It drafts no paper.

    `due` is the deadline that was set then, if it is known.
    """
    row = store.read(tx.connection, letter)
    values = _consequences(tx, row, step)
    if due and due != values["due"]:
        values |= store.stated_limit(step.day, due)
    return _apply(tx, row, step, values, with_paper=False)


def _apply(
    tx: Change, row: RowMapping, step: Step, values: dict[str, Any], *, with_paper: bool
) -> int:
    store.amend(tx, row["id"], **values, backlog=False)
    step = structs.replace(step, body=step.body or values.get("body", row["body"]))
    paper = _enter_paper(tx, row, step) if with_paper else None
    own = {"letter": row["id"], "owner": tx.by.actor, "due": values.get("due", row["due"])}
    return int(tx.insert(steps, **structs.asdict(step), **own, paper=paper))


def correct(tx: Change, id: int) -> int:
    """Enter a copy of a step's issued paper, which replaces it. Return the new step's id."""
    connection = tx.connection
    old = connection.execute(select(steps).filter_by(id=id)).one()
    issued = texts.get_edition(connection, old.paper)
    if issued is None or issued.state != outgoing.State.ISSUED:
        raise UserError("paperwork.nothing_to_correct")
    subject = texts.correction_subject(issued)
    newer = texts.last_editions(connection, [subject]).get(subject)
    if newer and newer.state not in VOID:
        raise UserError("outgoing.moved_on")
    same = {name: getattr(issued, name) for name in ("link", "series", "title", "signer")}
    own = {"subject": subject, "recipients": list(issued.recipients), "note": _note()}
    paper = outgoing.enter(tx, same | own, tx.by.actor)
    signed = {"capacity": old.capacity, "signer": old.signer}
    step = Step(act=Act.CORRECT, day=localtime(tx.now).date(), notation=issued.notation, **signed)
    values = structs.asdict(step) | {"letter": old.letter, "owner": tx.by.actor, "paper": paper}
    new = int(tx.insert(steps, **values, due=None))
    edits = texts.stored_text(connection, subject_of(id))
    edits = structs.replace(edits, submitted_facts="", submitted_text="")  # it follows the record
    texts.store_text(connection, subject_of(new), **structs.asdict(edits))
    return new


def _consequences(tx: Change, row: RowMapping, step: Step) -> dict[str, Any]:
    state = after(row, step.act)
    values: dict[str, Any] = {"state": state}
    if starts_limit(row["state"], step.act):
        values |= store.limit(tx.connection, row["kind"], state, step.day)
    if row["state"] == State.RECEIVED and step.act in OUTCOMES:
        values["outcome"] = step.act
    if step.act == Act.SUSPEND:
        values["due"] = None
    if step.act == Act.RESUME:
        values |= _resumed_limit(tx.connection, row, step.day)
    if step.act == Act.REOPEN:
        values |= {"outcome": "", "body": ""}
    if step.body:
        values["body"] = step.body
    if step.act in (Act.RETURN, Act.HAND_BACK) and row["originals"] == Originals.HELD:
        values["originals"] = Originals.RETURNED
    return values


def clock_changed_on(connection: Connection, row: RowMapping) -> date:
    """Return the day on which the body's time last started, stopped or resumed."""
    own = steps.c.letter == row["id"], steps.c.act.in_((Act.SUSPEND, Act.RESUME))
    days: list[date] = [row["due_from"], *connection.scalars(select(steps.c.day).where(*own))]
    return max(days)


def _resumed_limit(connection: Connection, row: RowMapping, day: date) -> dict[str, Any]:
    """The time of a suspension does not count (Law 136/2025, Art. 2(4))."""
    deadlines, working = Deadlines(connection), row["due_working"]
    stopped = stretch(clock_changed_on(connection, row), day)[1:]
    days = row["due_days"] + (sum(map(deadlines.works, stopped)) if working else len(stopped))
    due = deadlines.by(Rule("", days, working, ""), row["due_from"])
    note = "; " + text(LANGUAGES[0], "letters.with_suspension")
    return {
        "due": due.day,
        "due_days": days,
        "due_basis": row["due_basis"].removesuffix(note) + note,
    }


def _enter_paper(tx: Change, row: RowMapping, step: Step) -> int:
    """The register knows a writer by the letter's number alone."""
    paper = {
        "subject": f"letter:{row['id']}",
        "link": f"{store.PATH}/{row['id']}",
        "series": own_series(SERIES[step.act]),
        "title": title_of(step.act, row["code"]),
        "signer": step.signer,
        "recipients": list(recipients_of(step.act, row["code"], step.body)),
        "note": _note(),
    }
    return outgoing.enter(tx, paper, tx.by.actor)


def _note() -> str:
    return text(LANGUAGES[0], "letters.paper_note")
