"""What every template of the dossiers has at hand."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.documents.dossiers import paths
from office.kit.rendering import show

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def show_page(ask: Ask, name: str, /, **values: Any) -> Response:
    """Answer with a template of this slice; with 400 if it tells of a `refusal`."""
    status = 400 if values.get("refusal") else 200
    return show(ask, f"dossiers/{name}.html", status, paths=paths, **values)
