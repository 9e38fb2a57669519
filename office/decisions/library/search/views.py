"""Search in the library and the documents: in the office, on a delegate's phone, on the tablet.

"Capped" means that there may be more pages than were returned.
"""

from collections.abc import Mapping

from msgspec.structs import replace
from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.terms import distinct_names
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.decisions.library.search.act_views import MY_ACTS, screen_language
from office.decisions.library.search.labels import act_name
from office.decisions.library.search.results import ActMatch, find_acts, merge
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.search.question import Question
from office.kit.search.rules import parse
from office.kit.search.sources import joined
from office.kit.search.views import Result
from office.sessions.documents.access import findable, readable, reader_of
from office.sessions.documents.fulltext.results import (
    filter_choices,
    filters_of,
    hit_of,
    wider_search,
)
from office.sessions.documents.fulltext.search import Filters, PageMatch, find
from office.text.similarity.questions import read_question

PARAGRAPH_START = 120  # characters by which the tablet finds the quoted paragraph


def office_search(request: PageRequest) -> Response:
    question, allowed = read_question(request.query.get("q", "")), findable(reader_of(request))
    try:
        (found, capped), error = _search(request, question, allowed), None
    except UserError as wrong:
        found, capped, error = [], False, wrong
    one_session = request.query.get("scope", "session") == "session"
    outlines = {} if one_session else known_outlines(request.site, request.user)
    no_pages = not any(isinstance(match, PageMatch) and match.close for match in found)
    return render(
        request,
        "library/search.html",
        200,
        question=question,
        rows=[_result(request, question, match, outlines) for match in found],
        capped=capped,
        wider=wider_search(request, allowed) if question.words and no_pages and not error else None,
        asked=request.query,
        choices=filter_choices(request, allowed),
        refusal=error,
    )


def own_search(request: PageRequest) -> Response:
    """Show a delegate's search page. Its links lead only to pages that a PIN opens."""
    question = read_question(request.query.get("q", ""))
    found, _ = _search(request, question, readable(reader_of(request)))
    rows = []
    for match in found:
        row, status_path = _result(request, question, match, {}), ""
        if isinstance(match, PageMatch):
            path = f"/tablet?session={match.session}&version={match.version}&page={match.page}"
        else:
            path = f"{MY_ACTS}/{match.act.key}#{match.passage.anchor}"
            status_path = f"{MY_ACTS}/{match.act.key}?{match.grounds_query}"
        rows.append(replace(row, hit=replace(row.hit, path=path, status_path=status_path)))
    return render(request, "library/own_search.html", question=question, rows=rows)


@json_errors
def tablet_search(request: PageRequest) -> Response:
    """Return the tablet's search results as JSON.

    It finds only what is issued, whoever asks. Released tablets expect nothing but pages in `hits`.
    """
    question = read_question(request.query.get("q", ""))
    found, capped = _search(request, question, readable(reader_of(request)))
    hits, passages = [], []
    for rank, match in enumerate(found):
        quote = match.text if isinstance(match, PageMatch) else match.quote
        snippet = question.highlight(question.snippet(quote))
        common = {"rank": rank, "close": match.close, "snippet": snippet}
        if isinstance(match, PageMatch):
            names = "document", "version", "page", "title", "session", "item", "kind"
            hits.append({name: getattr(match, name) for name in names} | common)
        else:
            passages.append(_passage_json(screen_language(request), match) | common)
    answer = {"hits": hits, "passages": passages, "capped": capped}
    return json_response(answer | {"too_long": True} if question.too_long else answer)


def _search(
    request: PageRequest, question: Question, allowed: ColumnElement[bool]
) -> tuple[list[ActMatch | PageMatch], bool]:
    """Return the matching acts and pages, and whether the pages were capped.

    With any filter but that on sessions, only documents are searched.
    """
    filters = filters_of(request)
    with request.site.office.connect() as connection:
        pages = find(connection, parse(question.text), allowed, filters)
    matches = find_acts(request, question) if filters == Filters(sessions=filters.sessions) else []
    return merge(question, matches, pages.places), pages.capped


def _result(
    request: PageRequest,
    question: Question,
    match: ActMatch | PageMatch,
    outlines: Mapping[int, Outline],
) -> Result:
    if isinstance(match, ActMatch):
        return Result("library.act", match.hit(request.user.language))
    hit = hit_of(request.user.language, question.text, match)
    if match.session in outlines:
        hit = replace(hit, origin=joined(hit.origin, distinct_names(outlines)[match.session]))
    return Result(f"documents.kind_{match.kind}", hit)


def _passage_json(language: str, match: ActMatch) -> dict[str, object]:
    act, passage, hit = match.act, match.passage, match.hit(language)
    return {
        "key": act.key,
        "anchor": passage.anchor,
        "paragraph": passage.text.split("\n")[passage.paragraph][:PARAGRAPH_START],
        "name": act_name(language, act),
        "title": act.title,
        "issuer": act.issuer,
        "place": hit.place,
        "status": hit.status,
        "provision": match.grounds,
    }
