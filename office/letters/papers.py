"""The paper of a step, worded from its template whenever it is asked for, and never stored."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.kit.tables.cells import format_value
from office.letters.rules import TO_BODY, TO_WRITER, Act, Originals
from office.official.document import Official, Paragraph, Signer, Style
from office.official.finishing import finish
from office.outgoing.series import LETTER, NOTICE
from office.paperwork.drafts import say
from office.privacy.redaction import restore_name

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence
    from types import SimpleNamespace

    from office.privacy.redaction import Writer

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


def title_of(action: str, code: str) -> str:
    return say(f"letters.paper_title_{action}", code=code)


def recipients_of(action: str, code: str, body: str) -> tuple[str, ...]:
    to = (body,) if action in TO_BODY else ()
    told = action in TO_WRITER or action == Act.TRANSFER
    return (
        *to,
        *((say("letters.paper_writer", code=code),) if told else ()),
        say("paperwork.kept_by"),
    )


def official_of(
    letter: Mapping[str, Any],
    course: Sequence[SimpleNamespace],
    writer: Writer | None,
    council: str,
    *,
    protected: bool,
) -> Official:
    """Word the last step of a letter's course. Without `writer` it names nobody."""
    step, ordinary = course[-1], None if protected else writer
    lines = [
        Paragraph(restore_name(ordinary, line))
        for line in _lines(letter, course, writer, protected)
        if line
    ]
    to = step.body if step.act in TO_BODY else _called(letter, writer)
    greeting = Paragraph(say("letters.paper_to", to=to), Style.CENTRED)
    series = SERIES[step.act]
    # The salutation already names the writer whom it addresses.
    recipients = recipients_of(step.act, letter["code"], step.body)
    official = Official(
        kind="" if series == LETTER else say(f"outgoing.type_{series}"),
        title=title_of(step.act, letter["code"]),
        council=council,
        blocks=(*(() if step.act == Act.FILE else (greeting,)), *lines),
        signers=(Signer("signer", step.capacity.upper().replace(", ", "\n"), step.signer),),
        recipients=recipients[-1:] if step.act in TO_WRITER else recipients,
        number=step.number,
        day=step.dated.isoformat() if step.dated else "",
    )
    return finish(official)


def _lines(
    letter: Mapping[str, Any],
    course: Sequence[SimpleNamespace],
    writer: Writer | None,
    protected: bool,
) -> Iterator[str]:
    step = course[-1]
    by_host = step.capacity == say("reception.capacity")
    speaker = step.capacity if by_host else say("letters.paper_speaker")
    kind, day = say(f"letters.kind_{letter['kind']}").lower(), format_value(letter["received"])
    whose = say("letters.paper_whose", who=_called(letter, writer)) if writer else ""
    came = {"day": day, "kind": kind, "code": letter["code"], "whose": whose}
    yield say("letters.paper_received", speaker=speaker, **came)
    yield from say("letters.paper_summary", summary=letter["summary"]).splitlines()
    if letter["crowd"] == "yes":
        yield say("letters.paper_crowd", people=letter["people"])
    if step.act in CITED:
        yield _cited(course)
    facts = {
        "speaker": speaker,
        "body": step.body,
        "due": format_value(step.due),
        "text": step.text,
    }
    yield from say(f"letters.paper_text_{step.act}", **facts).splitlines()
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


def _called(letter: Mapping[str, Any], writer: Writer | None) -> str:
    name = writer and (writer.name or writer.representatives.partition("\n")[0])
    if not writer or not name:
        return say("letters.paper_writer", code=letter["code"])
    return f"{name} ({writer.address})" if writer.address else name
