"""Words the paper of a step. `WRITER` stands for the writer until the paper is printed."""

from __future__ import annotations

from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.tables.cells import format_value
from office.letters.rules import TO_BODY, TO_WRITER, Act, Originals
from office.letters.tables import steps
from office.outgoing.operations import CORRECTION
from office.outgoing.series import LETTER, NOTICE
from office.outgoing.tables import outgoing
from office.paperwork.drafts import say

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection

    from office.letters.identity import Identities

SUBJECT = "letter-step"  # with the step's id, the subject of its edits in `paperwork`
WRITER = "[Người viết đơn]"
SERIES: dict[str, str] = {
    Act.TRANSFER: "transfer",
    Act.GUIDE: "guidance",
    Act.RETURN: NOTICE,
    Act.FILE: NOTICE,
    Act.URGE: LETTER,
    Act.OBJECT: LETTER,
    Act.TELL: NOTICE,
}
CITED = {Act.URGE: Act.TRANSFER, Act.OBJECT: Act.ANSWER, Act.TELL: Act.ANSWER}
_WITH_PAPERS = select(
    steps,
    outgoing.c.notation.label("number"),
    outgoing.c.day.label("dated"),
    outgoing.c.state.label("paper_state"),
    outgoing.c.subject.label("paper_subject"),
    outgoing.c.title.label("paper_title"),
).outerjoin(outgoing)


def subject_of(step: int) -> str:
    return f"{SUBJECT}:{step}"


def title_of(action: str, code: str) -> str:
    return say(f"letters.paper_title_{action}", code=code)


def proposed_title(step: SimpleNamespace, code: str) -> str:
    """Return the title of a step's paper. A slip that 0.4.0 entered keeps the one it had."""
    former = say("letters.paper_former_title", code=code)
    return former if step.paper_title == former else title_of(step.act, code)


def recipients_of(action: str, code: str, body: str, *others: str) -> tuple[str, ...]:
    names = list(dict.fromkeys((body, *others))) if action in TO_BODY else []
    if action in TO_WRITER:
        names.append(unnamed_writer(code))
    elif action == Act.TRANSFER:
        names.append(say("letters.paper_copy_to_writer"))
    return (*names, say("paperwork.kept_by"))


def unnamed_writer(code: str) -> str:
    return say("letters.paper_writer", code=code)


def load_course(
    connection: Connection, letter: Mapping[Any, Any], identities: Identities | None = None
) -> list[SimpleNamespace]:
    """Return a letter's steps with their papers; with `identities`, masked for showing."""
    query = _WITH_PAPERS.where(steps.c.letter == letter["id"]).order_by(steps.c.id)
    rows = [row._asdict() | {"writer": letter["writer"]} for row in connection.execute(query)]
    return [SimpleNamespace(**row) for row in (identities.masked(rows) if identities else rows)]


def first_of(course: Sequence[SimpleNamespace], step: SimpleNamespace) -> SimpleNamespace:
    """Return the step whose paper a correction repeats, with the body and deadline that it gives.

    Any other step is its own.
    """
    corrected = (one for one in course if step.paper_subject == f"{CORRECTION}:{one.paper}")
    earlier = next(corrected, None)
    if earlier is None:
        return step
    own = {name: value for name in ("body", "due") if (value := getattr(step, name))}
    return SimpleNamespace(**vars(first_of(course, earlier)) | own)


def former_bodies(course: Sequence[SimpleNamespace], step: SimpleNamespace) -> tuple[str, ...]:
    """Return the body that got the paper which a step corrects, since it must get this one too."""
    corrected = (one for one in course if step.paper_subject == f"{CORRECTION}:{one.paper}")
    firsts = (first_of(course, one) for one in corrected)
    return tuple(first.body for first in firsts if first.act in TO_BODY)


def words_for(
    letter: Mapping[Any, Any],
    course: Sequence[SimpleNamespace],
    step: SimpleNamespace,
    *,
    named: bool,
    protected: bool,
) -> tuple[str, str]:
    """Return the facts and the proposed text of a step's paper."""
    by_host = step.capacity == say("reception.capacity")
    speaker = step.capacity if by_host else say("letters.paper_speaker")
    first = first_of(course, step)
    facts = _facts(letter, [*(one for one in course if one.id < first.id), first], speaker, named)
    text = _text(letter, first, speaker, protected)
    return "\n".join(filter(None, facts)), "\n".join(filter(None, text))


def _facts(
    letter: Mapping[Any, Any], course: Sequence[SimpleNamespace], speaker: str, named: bool
) -> Iterator[str]:
    step = course[-1]
    if step.act != Act.FILE:
        yield say("letters.paper_to", to=step.body if step.act in TO_BODY else WRITER)
    kind, day = say(f"letters.kind_{letter['kind']}").lower(), format_value(letter["received"])
    whose = say("letters.paper_whose", who=WRITER) if named else ""
    came = {"day": day, "kind": kind, "code": letter["code"], "whose": whose}
    yield say("letters.paper_received", speaker=speaker, **came)
    yield say("letters.paper_summary", summary=letter["summary"])
    if letter["crowd"] == "yes":
        yield say("letters.paper_crowd", people=letter["people"])
    if step.act in CITED:
        yield _cited(course)


def _text(
    letter: Mapping[Any, Any], step: SimpleNamespace, speaker: str, protected: bool
) -> Iterator[str]:
    said = {"speaker": speaker, "body": step.body, "due": format_value(step.due), "text": step.text}
    yield from say(f"letters.paper_text_{step.act}", **said).splitlines()
    if step.act == Act.GUIDE and step.body:
        yield say("letters.paper_where", body=step.body)
    if step.act == Act.RETURN and letter["originals"] != Originals.NONE:
        yield say("letters.paper_originals")
    if protected and step.act in TO_BODY:
        yield say("letters.paper_secret")


def _cited(course: Sequence[SimpleNamespace]) -> str:
    """Name the paper that the last step follows up, by which the reader finds the matter."""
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
