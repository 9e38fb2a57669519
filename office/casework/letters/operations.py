"""Takes a step with a letter: stores it, drafts its outgoing paper, and sets the next deadline."""

from datetime import date

from msgspec import Struct, structs
from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from office.casework.letters import store
from office.casework.letters.papers import SERIES, recipients_of, subject_of, title_of
from office.casework.letters.progress import VOID
from office.casework.letters.rules import OUTCOMES, Act, Originals, State, starts_limit, state_after
from office.casework.letters.tables import Letter, LetterStep, steps
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import Rule, stretch
from office.kit.changes import Change
from office.kit.database.records import fetch_one
from office.kit.database.rows import Values
from office.papers.outgoing import operations as outgoing
from office.papers.outgoing.series import own_series
from office.papers.paperwork import store as texts


class NewStep(Struct, frozen=True, kw_only=True):
    """What somebody does with a letter. Its texts have been through `Identities.scrub`."""

    act: Act
    day: date
    body: str = ""
    notation: str = ""
    text: str = ""
    capacity: str = ""
    signer: str = ""


def take(tx: Change, letter_id: int, step: NewStep) -> int:
    """Take a step, draft its paper if it has one, and return the step's id."""
    letter = store.get_letter(tx.connection, letter_id)
    return _apply(tx, letter, step, _consequences(tx, letter, step), with_paper=step.act in SERIES)


def record_earlier(tx: Change, letter_id: int, step: NewStep, due: date | None = None) -> int:
    """Record a step that was taken outside the program. It drafts no paper.

    `due` is the deadline that was set then, if it is known.
    """
    letter = store.get_letter(tx.connection, letter_id)
    values = _consequences(tx, letter, step)
    if due and due != values["due"]:
        values |= store.stated_limit(step.day, due)
    return _apply(tx, letter, step, values, with_paper=False)


def _apply(tx: Change, letter: Letter, step: NewStep, values: Values, *, with_paper: bool) -> int:
    store.amend(tx, letter.id, **values, backlog=False)
    step = structs.replace(step, body=step.body or values.get("body", letter.body))
    paper = _enter_paper(tx, letter, step) if with_paper else None
    columns = {"letter": letter.id, "owner": tx.by.actor, "due": values.get("due", letter.due)}
    return int(tx.insert(steps, **structs.asdict(step), **columns, paper=paper))


def correct(tx: Change, id: int) -> int:
    """Start the correction of the issued paper of step `id`, and return the new step's id.

    The new step has a copy of the paper, which waits for its own number. Refuse if the paper is not
    issued, or if it has a correction already.
    """
    connection = tx.connection
    old = fetch_one(connection, LetterStep, select(steps).filter_by(id=id))
    assert old.paper is not None  # only a step with a paper offers a correction
    issued = texts.get_edition(connection, old.paper)
    if issued is None or issued.state != outgoing.State.ISSUED:
        raise UserError("paperwork.nothing_to_correct")
    subject = texts.correction_subject(issued)
    newer = texts.last_editions(connection, [subject]).get(subject)
    if newer and newer.state not in VOID:
        raise UserError("outgoing.moved_on")
    entry = outgoing.EnteredPaper(
        subject=subject,
        link=issued.link,
        series=issued.series,
        title=issued.title,
        signer=issued.signer,
        recipients=list(issued.recipients),
        note=_note(),
    )
    paper = outgoing.enter(tx, entry, tx.by.actor)
    signed = {"capacity": old.capacity, "signer": old.signer}
    step = NewStep(
        act=Act.CORRECT, day=localtime(tx.now).date(), notation=issued.notation, **signed
    )
    values = structs.asdict(step) | {"letter": old.letter, "owner": tx.by.actor, "paper": paper}
    new = int(tx.insert(steps, **values, due=None))
    edits = texts.stored_text(connection, subject_of(id))
    edits = structs.replace(edits, submitted_facts="", submitted_text="")  # it follows the record
    texts.store_text(connection, subject_of(new), **structs.asdict(edits))
    return new


def _consequences(tx: Change, letter: Letter, step: NewStep) -> Values:
    """Return the columns of the letter that a step changes. Refuse a step that is not open."""
    state = state_after(letter, step.act)
    values: Values = {"state": state}
    if starts_limit(letter.state, step.act):
        values |= store.limit(tx.connection, letter.kind, state, step.day)
    if letter.state == State.RECEIVED and step.act in OUTCOMES:
        values["outcome"] = step.act
    if step.act == Act.SUSPEND:
        values["due"] = None
    if step.act == Act.RESUME:
        values |= _resumed_limit(tx.connection, letter, step.day)
    if step.act == Act.REOPEN:
        values |= {"outcome": "", "body": ""}
    if step.body:
        values["body"] = step.body
    if step.act in (Act.RETURN, Act.HAND_BACK) and letter.originals == Originals.HELD:
        values["originals"] = Originals.RETURNED
    return values


def clock_changed_on(connection: Connection, letter: Letter) -> date:
    """Return the day on which the body's time last started, stopped or resumed."""
    pauses = steps.c.letter == letter.id, steps.c.act.in_((Act.SUSPEND, Act.RESUME))
    assert letter.due_from is not None  # a transfer starts the clock; a suspension keeps its start
    days: list[date] = [letter.due_from, *connection.scalars(select(steps.c.day).where(*pauses))]
    return max(days)


def _resumed_limit(connection: Connection, letter: Letter, day: date) -> Values:
    """Return the deadline columns of a letter whose handling resumes on a day.

    The time of a suspension does not count (Law 136/2025, Art. 2(4)).
    """
    # A suspension clears only the due date, and keeps its rule.
    assert letter.due_from is not None
    assert letter.due_days is not None
    assert letter.due_working is not None
    deadlines, working = load_deadlines(connection), letter.due_working
    stopped = stretch(clock_changed_on(connection, letter), day)[1:]
    days = letter.due_days + (sum(map(deadlines.works, stopped)) if working else len(stopped))
    due = deadlines.by(Rule("", days, working, ""), letter.due_from)
    note = "; " + text(LANGUAGES[0], "letters.with_suspension")
    return {
        "due": due.day,
        "due_days": days,
        "due_basis": letter.due_basis.removesuffix(note) + note,
    }


def _enter_paper(tx: Change, letter: Letter, step: NewStep) -> int:
    """Enter a step's paper in the outgoing register, which never gets the writer's name."""
    paper: outgoing.EnteredPaper = {
        "subject": f"letter:{letter.id}",
        "link": f"{store.PATH}/{letter.id}",
        "series": own_series(SERIES[step.act]),
        "title": title_of(step.act, letter.code),
        "signer": step.signer,
        "recipients": list(recipients_of(step.act, letter.code, step.body)),
        "note": _note(),
    }
    return outgoing.enter(tx, paper, tx.by.actor)


def _note() -> str:
    return text(LANGUAGES[0], "letters.paper_note")
