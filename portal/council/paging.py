"""One page of a list, and the addresses of the same list with other arguments."""

from __future__ import annotations

from math import ceil
from typing import TYPE_CHECKING, Generic, TypeVar
from urllib.parse import parse_qsl, urlencode

from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Sequence

    from portal.kit.visit import Visit

Row = TypeVar("Row")
SIZE = 20


class Paged(Generic[Row]):
    """A page beyond the end is the last one."""

    def __init__(self, visit: Visit, rows: Sequence[Row], size: int = SIZE) -> None:
        self.total, self.pages = len(rows), max(1, ceil(len(rows) / size))
        self.page = min(id_in(visit.query.get("page", "")) or 1, self.pages)
        self.rows = rows[(self.page - 1) * size : self.page * size]
        self.earlier = changed(visit, page=self.page - 1) if self.page > 1 else ""
        self.later = changed(visit, page=self.page + 1) if self.page < self.pages else ""


def changed(visit: Visit, **changes: object) -> str:
    """Return this address with some arguments set or emptied, on page 1 unless told."""
    path, _, query = visit.url.partition("?")
    kept = [it for it in parse_qsl(query) if it[0] not in ("page", *changes)]
    return f"{path}?{urlencode([it for it in (*kept, *changes.items()) if it[1]])}".rstrip("?")
