"""An act's text for delegates, whom a PIN does not let into the office's pages."""

from functools import partial

from msgspec import to_builtins
from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.decisions.library.acts import Act, grounds_key, load_acts
from office.decisions.library.grounds import Audience, Grounds, load_grounds
from office.decisions.library.search import labels
from office.decisions.library.search.access import findable_passages
from office.decisions.library.sections import section_anchor
from office.decisions.library.tables import passages
from office.decisions.library.texts import load_text
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.search.sources import joined
from office.kit.shortcuts import or_404
from office.sessions.documents.compare.clauses import Place

MY_ACTS = "/my/acts"


def own_act(request: PageRequest) -> Response:
    language = request.user.language
    grounds = _grounds(request, language) if "grounds" in request.query else None
    return render(
        request, "library/own_act.html", act=_describe(request, language), grounds=grounds
    )


@json_errors
def tablet_act(request: PageRequest) -> Response:
    if "grounds" in request.query:
        return json_response(to_builtins(_grounds(request, screen_language(request))))
    only = request.query.get("section", "")
    return json_response(_describe(request, screen_language(request), only))


def screen_language(request: PageRequest) -> str:
    language = request.query.get("language", "")
    return language if language in LANGUAGES else request.user.language


def _may_read(request: PageRequest, key: str) -> bool:
    query = select(passages.c.act).where(passages.c.act == key, findable_passages(request))
    return request.db.scalar(query.limit(1)) is not None


def _get_act(request: PageRequest) -> Act:
    """Return the act in the path, or raise NotFound if the user may not read it."""
    key = request.path["key"].replace("\0", "")
    acts = load_acts(request.db, [key], request.today) if _may_read(request, key) else {}
    return or_404(acts.get(key))


def _grounds(request: PageRequest, language: str) -> Grounds:
    """Load the grounds that the query asks for, quoting only acts that the user may read."""
    audience = Audience(
        language,
        lambda key, excerpt: f"{MY_ACTS}/{key}#{section_anchor(excerpt.section)}",
        may_read=partial(_may_read, request),
    )
    act = _get_act(request)
    return load_grounds(request.db, act, request.query["grounds"], audience)


def _describe(request: PageRequest, language: str, only: str = "") -> dict[str, object]:
    """Return the act with all its sections, or `only` the one with that anchor."""
    act = _get_act(request)
    sections = load_text(request.db, act.key)
    force, key = act.force(), act.key
    territory = act.territory and text(language, "life.territory", territory=act.territory)
    return {
        "name": labels.act_name(language, act),
        "title": act.title,
        "issuer": joined(labels.act_origin(act), territory),
        "status": labels.status_label(language, act),
        "changes": [
            {"key": relation.source, "label": labels.change_label(language, relation)}
            for relation in (*reversed(force.changes), *force.doubts)
            if key in relation.meant
        ],
        "sections": [
            {
                "anchor": section_anchor(position),
                "article": section.article,
                "status": labels.article_label(language, act, section.article, section.annex),
                "grounds": grounds_key(Place(section.article), section.annex),
                "paragraphs": section.paragraphs,
            }
            for position, section in enumerate(sections)
            if only in ("", section_anchor(position))
        ],
    }
