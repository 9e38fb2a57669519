"""Split a list into pages. The macro `pager` of `office/parts.html` draws the links."""

from collections.abc import Sequence
from math import ceil
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import Connection, Row, Select, func, select

from hub.web.requests import PageRequest
from office.kit.formats import parse_id

PAGE_SIZE = 50
# These announce the result of an action, which the next page must not repeat.
ONE_TIME_PARAMETERS = frozenset({"done", "saved", "did", "delivered", "protected"})


class Paginator:
    """The page of `total` rows that `?page=` asks for. A number beyond the end gives the last.

    `first` is the number that the list's addresses give its first page. `path` is needed where the
    list also answers a POST to another address.
    """

    def __init__(
        self,
        request: PageRequest,
        total: int,
        size: int = PAGE_SIZE,
        *,
        first: int = 1,
        path: str = "",
    ) -> None:
        self.total = total
        self.size = size
        self.pages = max(1, ceil(total / size))
        requested = parse_id(request.query.get("page", "")) - first + 1
        self.number = min(max(requested, 1), self.pages)
        self.offset = (self.number - 1) * size
        self.end = min(self.offset + size, total)
        self._first = first
        self._path = path
        self._query = {
            name: value for name, value in request.query.items() if name not in ONE_TIME_PARAMETERS
        }

    def url(self, number: int) -> str:
        """Return the address of a page with the same filters, or "" if there is no such page."""
        if not 1 <= number <= self.pages:
            return ""
        return f"{self._path}?{urlencode({**self._query, 'page': number - 1 + self._first})}"

    def slice[T](self, rows: Sequence[T]) -> Sequence[T]:
        return rows[self.offset : self.end]


def paginate(
    connection: Connection,
    request: PageRequest,
    query: Select[*tuple[Any, ...]],
    size: int = PAGE_SIZE,
    *,
    first: int = 1,
    path: str = "",
) -> tuple[Sequence[Row[*tuple[Any, ...]]], Paginator]:
    """Count an ordered query, and return the rows of the requested page with their paginator."""
    rows = None if "page" in request.query else connection.execute(query.limit(size)).all()
    if rows is not None and len(rows) < size:  # most lists are short, and need no count
        return rows, Paginator(request, len(rows), size, first=first, path=path)
    count = select(func.count()).select_from(query.order_by(None).subquery())
    paginator = Paginator(request, connection.scalar(count) or 0, size, first=first, path=path)
    if rows is None:
        rows = connection.execute(query.offset(paginator.offset).limit(size)).all()
    return rows, paginator
