"""An act's text for delegates, whom a PIN does not let into the office's pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.search.sources import joined
from office.kit.shortcuts import or_404
from office.library.acts import load_acts
from office.library.search import labels
from office.library.search.access import findable_passages
from office.library.sections import section_anchor
from office.library.tables import passages
from office.library.texts import load_text

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

MY_ACTS = "/my/acts"


def own_act(request: PageRequest) -> Response:
    return render(request, "library/own_act.html", act=_describe(request, request.user.language))


@json_errors
def tablet_act(request: PageRequest) -> Response:
    only = request.query.get("section", "")
    return json_response(_describe(request, screen_language(request), only))


def screen_language(request: PageRequest) -> str:
    """A tablet keeps its language on the device."""
    language = request.query.get("language", "")
    return language if language in LANGUAGES else request.user.language


def _describe(request: PageRequest, language: str, only: str = "") -> dict[str, object]:
    """Return the act with all its sections, or `only` the one with that anchor."""
    named = passages.c.act == request.path["key"].replace("\0", "")
    query = select(passages.c.act).where(named, findable_passages(request)).limit(1)
    with request.site.office.connect() as connection:
        key = or_404(connection.scalar(query))
        act = or_404(load_acts(connection, [key], request.today).get(key))
        sections = load_text(connection, key)
    force = act.force()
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
                "paragraphs": section.paragraphs,
            }
            for position, section in enumerate(sections)
            if only in ("", section_anchor(position))
        ],
    }
