"""The HTML page that loads a live screen's script bundle, and the bundle's static files."""

import json
from html import escape
from importlib.resources import files
from pathlib import Path

from msgspec import Struct
from starlette.responses import HTMLResponse, Response
from starlette.types import Scope

from hub.catalogue import text
from hub.web.page_owner import Owner
from hub.web.rendering import owner_script, static_url
from hub.web.static_files import CachedFiles


class Bundle(Struct, frozen=True):
    """A screen's build manifest."""

    build: str
    script: str
    style: str | None = None


def bundle_dir(screen: str) -> Path:
    """Return the bundle directory of a screen's package."""
    return Path(str(files(screen))) / "static" / "bundle"


def load_bundle(screen: str) -> Bundle:
    """Return the built bundle of a screen's package."""
    manifest = json.loads((bundle_dir(screen) / "manifest.json").read_text(encoding="utf-8"))
    return Bundle(**manifest)


def entry_bundle(screen: str, entry: str) -> Bundle:
    """Return the bundle of a further page of a screen's package."""
    script, style = (next(bundle_dir(screen).glob(f"{entry}-*.{kind}")) for kind in ("js", "css"))
    return Bundle(load_bundle(screen).build, script.name, style.name)


class BundleFiles(CachedFiles):
    """Serves a bundle. File names contain a content hash, so they can be cached for ever."""

    def is_versioned(self, file: Path, query: str) -> bool:
        return True

    async def get_response(self, path: str, scope: Scope) -> Response:
        """Serve a file, except for manifests and source maps."""
        is_hidden = path.endswith((".json", ".map"))
        return await super().get_response("not-there" if is_hidden else path, scope)


# Browser translation replaces text nodes, which would freeze the clock, the ballot and the result.
PAGE = """<!doctype html>
<html lang="{language}"{theme} translate="no">
<head>
<meta charset="utf-8">
<meta name="google" content="notranslate">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<link rel="icon" href="{icon}">
{style}{owner}<script type="module" src="{script}"></script>
</head>
<body data-session="{session}" data-screen="{kind}" data-build="{build}"{more}>
<div id="screen"></div>
<noscript>{no_script}</noscript>
</body>
</html>
"""


def _stylesheet_link(screen: str, style: str | None) -> str:
    return f'<link rel="stylesheet" href="/static/{screen}/{style}">\n' if style else ""


def _data_attributes(**data: str) -> str:
    """Format the non-empty values as `data-` attributes."""
    return "".join(f' data-{name}="{escape(value)}"' for name, value in data.items() if value)


def screen_page(
    screen: str,
    kind: str,
    session: str,
    language: str,
    theme: str,
    bundle: Bundle | None = None,
    owner: Owner | None = None,
    **data: str,
) -> HTMLResponse:
    """Return a live screen's page. It contains no data of the sitting.

    `session` is the requested session. `data` may hold the `room`, the session `served` (for links
    to the office), the `origin` at which phones reach the hub, the demonstration's `start` page,
    and whether the desk `enrols`.
    """
    bundle = bundle or load_bundle(screen)
    page = PAGE.format(
        language=language,
        theme=f' data-theme="{theme}"' if theme else "",
        title=text(language, f"live.title_{kind}"),
        icon=static_url("icon.svg"),
        style=_stylesheet_link(screen, bundle.style),
        owner=owner_script(owner) if owner else "",
        script=f"/static/{screen}/{bundle.script}",
        session=session,
        kind=kind,
        build=bundle.build,
        more=_data_attributes(**data, owner=owner.tag if owner else ""),
        no_script=text(language, "live.no_script"),
    )
    return HTMLResponse(page, headers={"Cache-Control": "no-store"})
