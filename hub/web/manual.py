"""Serves the manual and its search from the hub itself, since a hall has no Internet."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, partial
from pathlib import Path
from threading import Lock

from markupsafe import Markup
from starlette.responses import HTMLResponse, Response
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound, UserError
from hub.web.manual_contents import (
    DOCS,
    INDEX,
    navigation,
    page_file,
    page_files,
    page_language,
    resolve_link,
)
from hub.web.rendering import templates
from hub.web.requests import PageRequest, get_endpoint

PICTURES = "/static/manual"
MAX_QUESTION = 600
WAIT_SECONDS = 8  # a live screen gives up after ten
_lock = Lock()


@contextmanager
def _one_at_a_time() -> Iterator[None]:
    """Let only one thread render or search, however many people ask during a vote."""
    if not _lock.acquire(timeout=WAIT_SECONDS):
        raise UserError("doors.busy")
    try:
        yield
    finally:
        _lock.release()


@cache
def render_file(file: Path, language: str) -> tuple[str, str]:
    """Return the title and the HTML of a page, with links for a reader of `language`."""
    from hub.web.markdown import as_html  # not loaded at a hub's start

    resolve = partial(
        resolve_link, file, language=language, pages="/help/{}", pictures=PICTURES + "/{}"
    )
    return as_html(file.read_text(encoding="utf-8"), resolve)


def manual_page(request: PageRequest) -> Response:
    """Show a page, or the results for `?q=`. `?part=vi` leaves out the frame, for a live screen."""
    part = request.query.get("part", "")
    language = part if part in LANGUAGES else request.user.language
    name = request.path.get("page", INDEX)
    question = request.query.get("q", "").strip()[:MAX_QUESTION]
    if (name, "en") not in page_files():
        return request.render("refused.html", 404, refusal=NotFound())
    with _one_at_a_time():
        values = _results(question, language) if question else _page(name, language)
        values.update(name=name, question=question, navigation=navigation(language))
    if part:
        template = templates().get_template("doors/manual_panel.html")
        return HTMLResponse(template.render(values, t=partial(text, language)))
    return request.render("manual.html", 200, **values)


def _page(name: str, language: str) -> dict[str, object]:
    file = page_file(name, language)
    title, html = render_file(file, language)
    # Our own pages, read without raw HTML.
    article = Markup(f'<article class="manual" lang="{page_language(file)}">{html}</article>')
    return {"title": title, "text": article, "other_language": page_language(file) != language}


def _results(question: str, language: str) -> dict[str, object]:
    from hub.web.manual_search import manual_index  # not loaded at a hub's start

    results = manual_index().search(question, language)
    template = templates().get_template("doors/manual_results.html")
    html = template.render(results=results, language=language, t=partial(text, language))
    return {"title": question, "text": Markup(html), "other_language": False}


def picture_route() -> BaseRoute:
    """Return the route of the pictures."""
    return Mount(PICTURES, StaticFiles(directory=DOCS / "pictures"))


ROUTES = [
    Route(path, get_endpoint(manual_page), methods=["GET"]) for path in ("/help", "/help/{page}")
]
