"""Makes the documents of citizens' receptions: the schedule, a visitor's slip and the register.

The slip is a receipt that says what will be done with the visitor's matter, and by when.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.letters import store
from office.casework.letters.identity import WriterView
from office.casework.letters.reception.tables import ReceptionDay, Visit
from office.casework.letters.slip import code_lines
from office.council.deadlines.calculator import ANY_OTHER_YEAR, describe_deadline
from office.kit.download import download, make_file
from office.kit.formats import format_weekday
from office.kit.tabular.cells import format_value
from office.papers.registers.books import paper_mark
from office.text.official.document import DOTS, Official, Paragraph, Signer, Style, Table
from office.text.official.files import official_docx, official_pdf

BY_HAND = DOTS * 4
REGISTER_WIDTHS = (10, 19, 42, 25, 55, 21, 13, 30, 35, 28)


def send(request: PageRequest, paper: Official, name: str) -> Response:
    """Send a paper as PDF or DOCX.

    Nothing is stored: a visitor whom a slip names may have to be protected tomorrow.
    """
    if request.query.get("format") == "docx":
        return download(request, make_file(official_docx, paper), f"{name}.docx")
    return download(request, make_file(official_pdf, paper), f"{name}.pdf")


def notice(
    request: PageRequest, receptions: Sequence[ReceptionDay], year: int, month: int
) -> Official:
    """Return the public notice of the schedule for a month, or for the year if `month` is 0."""
    language = request.user.language
    t = partial(text, language)
    heads = tuple(t(f"reception.{value}") for value in ("day", "hour", "host", "place"))
    lines = tuple(
        (
            format_weekday(language, reception.day, ANY_OTHER_YEAR),
            f"{reception.starts}–{reception.ends}",
            reception.host,
            f"{reception.place}. {t('reception.notice_online')}"
            if reception.points
            else reception.place,
        )
        for reception in receptions
    )
    title = "reception.notice_month" if month else "reception.schedule_of"
    return _paper(
        request,
        kind=t("outgoing.type_notice").upper(),
        title=t(title, year=year, month=month),
        blocks=(Table(heads, lines, (21, 18, 31, 30)), Paragraph(t("reception.notice_bring"))),
        signers=(Signer("signer", t("reception.notice_signer"), ""),),
    )


def slip(
    request: PageRequest, visit: Visit, day: ReceptionDay, shown: WriterView, code: str
) -> Official:
    """Return the slip that a visitor takes home. A protected name is left to be written by hand."""
    assert visit.letter is not None  # only a visit that became a letter has a slip
    t, visitor, due = partial(text, request.user.language), shown.writer, store.due_of(visit)
    facts = {
        "letters.field_name": visitor.name if visitor else BY_HAND,
        "letters.field_address": (visitor and visitor.address) or BY_HAND,
        "reception.people": visit.people,
        "reception.subject": visit.subject,
        "reception.papers": visit.papers or "–",
        "reception.letter": code,
    }
    came = t("reception.slip_came", day=format_value(day.day), place=day.place, host=day.host)
    lines = [came, *(f"{t(label)}: {value}" for label, value in facts.items())]
    blocks = [
        *map(Paragraph, lines),
        Paragraph(t(f"reception.slip_{visit.result}", **visit.as_dict())),
    ]
    if due:
        promise = t("reception.slip_due", due=describe_deadline(request.user.language, due))
        blocks += [Paragraph(promise, bold=(promise,)), Paragraph(due.rule.basis, Style.BASIS)]
    return _paper(
        request,
        kind=t("reception.slip_kind"),
        title=t("reception.slip_title", number=visit.ticket, day=format_value(day.day)),
        blocks=(*blocks, *code_lines(request, visit.letter)),
        signers=(Signer("signer", t("reception.slip_signer"), ""),),
        numbered=False,
    )


def register_file(
    kind: str, heading: tuple[str, str], table: list[list[Any]], language: str, now: int
) -> bytes:
    """Return the register as XLSX or PDF. The table's first row has the headings.

    It runs in a child process of `make_file`.
    """
    from office.kit.export import Export, as_xlsx
    from office.papers.registers.book_pdf import whole_pdf

    book = Export(*heading, table[0], table[1:])
    return as_xlsx(book) if kind == "xlsx" else whole_pdf(book, REGISTER_WIDTHS, language, now)


def _paper(request: PageRequest, **parts: Any) -> Official:
    council, language = request.site.council(), request.user.language
    return Official(
        council=council, mark=paper_mark(request), made_at=request.now, language=language, **parts
    )
