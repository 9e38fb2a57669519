"""The notice as a DOCX. What loads the libraries runs in the worker or a child of `make_file`."""

from __future__ import annotations

import io
from functools import cache, partial
from typing import TYPE_CHECKING, Any

import msgspec

from hub.catalogue import text
from hub.clock import machine_time
from hub.meeting.base import Refused
from office.convening.placeholders import AGENDA, event_heading, spelled, values_of
from office.kit.files.content import read_kept
from office.session.paper.blocks import Sheet, Signatures, Text

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from sqlalchemy import Row

    from hub.settings import Settings
    from office.convening.records import Papers
    from office.convening.rules import Summons
    from office.members.rules import Delegate

FILE_NAME = "giay-trieu-tap.docx"
LETTERHEAD_MM = (62, 103)  # the country's name fits on one line
BODY = ("to", "calls", "lasts", "reply")


def usual_text(language: str) -> list[str]:
    return [text(language, f"convening.paper_{part}") for part in BODY]


def ingredients(
    settings: Settings, summons: Summons, to: Delegate | None, papers: Papers
) -> tuple[bytes, str, dict[str, str], list[Sequence[str]], str]:
    """Return the arguments of `notice_docx`."""
    language = settings.language
    template = read_kept(settings, summons.template) if summons.template else b""
    rows = _agenda(language, summons, papers)
    return template, language, values_of(summons, language, to), rows, summons.mark


def notice_docx(
    template: bytes, language: str, values: dict[str, str], rows: list[Sequence[str]], mark: str
) -> bytes:
    from office.convening.word_file import filled

    return filled(template or usual_template(language), values, rows, mark)


def verdict_on(template: bytes, language: str) -> bytes:
    """Return as JSON a template's first paragraphs, or why it can't be used."""
    from office.convening.word_file import checked

    try:
        return msgspec.json.encode({"excerpt": checked(template, language)})
    except Refused as refusal:
        return msgspec.json.encode({"reason": refusal.reason, "values": refusal.values})


@cache
def usual_template(language: str) -> bytes:
    """Return the built-in template, in the layout of Decree 30/2020."""
    import docx
    from docx.shared import Mm, Pt

    from office.session.paper.as_docx import as_docx

    document = docx.Document(io.BytesIO(as_docx(_usual_sheet(language))))
    for column, width in zip(document.tables[0].columns, LETTERHEAD_MM, strict=True):
        column.width = column.cells[0].width = Mm(width)
    heading, *recipients = text(language, "convening.paper_recipients").splitlines()
    corner = document.tables[-1].cell(0, 0).paragraphs[0]
    corner.alignment = None
    run = corner.add_run(heading)
    run.bold, run.italic, run.font.size = True, True, Pt(12)
    corner.add_run("\n" + "\n".join(recipients)).font.size = Pt(11)
    *_, annex, _, _ = document.paragraphs
    annex.paragraph_format.page_break_before = True
    document.save(made := io.BytesIO())
    return made.getvalue()


def _usual_sheet(language: str) -> Sheet:
    say, slot = partial(text, language), partial(spelled, language)
    to, *body = usual_text(language)
    post = f"{say('convening.paper_for')}\n{slot('signer_post').upper()}"
    signed = Signatures(("", post), "", ("", slot("signer")))
    annex = Text(say("convening.paper_annex"), strong=True, middle=True), Text(slot(AGENDA))
    return Sheet(
        key="convening",
        language=language,
        council=slot("council"),
        session=say("convening.paper_number"),
        state=(say("office.paper_country"), say("office.paper_motto")),
        place=f"{slot('place')}, {slot('day')}",
        title=say("convening.title").upper(),
        subtitle=slot("session"),
        blocks=(Text(to, middle=True), *map(Text, body), Text(slot("note")), signed, *annex),
        foot="",
        mark="",
        now=machine_time(),
    )


def _agenda(language: str, summons: Summons, papers: Papers) -> list[Sequence[str]]:
    say = partial(text, language)
    rows: list[Sequence[str]] = [[say(f"convening.head_{it}") for it in ("item", "what", "who")]]
    for event, lines in summons.by_event():
        rows.append([event_heading(language, event)])
        for line in lines:
            what = _listed(line.title, papers.get(line.item, ()))
            rows.append(
                [str(line.number), say("convening.secret") if line.secret else what, line.presenter]
            )
    if general := papers.get(""):
        rows.append(["", _listed(say("convening.general"), general), ""])
    return rows


def _listed(title: str, papers: Iterable[Row[Any]]) -> str:
    named = (filter(None, (one.document_number, one.title)) for one in papers)
    return "\n".join([title, *(f"- {' · '.join(parts)}" for parts in named)])
