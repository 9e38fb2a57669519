"""The paper of a step, worded from its template whenever it is asked for, and never stored."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import LANGUAGES, text
from office.kit.tables.cells import written
from office.letters.masking import named
from office.letters.rules import TO_BODY, TO_WRITER, Act, Originals
from office.official.document import Official, Paragraph, Signer, Style
from office.outgoing.series import LETTER, NOTICE

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Row, RowMapping

    from office.letters.masking import Writer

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
say = partial(text, LANGUAGES[0])


def title_of(act: str, code: str) -> str:
    return say(f"letters.paper_title_{act}", code=code)


def recipients_of(act: str, code: str, body: str) -> tuple[str, ...]:
    to = (body,) if act in TO_BODY else ()
    told = act in TO_WRITER or act == Act.TRANSFER
    return (
        *to,
        *((say("letters.paper_writer", code=code),) if told else ()),
        say("letters.paper_kept"),
    )


def official_of(
    letter: RowMapping,
    course: Sequence[Row[Any]],
    writer: Writer | None,
    council: str,
    *,
    protected: bool,
) -> Official:
    """Word the last step of a letter's course. Without `writer` it names nobody."""
    step, ordinary = course[-1], None if protected else writer
    lines = [
        Paragraph(named(ordinary, it)) for it in _lines(letter, course, writer, protected) if it
    ]
    to = step.body if step.act in TO_BODY else _called(letter, writer)
    greeting = Paragraph(say("letters.paper_to", to=to), Style.CENTRED)
    series = SERIES[step.act]
    return Official(
        kind="" if series == LETTER else say(f"outgoing.type_{series}"),
        title=title_of(step.act, letter["code"]),
        council=council,
        blocks=(*(() if step.act == Act.FILE else (greeting,)), *lines),
        signers=(Signer("signer", step.capacity.upper().replace(", ", "\n"), step.signer),),
        recipients=recipients_of(step.act, letter["code"], step.body),
        number=step.number,
        day=step.dated.isoformat() if step.dated else "",
    )


def _lines(
    letter: RowMapping, course: Sequence[Row[Any]], writer: Writer | None, protected: bool
) -> Iterator[str]:
    step = course[-1]
    by_host = step.capacity == say("reception.capacity")
    speaker = step.capacity if by_host else say("letters.paper_speaker")
    kind, day = say(f"letters.kind_{letter['kind']}").lower(), written(letter["received"])
    whose = say("letters.paper_whose", who=_called(letter, writer)) if writer else ""
    came = {"day": day, "kind": kind, "code": letter["code"], "whose": whose}
    yield say("letters.paper_received", speaker=speaker, **came)
    yield from say("letters.paper_summary", summary=letter["summary"]).splitlines()
    if letter["crowd"] == "yes":
        yield say("letters.paper_crowd", people=letter["people"])
    if step.act in CITED:
        yield _cited(course)
    facts = {"speaker": speaker, "body": step.body, "due": written(step.due), "text": step.text}
    yield from say(f"letters.paper_text_{step.act}", **facts).splitlines()
    if step.act == Act.GUIDE and step.body:
        yield say("letters.paper_where", body=step.body)
    if step.act == Act.RETURN and letter["originals"] != Originals.NONE:
        yield say("letters.paper_originals")
    if protected and step.act in TO_BODY:
        yield say("letters.paper_secret")


def _cited(course: Sequence[Row[Any]]) -> str:
    """Name the paper that the last step follows up, by which the reader finds the matter."""
    step = course[-1]
    for it in reversed(course):
        if (it.act, it.body) == (CITED[step.act], step.body):
            number = it.number if it.paper_state == "issued" else it.notation
            facts = {"body": it.body, "number": number, "day": written(it.dated or it.day)}
            return say(f"letters.paper_cites_{it.act}", **facts) if number else ""
    return ""


def _called(letter: RowMapping, writer: Writer | None) -> str:
    name = writer and (writer.name or writer.representatives.partition("\n")[0])
    if not writer or not name:
        return say("letters.paper_writer", code=letter["code"])
    return f"{name} ({writer.address})" if writer.address else name
