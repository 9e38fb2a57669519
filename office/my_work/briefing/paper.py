"""A briefing on paper."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.tables.cells import format_value
from office.my_work.briefing.content import Item
from office.official.document import Paragraph, Printout, Style
from office.registers.books import paper_mark


def printout(
    request: PageRequest, title: str, facts: list[str], sections: dict[str, list[Item]]
) -> Printout:
    """Lay out a briefing for printing, with its items numbered under each heading."""
    t = partial(text, request.user.language)
    blocks = [Paragraph(fact) for fact in facts]
    for heading, items in sections.items():
        blocks.append(Paragraph(f"{heading} ({len(items)})", Style.HEADING))
        for number, item in enumerate(items, 1):
            blocks += _paragraphs(number, item)
    return Printout(
        kind=t("briefing.paper_kind"),
        title=title,
        council=request.site.council(),
        dateline=t("briefing.as_of", day=format_value(request.today)),
        blocks=tuple(blocks),
        mark=paper_mark(request),
        made_at=request.now,
        language=request.user.language,
    )


def _paragraphs(number: int, item: Item) -> Iterator[Paragraph]:
    head = f"{number}. {item.label}:" if item.label else f"{number}."
    for line in f"{head} {item.text}".splitlines():
        yield Paragraph(line, bold=(head,))
    if item.status:
        yield Paragraph(item.status, Style.BASIS)
    yield from map(Paragraph, item.answer.splitlines())
