"""The page of one supervision."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.rendering import show
from office.supervision.rights import asked

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = asked(connection, ask)
    return show(ask, "supervision/one.html", row=row)
