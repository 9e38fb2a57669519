"""Serve `portal/NAME/static/FILE` as `/static/NAME/FILE`."""

import mimetypes
import re
from functools import cache
from hashlib import sha256
from pathlib import Path

from starlette.responses import Response

from hub.errors import NotFound
from hub.web.rendering import STATIC, STYLE
from hub.web.security import YEAR
from portal.kit.requests import PortalRequest

ROOT = Path(__file__).parents[1]
# Each is served as one file, after the design tokens, to save requests on a slow connection.
CSS_BUNDLES = {
    "kit/portal.css": ("kit/public.css", "kit/feedback.css"),
    "council/portal.css": ("kit/public.css", "council/frame.css", "council/teasers.css"),
}


def part_folders(name: str) -> dict[str, Path]:
    return {path.parent.name: path for path in sorted(ROOT.glob(f"*/{name}"))}


@cache
def static_url(name: str) -> str:
    """Return a file's URL with a hash of its content, so that browsers can cache it."""
    return f"/static/{name}?{sha256(_read_file(name)).hexdigest()[:12]}"


def serve_static(request: PortalRequest) -> Response:
    """Serve a static file. Browsers may keep it for a year if its URL has the current hash."""
    name = f"{request.path['part']}/{request.path['file']}"
    if name not in CSS_BUNDLES and name not in _files():
        raise NotFound
    cache_control = f"max-age={YEAR}, immutable" if request.url == static_url(name) else "no-cache"
    headers = {"cache-control": cache_control, "service-worker-allowed": "/"}
    return Response(_read_file(name), headers=headers, media_type=mimetypes.guess_type(name)[0])


def _read_file(name: str) -> bytes:
    return _bundle_css(name) if name in CSS_BUNDLES else _files()[name].read_bytes()


@cache
def _files() -> dict[str, Path]:
    """Return the path of every static file by its name, such as `kit/public.css`."""
    paths = {f"kit/{path.name}": path for path in STATIC.glob("icon*")}
    for part, folder in part_folders("static").items():
        files = (path for path in folder.rglob("*") if path.is_file())
        paths |= {f"{part}/{path.relative_to(folder)}": path for path in files}
    return paths


@cache
def _bundle_css(name: str) -> bytes:
    """Join and minify a bundle. The dark theme becomes a media query, which needs no script."""
    sheets = STYLE / "tokens.css", *(_files()[path] for path in CSS_BUNDLES[name])
    css = re.sub(r"(?s)/\*.*?\*/", "", "".join(path.read_text("utf-8") for path in sheets))
    css = re.sub(r'\[data-theme="hall"\] \{[^}]*\}', "", css)
    dark = r"@media screen and (prefers-color-scheme: dark){:root\1}"
    css = re.sub(r'\[data-theme="dark"\] (\{[^}]*\})', dark, css)
    return re.sub(r"\s*([;{}])\s*", r"\1", re.sub(r"\s+", " ", css)).encode()
