"""Serves the manual and the operator's pages from the hub itself, since a hall has no Internet."""

from functools import cache, partial
from pathlib import Path
from urllib.parse import urlsplit

from markupsafe import Markup
from starlette.responses import HTMLResponse, Response
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from hub.catalogue import LANGUAGES
from hub.meeting.base import Refused
from hub.web.asking import Ask, shown

PACKED = Path(__file__).resolve().parents[1] / "docs"  # where a wheel has them
DOCS = PACKED if PACKED.is_dir() else PACKED.parents[1] / "docs"
INDEX = "README"
TOO_LONG = frozenset({"protocol"})  # rendering it would hold up a vote
PICTURES = "/static/manual"


@cache
def files() -> dict[tuple[str, str], Path]:
    """Return the pages by name and language."""
    found = (*DOCS.glob("*.md"), *DOCS.glob("manual/*.md"))
    return {
        (_name(file), "vi" if file.name.endswith(".vi.md") else "en"): file
        for file in found
        if _name(file) not in TOO_LONG
    }


def _name(file: Path) -> str:
    return file.name.partition(".")[0]


@cache
def rendered(file: Path) -> tuple[str, str]:
    """Return the title and the HTML of a page."""
    from hub.web.markdown import as_html  # not loaded at a hub's start

    return as_html(file.read_text(encoding="utf-8"), partial(_address, file))


def _address(page: Path, link: str) -> str | None:
    """Return where the hub serves what a page links to, if it does."""
    parts = urlsplit(link)
    if parts.scheme or not parts.path:
        return link
    target = (page.parent / parts.path).resolve()
    if target in files().values():
        return f"/help/{_name(target)}#{parts.fragment}".removesuffix("#")
    _, among_pictures, name = parts.path.partition("pictures/")
    return f"{PICTURES}/{name}" if among_pictures else None


def show(ask: Ask) -> Response:
    """Show a page; `?part=vi` gives its bare text in that language, for a live screen."""
    part = ask.query.get("part", "")
    wanted = part if part in LANGUAGES else ask.here.language
    name = ask.path.get("page", INDEX)
    language = wanted if (name, wanted) in files() else "en"
    if (name, language) not in files():
        return ask.show("refused.html", 404, refusal=Refused("doors.no_page"))
    title, html = rendered(files()[name, language])
    # Our own pages, read without raw HTML.
    text = Markup(f'<article class="manual" lang="{language}">{html}</article>')
    if part:
        return HTMLResponse(text)
    return ask.show("manual.html", title=title, text=text, other_language=language != wanted)


class Pictures(StaticFiles):
    """The pictures of the manual and of the operator's pages."""

    def __init__(self) -> None:
        super().__init__(directory=DOCS / "pictures")
        self.all_directories = [DOCS / "manual/pictures", DOCS / "pictures"]


def picture_route() -> BaseRoute:
    """Return the route of the pictures."""
    return Mount(PICTURES, Pictures())


ROUTES = [Route(path, shown(show), methods=["GET"]) for path in ("/help", "/help/{page}")]
