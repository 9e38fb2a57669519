"""Paginate lists and build their URLs."""

from collections.abc import Sequence
from math import ceil
from typing import TYPE_CHECKING
from urllib.parse import parse_qsl, urlencode

from office.kit.formats import parse_id

if TYPE_CHECKING:
    from portal.kit.requests import PortalRequest

SIZE = 20


class Paged[Row]:
    """The requested page of a list. A number beyond the end gives the last page."""

    def __init__(self, request: PortalRequest, rows: Sequence[Row], size: int = SIZE) -> None:
        self.total = len(rows)
        self.pages = max(1, ceil(len(rows) / size))
        self.page = min(parse_id(request.query.get("page", "")) or 1, self.pages)
        self.rows = rows[(self.page - 1) * size : self.page * size]
        self.earlier = url_with(request, page=self.page - 1) if self.page > 1 else ""
        self.later = url_with(request, page=self.page + 1) if self.page < self.pages else ""


def url_with(request: PortalRequest, **changes: object) -> str:
    """Return the current URL with parameters set, or removed if empty. `page` resets to 1."""
    path, _, query = request.url.partition("?")
    unchanged = [pair for pair in parse_qsl(query) if pair[0] not in ("page", *changes)]
    parameters = [(name, value) for name, value in (*unchanged, *changes.items()) if value]
    return f"{path}?{urlencode(parameters)}".rstrip("?")
