"""The list of resolutions, one of them, and its signed paper."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound
from hub.web.download import file_response
from office.decisions.library.acts import Act
from office.kit.formats import parse_id
from office.public.publishing.conclusions.public import conclusions
from office.public.publishing.petitions.public import find_by_keys
from office.public.publishing.promises.public import promises
from office.public.publishing.resolutions import public
from office.public.publishing.resolutions.comparison import passages, text_of
from office.public.publishing.sessions.public import session
from office.sessions.documents.compare.rules import merged_words
from office.sessions.documents.redaction.outbound import outbound_content
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.resolutions.articles import changed_places, parts_of, place_name, section_id
from portal.resolutions.filters import FACETS, FORCES, PARTLY, Filters
from portal.resolutions.statuses import Statuses, describe_lapses

DRAWING = {
    entry.__name__: entry
    for entry in (merged_words, text_of, changed_places, place_name, section_id)
}


def index(request: PortalRequest) -> Response:
    resolutions = public.resolutions(request.db, request.now)
    filters = Filters(request, resolutions)
    values = {
        "filters": filters,
        "paged": Paged(request, filters.found()),
        "total": len(resolutions),
    }
    return render_page(
        request, "resolutions/every.html", 200, facets=FACETS, forces=FORCES, **values
    )


def show(request: PortalRequest) -> Response:
    """Show a resolution with the status of each article.

    `?text=` shows one text without marking its changes, and `?version=` an earlier publication.
    """
    resolution = _get_resolution(request)
    values = _related(request.db, resolution, request.now)
    versions = public.versions(request.db, resolution.key, request.now)
    act = public.load_standing(request.db, resolution, request.today)
    values["fates"] = _fates(request.db, act, request.now) if act else []
    asked = request.query.get("grounds")
    values["grounds"] = (
        act and asked and public.grounds(request.db, act, asked, request.language, request.now)
    )
    values |= {"versions": versions, "frozen": parse_id(request.query.get("version", ""))}
    chosen = _text_named(request, resolution, "text")
    texts = resolution.texts[: chosen or None]
    values |= {"parts": parts_of(texts, marked=not chosen), "chosen": chosen}
    values["statuses"] = Statuses(resolution.force, act, texts)
    in_force = (text for text in reversed(resolution.texts) if text.since <= request.today)
    # No one text applies if an amendment holds only in some places, or for some time.
    is_uniform = not any(relation.area or relation.until for relation in resolution.amendments)
    values["applying"] = next(in_force, None) if resolution.force in PARTLY and is_uniform else None
    values["included"] = [text.key for text in texts if text.key]
    return render_page(request, "resolutions/one.html", 200, it=resolution, **DRAWING | values)


def _fates(connection: Connection, act: Act, now: int) -> list[tuple[str, str, str]]:
    force = act.force()
    published = public.resolutions(connection, now) if force.lapses or force.undone else ()
    return describe_lapses(force, {other.act: other.notation for other in published if other.act})


def compare(request: PortalRequest) -> Response:
    resolution = _get_resolution(request)
    linked = _linked(request.db, resolution, request.now)
    if len(texts := resolution.texts) < 2:
        raise NotFound
    sides = (
        _text_named(request, resolution, "old") or 1,
        _text_named(request, resolution, "new") or len(texts),
    )
    span = texts[min(sides) - 1 : max(sides)]
    return render_page(
        request,
        "resolutions/compare.html",
        200,
        it=resolution,
        old=span[0],
        new=span[-1],
        linked=linked,
        changed=[passage for passage in passages(span) if passage.by],
        frozen=parse_id(request.query.get("version", "")),
        **DRAWING,
    )


def _text_named(request: PortalRequest, resolution: public.PublishedResolution, name: str) -> int:
    """Return the number of the text that a query's argument names, or 0 if it names none.

    Texts count from 1, the one as issued.
    """
    if (number := parse_id(request.query.get(name, ""))) > len(resolution.texts):
        raise NotFound
    return number


def paper(request: PortalRequest) -> Response:
    resolution = _get_resolution(request)
    file, name = resolution.pdf, resolution.key
    if request.query.get("correction"):
        file = resolution.correction.pdf if resolution.correction else ""
        name = f"{name}-dinh-chinh"
    if not file:
        raise NotFound
    return file_response(
        outbound_content(request.office, request.settings, file), f"{name}.pdf", inline=True
    )


def _get_resolution(request: PortalRequest) -> public.PublishedResolution:
    version = parse_id(request.query.get("version", ""))
    if resolution := public.resolution(request.db, request.path["key"], request.now, version):
        return resolution
    raise NotFound


def _related(
    connection: Connection, resolution: public.PublishedResolution, now: int
) -> dict[str, object]:
    held = session(connection, resolution.session, now) if resolution.session else None
    item = held.item_by_id.get(resolution.item) if held else None
    promised = [
        promise for promise in promises(connection, now) if resolution.key in dict(promise.articles)
    ]
    return {
        "held": held,
        "vote": held and item and held.vote_by_id.get(item.vote),
        "promised": promised,
        "conclusions": [
            conclusion
            for conclusion in conclusions(connection, now)
            if conclusion.resolution == resolution.key
        ],
        "petitions": find_by_keys(
            connection, (key for promise in promised for key in promise.petitions), now
        ),
        "linked": _linked(connection, resolution, now),
    }


def _linked(connection: Connection, resolution: public.PublishedResolution, now: int) -> set[str]:
    """Return the keys of the related acts that are public, and so can be linked."""
    return {
        relation.key
        for relation in resolution.relations
        if public.versions(connection, relation.key, now)
    }


ROUTES = [
    Page("/resolutions", index, cache=10),
    Page("/resolutions/{key}", show, cache=10),
    Page("/resolutions/{key}/compare", compare, cache=10),
    Page("/resolutions/{key}/pdf", paper),
]
