"""The list of promises that bodies have made to the council, and one with its evidence."""

from starlette.responses import Response

from hub.errors import NotFound
from office.kit.formats import parse_id
from office.kit.tabular.words import normalize_text
from office.public.publishing.petitions.public import find_by_keys
from office.public.publishing.promises import public
from office.public.publishing.resolutions.public import resolution
from office.public.publishing.sessions.public import sessions
from portal.council.layout import render_page
from portal.council.paging import Paged, url_with
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.promises.counts import count_failures, count_promises, urgent_first

FACETS = ("body", "field", "place")


def index(request: PortalRequest) -> Response:
    promises = urgent_first(public.promises(request.db, request.now), request.today)
    held = {session.id: session for session in sessions(request.db, request.now)}
    asked = {name: request.query[name] for name in FACETS if request.query.get(name)}
    chosen = [
        promise
        for promise in promises
        if all(asked[name] in _values(promise, name) for name in asked)
    ]
    outcome = request.query.get("outcome", "")
    listed = [
        promise
        for promise in chosen
        if outcome in ("", promise.judgement(request.today).verdict, promise.outcome(request.today))
    ]
    choices = {
        name: sorted(
            {value for promise in promises for value in _values(promise, name) if value},
            key=normalize_text,
        )
        for name in FACETS
    }
    values = {
        "counts": count_promises(chosen, request.today),
        "failures": count_failures(chosen, request.today),
        "outcomes": tuple(public.Outcome),
        "paged": Paged(request, listed),
        "held": held,
    }
    values |= {"choices": choices, "total": len(promises), "changed": url_with}
    return render_page(request, "promises/every.html", 200, **values)


def show(request: PortalRequest) -> Response:
    key, now, version = request.path["key"], request.now, parse_id(request.query.get("version", ""))
    if not (promise := public.promise(request.db, key, now, version)):
        raise NotFound
    tied = ((resolution(request.db, other, now), number) for other, number in promise.articles)
    articles = [(result, number) for result, number in tied if result]
    petitions = find_by_keys(request.db, promise.petitions, now)
    held = {session.id: session for session in sessions(request.db, now)}
    versions = public.versions(request.db, key, now)
    values = {"held": held, "articles": articles, "petitions": petitions, "versions": versions}
    return render_page(request, "promises/one.html", 200, it=promise, frozen=version, **values)


def _values(promise: public.PublishedPromise, facet: str) -> tuple[str, ...]:
    return {"body": (promise.body,), "field": promise.fields, "place": promise.places}[facet]


ROUTES = [Page("/promises", index, cache=10), Page("/promises/{key}", show, cache=10)]
