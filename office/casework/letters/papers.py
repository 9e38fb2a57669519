"""Composes the paper of a step. `WRITER` stands for the writer until the paper is printed.

A paper's facts are the lines that come from the record; its text is the proposed wording below
them.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import structs
from sqlalchemy import Connection, literal, select

from office.casework.letters.identity import Identities
from office.casework.letters.rules import TO_BODY, TO_WRITER, Act, Originals
from office.casework.letters.tables import Letter, LetterStep, steps
from office.kit.database.records import fetch_all
from office.kit.tabular.cells import format_value
from office.papers.outgoing.operations import CORRECTION
from office.papers.outgoing.series import LETTER, NOTICE
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import say

SUBJECT = "letter-step"  # with the step's id, the subject of its edits in `paperwork`
WRITER = "[Người viết đơn]"
# The acts that have a paper, each with the type of document under which it is numbered.
SERIES: dict[str, str] = {
    Act.TRANSFER: "transfer",
    Act.GUIDE: "guidance",
    Act.RETURN: NOTICE,
    Act.FILE: NOTICE,
    Act.URGE: LETTER,
    Act.OBJECT: LETTER,
    Act.TELL: NOTICE,
}
# For each act that follows up an earlier one, the act whose document its paper cites.
CITED: dict[str, Act] = {Act.URGE: Act.TRANSFER, Act.OBJECT: Act.ANSWER, Act.TELL: Act.ANSWER}
_WITH_PAPERS = select(
    steps,
    outgoing.c.notation.label("number"),
    outgoing.c.day.label("dated"),
    outgoing.c.state.label("paper_state"),
    outgoing.c.subject.label("paper_subject"),
    outgoing.c.title.label("paper_title"),
).outerjoin(outgoing)


class StepWithPaper(LetterStep, frozen=True):
    number: str | None
    dated: date | None
    paper_state: str | None
    paper_subject: str | None
    paper_title: str | None
    writer: int


def subject_of(step: int) -> str:
    return f"{SUBJECT}:{step}"


def title_of(action: str, code: str) -> str:
    return say(f"letters.paper_title_{action}", code=code)


def proposed_title(step: StepWithPaper, code: str) -> str:
    """Return the title of a step's paper. One made by release 0.4.0 keeps its old title."""
    former = say("letters.paper_former_title", code=code)
    return former if step.paper_title == former else title_of(step.act, code)


def recipients_of(action: str, code: str, body: str, *others: str) -> tuple[str, ...]:
    """Return the lines of a paper's list of recipients. The writer appears without a name."""
    names = list(dict.fromkeys((body, *others))) if action in TO_BODY else []
    if action in TO_WRITER:
        names.append(unnamed_writer(code))
    elif action == Act.TRANSFER:
        names.append(say("letters.paper_copy_to_writer"))
    return (*names, say("paperwork.kept_by"))


def unnamed_writer(code: str) -> str:
    """Return the words that stand for a writer by their letter's number."""
    return say("letters.paper_writer", code=code)


def load_course(
    connection: Connection, letter: Letter, identities: Identities | None = None
) -> list[StepWithPaper]:
    """Return a letter's steps in order. With `identities`, a protected writer is masked in them."""
    query = _WITH_PAPERS.where(steps.c.letter == letter.id).order_by(steps.c.id)
    query = query.add_columns(literal(letter.writer).label("writer"))
    course = fetch_all(connection, StepWithPaper, query)
    return identities.masked(course) if identities else course


def first_of(course: Sequence[StepWithPaper], step: StepWithPaper) -> StepWithPaper:
    """Return the original step behind a correction, with the corrected body and deadline.

    A step that is no correction is returned as it is.
    """
    corrected = (other for other in course if step.paper_subject == f"{CORRECTION}:{other.paper}")
    earlier = next(corrected, None)
    if earlier is None:
        return step
    changed = {name: value for name in ("body", "due") if (value := getattr(step, name))}
    return structs.replace(first_of(course, earlier), **changed)


def former_bodies(course: Sequence[StepWithPaper], step: StepWithPaper) -> tuple[str, ...]:
    """Return the body that got the paper which a step corrects, since it must get this one too."""
    corrected = (other for other in course if step.paper_subject == f"{CORRECTION}:{other.paper}")
    firsts = (first_of(course, other) for other in corrected)
    return tuple(first.body for first in firsts if first.act in TO_BODY)


def words_for(
    letter: Letter,
    course: Sequence[StepWithPaper],
    step: StepWithPaper,
    *,
    named: bool,
    protected: bool,
) -> tuple[str, str]:
    """Return the facts and the proposed text of a step's paper.

    With `named`, the facts say whose letter it is. With `protected`, a paper to a body tells it to
    keep the writer secret.
    """
    by_host = step.capacity == say("reception.capacity")
    speaker = step.capacity if by_host else say("letters.paper_speaker")
    first = first_of(course, step)
    facts = _facts(
        letter, [*(other for other in course if other.id < first.id), first], speaker, named
    )
    text = _text(letter, first, speaker, protected)
    return "\n".join(filter(None, facts)), "\n".join(filter(None, text))


def _facts(
    letter: Letter, course: Sequence[StepWithPaper], speaker: str, named: bool
) -> Iterator[str]:
    """Yield the lines of a paper that state facts from the record. Its step is the last one."""
    step = course[-1]
    if step.act != Act.FILE:
        yield say("letters.paper_to", to=step.body if step.act in TO_BODY else WRITER)
    kind, day = say(f"letters.kind_{letter.kind}").lower(), format_value(letter.received)
    whose = say("letters.paper_whose", who=WRITER) if named else ""
    receipt = {"day": day, "kind": kind, "code": letter.code, "whose": whose}
    yield say("letters.paper_received", speaker=speaker, **receipt)
    yield say("letters.paper_summary", summary=letter.summary)
    if letter.crowd == "yes":
        yield say("letters.paper_crowd", people=letter.people)
    if step.act in CITED:
        yield _cited(course)


def _text(letter: Letter, step: StepWithPaper, speaker: str, protected: bool) -> Iterator[str]:
    fields = {
        "speaker": speaker,
        "body": step.body,
        "due": format_value(step.due),
        "text": step.text,
    }
    yield from say(f"letters.paper_text_{step.act}", **fields).splitlines()
    if step.act == Act.GUIDE and step.body:
        yield say("letters.paper_where", body=step.body)
    if step.act == Act.RETURN and letter.originals != Originals.NONE:
        yield say("letters.paper_originals")
    if protected and step.act in TO_BODY:
        yield say("letters.paper_secret")


def _cited(course: Sequence[StepWithPaper]) -> str:
    """Return the sentence that cites the paper which the last step follows up, or ""."""
    step = course[-1]
    for entry in reversed(course):
        if (entry.act, entry.body) == (CITED[step.act], step.body):
            number = entry.number if entry.paper_state == "issued" else entry.notation
            facts = {
                "body": entry.body,
                "number": number,
                "day": format_value(entry.dated or entry.day),
            }
            return say(f"letters.paper_cites_{entry.act}", **facts) if number else ""
    return ""
