"""The notice of the schedule, and the slip that a visitor takes home."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.deadlines.counting import ANY_OTHER_YEAR, told
from office.kit.download import download, make_file
from office.kit.tables.cells import written
from office.kit.written import weekday
from office.letters import records
from office.letters.slip import code_lines
from office.official.document import Official, Paragraph, Signer, Style, Table
from office.official.files import official_docx, official_pdf
from office.registers.books import paper_mark
from office.session.paper.blocks import DOTS

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.letters.identity import Shown

BY_HAND = DOTS * 4
REGISTER_WIDTHS = (10, 19, 42, 25, 55, 21, 13, 30, 35, 28)


def send(ask: Ask, paper: Official, name: str) -> Response:
    """Nothing is stored: a visitor whom a slip names may have to be protected tomorrow."""
    if ask.query.get("format") == "docx":
        return download(ask, make_file(official_docx, paper), f"{name}.docx")
    return download(ask, make_file(official_pdf, paper), f"{name}.pdf")


def notice(ask: Ask, rows: Sequence[RowMapping], year: int, month: int) -> Official:
    language = ask.here.language
    say = partial(text, language)
    heads = tuple(say(f"reception.{it}") for it in ("day", "hour", "host", "place"))
    lines = tuple(
        (
            weekday(language, row["day"], ANY_OTHER_YEAR),
            f"{row['starts']}–{row['ends']}",
            row["host"],
            f"{row['place']}. {say('reception.notice_online')}" if row["points"] else row["place"],
        )
        for row in rows
    )
    title = "reception.notice_month" if month else "reception.schedule_of"
    return _paper(
        ask,
        kind=say("reception.notice_kind"),
        title=say(title, year=year, month=month),
        blocks=(Table(heads, lines, (21, 18, 31, 30)), Paragraph(say("reception.notice_bring"))),
        signers=(Signer("signer", say("reception.notice_signer"), ""),),
    )


def slip(ask: Ask, visit: RowMapping, day: RowMapping, shown: Shown, code: str) -> Official:
    """A protected visitor's name is written in by hand."""
    say, who, due = partial(text, ask.here.language), shown.writer, records.due_of(visit)
    facts = {
        "letters.field_name": who.name if who else BY_HAND,
        "letters.field_address": (who and who.address) or BY_HAND,
        "reception.people": visit["people"],
        "reception.subject": visit["subject"],
        "reception.papers": visit["papers"] or "–",
        "reception.letter": code,
    }
    came = say("reception.slip_came", day=written(day["day"]), place=day["place"], host=day["host"])
    lines = [came, *(f"{say(label)}: {value}" for label, value in facts.items())]
    blocks = [*map(Paragraph, lines), Paragraph(say(f"reception.slip_{visit['result']}", **visit))]
    if due:
        promise = say("reception.slip_due", due=told(ask.here.language, due))
        blocks += [Paragraph(promise, bold=(promise,)), Paragraph(due.rule.basis, Style.BASIS)]
    return _paper(
        ask,
        kind=say("reception.slip_kind"),
        title=say("reception.slip_title", number=visit["ticket"], day=written(day["day"])),
        blocks=(*blocks, *code_lines(ask, visit["letter"])),
        signers=(Signer("signer", say("reception.slip_signer"), ""),),
        numbered=False,
    )


def register_file(
    kind: str, heading: tuple[str, str], table: list[list[Any]], language: str, now: int
) -> bytes:
    """Make the register in a child of `make_file`; the table's first row has its headings."""
    from office.kit.export import Export, as_xlsx
    from office.registers.book_pdf import whole_pdf

    book = Export(*heading, table[0], table[1:])
    return as_xlsx(book) if kind == "xlsx" else whole_pdf(book, REGISTER_WIDTHS, language, now)


def _paper(ask: Ask, **parts: Any) -> Official:
    council, language = ask.site.council(), ask.here.language
    return Official(
        council=council, mark=paper_mark(ask), made_at=ask.now, language=language, **parts
    )
