"""Styles, scripts and pictures of the parts: `portal/NAME/static/FILE` is `/static/NAME/FILE`."""

from __future__ import annotations

import mimetypes
import re
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from starlette.responses import Response

from hub.meeting.base import Refused
from hub.web.rendering import STATIC, STYLE
from hub.web.security import YEAR

if TYPE_CHECKING:
    from portal.kit.visit import Visit

ROOT = Path(__file__).parents[1]
# Each is served as one sheet, after the tokens.
SHEETS = {
    "kit/portal.css": ("kit/public.css", "kit/feedback.css"),
    "council/portal.css": ("kit/public.css", "council/frame.css", "council/teasers.css"),
}


def folders(name: str) -> dict[str, Path]:
    return {it.parent.name: it for it in sorted(ROOT.glob(f"*/{name}"))}


@cache
def versioned(name: str) -> str:
    """Return the address of a file; it changes with the content, so browsers may keep it."""
    return f"/static/{name}?{sha256(content_of(name)).hexdigest()[:12]}"


def static(visit: Visit) -> Response:
    name = f"{visit.path['part']}/{visit.path['file']}"
    if name not in SHEETS and name not in _files():
        raise Refused("doors.no_page")
    lasting = f"max-age={YEAR}, immutable" if visit.url == versioned(name) else "no-cache"
    headers = {"cache-control": lasting, "service-worker-allowed": "/"}
    return Response(content_of(name), headers=headers, media_type=mimetypes.guess_type(name)[0])


def content_of(name: str) -> bytes:
    return _styles(name) if name in SHEETS else _files()[name].read_bytes()


@cache
def _files() -> dict[str, Path]:
    found = {f"kit/{it.name}": it for it in STATIC.glob("icon*")}
    for part, folder in folders("static").items():
        files = (it for it in folder.rglob("*") if it.is_file())
        found |= {f"{part}/{it.relative_to(folder)}": it for it in files}
    return found


@cache
def _styles(name: str) -> bytes:
    """One sheet saves a slow line two requests, and the dark theme needs no script in it."""
    sheets = STYLE / "tokens.css", *(_files()[it] for it in SHEETS[name])
    whole = re.sub(r"(?s)/\*.*?\*/", "", "".join(it.read_text("utf-8") for it in sheets))
    whole = re.sub(r'\[data-theme="hall"\] \{[^}]*\}', "", whole)
    dark = r"@media screen and (prefers-color-scheme: dark){:root\1}"
    whole = re.sub(r'\[data-theme="dark"\] (\{[^}]*\})', dark, whole)
    return re.sub(r"\s*([;{}])\s*", r"\1", re.sub(r"\s+", " ", whole)).encode()
