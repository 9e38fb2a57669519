"""The page of the search, narrowed by kind, year and term."""

from __future__ import annotations

import re
from collections import Counter
from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from office.kit.search.rules import tidy_query
from portal.council.frame import show_page
from portal.council.paging import Paged, changed
from portal.finder import feed
from portal.finder.index import found
from portal.kit.page import Page
from portal.kit.spelling import Search
from portal.opendata.serving import served

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.council.entry import Entry
    from portal.kit.visit import Visit

_CODE = re.compile(r"(?:[ĐD]T\W*)?(?:[0-9][ .-]?){7,}", re.IGNORECASE)  # of a report or a letter


def search(visit: Visit) -> Response:
    typed, kind, year = (tidy_query(visit.query.get(it, "")) for it in ("q", "kind", "year"))
    sought = Search(typed)
    every = found(visit, sought.query) if sought.query.phrases else []
    if not every and _CODE.fullmatch(typed):
        return visit.go(f"/look-up?{urlencode({'code': typed})}")
    hits = [it for it in every if tidy_query(visit.query.get("term", "")) in ("", it.term)]
    of_kind = [it for it in hits if kind in ("", it.kind)]
    return show_page(
        visit,
        "finder/page.html",
        typed=typed,
        feed=feed.path_of(sought.query) if sought.query.phrases else "",
        loose=len(sought.query.phrases) > 1,
        paged=Paged(visit, [it for it in of_kind if year in ("", _year(it))]),
        kinds=Counter(it.kind for it in hits if year in ("", _year(it))),
        years=Counter(map(_year, of_kind)),
        terms=Counter(it.term for it in every if kind in ("", it.kind) and year in ("", _year(it))),
        marked=sought.marked,
        snippet=sought.snippet,
        changed=partial(changed, visit),
    )


def _year(entry: Entry) -> str:
    return str(entry.day.year) if entry.day else ""


ROUTES = [Page("/search", search, cache=5), served(feed.PATH, feed.feed)]
