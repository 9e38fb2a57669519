"""A briefing as a page, or as a PDF to print and to read offline."""

from collections.abc import Iterator
from functools import partial

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.meetings import papers
from office.casework.petitions.meetings.inviting import get_own_meeting, invited_to
from office.casework.petitions.meetings.week import template_helpers
from office.home.my_work.briefing import content
from office.home.my_work.briefing.content import Item
from office.home.my_work.briefing.places import Places, constituency
from office.kit.download import download, make_file
from office.kit.rendering import render
from office.kit.tabular.cells import format_value
from office.kit.text import capfirst
from office.papers.registers.books import paper_mark
from office.text.official.document import Paragraph, Printout, Style
from office.text.official.files import MAKERS


def printout(
    request: PageRequest, title: str, facts: list[str], sections: dict[str, list[Item]]
) -> Printout:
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


def briefing(request: PageRequest) -> Response:
    meeting = get_own_meeting(request) if "id" in request.path else None
    if meeting and meeting.place:
        places = Places(request.db, request.today)
        places.add(meeting.commune, meeting.place)
    else:
        places = constituency(request.db, request)
    sections = content.sections(request, places)
    coming = [] if meeting else invited_to(request.db, request)
    title = capfirst(places.title)
    if request.query.get("format") == "pdf":
        facts = papers.facts(request.user.language, meeting, link=False) if meeting else []
        file = make_file(MAKERS["pdf"], printout(request, title, facts, sections))
        day = meeting.day if meeting else request.today
        return download(request, file, f"tiep-xuc-cu-tri-{day:%d-%m-%Y}.pdf")
    return render(
        request,
        "briefing/briefing.html",
        meeting=meeting,
        coming=coming,
        place_names=title,
        sections=sections,
        **template_helpers(request),
    )
