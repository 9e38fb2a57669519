"""The book of promises, and one promise with its evidence."""

from __future__ import annotations

from itertools import chain
from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.publishing.petitions.public import named
from office.publishing.promises import public
from office.publishing.resolutions.public import resolution
from office.publishing.sessions.public import sessions
from portal.council.frame import show_page
from portal.council.paging import Paged, changed
from portal.kit.page import Page
from portal.promises.counting import counted, urgent_first

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit

FACETS = ("body", "field", "place")


def every(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        found = urgent_first(public.promises(connection, visit.now))
        held = {it.id: it for it in sessions(connection, visit.now)}
    asked = {name: visit.query[name] for name in FACETS if visit.query.get(name)}
    chosen = [it for it in found if all(asked[name] in _values(it, name) for name in asked)]
    outcome = visit.query.get("outcome", "")
    listed = [it for it in chosen if outcome in ("", it.outcome(visit.today))]
    choices = {
        name: sorted({value for it in found for value in _values(it, name) if value}, key=plain)
        for name in FACETS
    }
    values = {"counts": counted(chosen, visit.today), "paged": Paged(visit, listed), "held": held}
    values |= {"choices": choices, "total": len(found), "changed": changed}
    return show_page(visit, "promises/every.html", 200, **values)


def one(visit: Visit) -> Response:
    key, now, version = visit.path["key"], visit.now, id_in(visit.query.get("version", ""))
    with visit.office.connect() as connection:
        if not (it := public.promise(connection, key, now, version)):
            raise Refused("doors.no_page")
        tied = ((resolution(connection, other, now), number) for other, number in it.articles)
        articles = [(found, number) for found, number in tied if found]
        petitions = named(connection, it.petitions, now)
        held = {one.id: one for one in sessions(connection, now)}
        versions = public.versions(connection, key, now)
    elsewhere = [*(one.tasks for one, _ in articles), *(one.tasks for one in petitions)]
    tasks = it.tasks if version else public.with_words(it.tasks, chain(*elsewhere))
    values = {"held": held, "articles": articles, "petitions": petitions, "versions": versions}
    return show_page(visit, "promises/one.html", 200, it=it, tasks=tasks, frozen=version, **values)


def _values(it: public.Promise, facet: str) -> tuple[str, ...]:
    return {"body": (it.body,), "field": it.fields, "place": it.places}[facet]


ROUTES = [Page("/promises", every, cache=10), Page("/promises/{key}", one, cache=10)]
