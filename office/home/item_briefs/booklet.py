"""Lays out the briefs of a whole meeting for printing."""

from collections.abc import Iterator, Mapping
from functools import partial

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.home.item_briefs.shapes import Brief, Entry
from office.kit.search.sources import joined
from office.papers.registers.books import paper_mark
from office.text.official.document import Paragraph, Printout, Style


def printout(request: PageRequest, name: str, briefs: Mapping[str, Brief]) -> Printout:
    language = request.user.language
    t = partial(text, language)
    blocks = [Paragraph(t("item_briefs.about"), Style.BASIS)]
    for heading, brief in briefs.items():
        blocks.append(Paragraph(heading, Style.HEADING))
        for part in brief.parts:
            blocks.append(
                Paragraph(joined(part.title, part.source, *part.notes), bold=(part.title,))
            )
            for entry in part.lines:
                blocks += _paragraphs(language, entry)
    return Printout(
        kind=t("item_briefs.booklet_kind"),
        title=name,
        council=request.site.council(),
        dateline=t("item_briefs.as_of", time=f"{localtime(request.now):%H:%M %d/%m/%Y}"),
        blocks=tuple(blocks),
        mark=paper_mark(request),
        made_at=request.now,
        language=language,
    )


def _paragraphs(language: str, entry: Entry) -> Iterator[Paragraph]:
    t = partial(text, language)
    # A copy keeps no colours, so changed words are named.
    words = "".join(
        t(f"item_briefs.printed_{mark}", words=fragment)
        if mark in ("removed", "added")
        else fragment
        for fragment, mark in entry.pieces
    )
    source = joined(entry.where, t("item_briefs.scanned") if entry.scanned else "")
    quotation = f"“{words}”" if entry.quoted else words
    if entry.label or entry.lead:
        yield Paragraph(joined(entry.label, " / ".join(entry.lead)), Style.BASIS)
    strong = tuple(fragment for fragment, mark in entry.pieces if mark == "strong")
    for row in (f"- {quotation} ({source})" if source else f"- {quotation}").splitlines():
        yield Paragraph(row, bold=tuple(fragment for fragment in strong if fragment in row))
    if entry.aside:
        yield Paragraph(joined(entry.aside_label, " ".join(entry.aside.split())), Style.BASIS)
