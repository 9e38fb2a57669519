"""The search page, whose results can be narrowed by kind, year and term of office."""

import re
from collections import Counter
from functools import partial
from urllib.parse import urlencode

from starlette.responses import Response

from office.kit.search.rules import clean_query
from office.text.similarity.questions import read_question
from portal.council.entry import Entry
from portal.council.layout import render_page
from portal.council.paging import Paged, url_with
from portal.finder import feed
from portal.finder.answers import find_answers
from portal.finder.index import MOST_OF_A_PART, kind_label
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.kit.spelling import Search
from portal.opendata.responses import data_page

_CODE = re.compile(r"(?:(?:[ĐD]T|YK)\W*)?(?:[0-9][ .-]?){7,}", re.IGNORECASE)  # of anything sent


def search(request: PortalRequest) -> Response:
    """Show one page of results, with the counts for each filter.

    A query that looks like a tracking code, and finds nothing close, is redirected to the look-up.
    """
    raw_value, kind, year, term = (
        clean_query(request.query.get(value, "")) for value in ("q", "kind", "year", "term")
    )
    sought = Search(raw_value)
    question = read_question(request.query.get("q", ""))
    every, cut, nearest = find_answers(request, question)
    if nearest and _CODE.fullmatch(raw_value):
        return request.redirect(f"/look-up?{urlencode({'code': raw_value})}")
    hits = [entry for entry in every if term in ("", entry.term)]
    of_kind = [entry for entry in hits if kind in ("", entry.kind)]
    return render_page(
        request,
        "finder/page.html",
        typed=raw_value,
        feed=feed.path_of(sought.query) if sought.query.phrases else "",
        most=MOST_OF_A_PART if cut else 0,
        nearest=nearest,
        too_long=question.too_long,
        loose=len(sought.query.phrases) > 1,
        paged=Paged(request, [entry for entry in of_kind if year in ("", _year(entry))]),
        kinds=Counter(entry.kind for entry in hits if year in ("", _year(entry))),
        years=Counter(map(_year, of_kind)),
        terms=Counter(
            entry.term for entry in every if kind in ("", entry.kind) and year in ("", _year(entry))
        ),
        kind_label=kind_label,
        marked=question.highlight if question.is_sentence else sought.marked,
        snippet=question.snippet if question.is_sentence else sought.snippet,
        changed=partial(url_with, request),
    )


def _year(entry: Entry) -> str:
    return str(entry.day.year) if entry.day else ""


ROUTES = [Page("/search", search, cache=5), data_page(feed.PATH, feed.feed)]
