"""The kinds of search source that a feature package can register, and the hits they return."""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Table

from hub.web.requests import PageRequest
from office.kit.search.rules import Query


class Hit(Struct, frozen=True):
    """An item searchable by title and text, shown only to users who may open `path`."""

    title: str
    path: str
    text: str = ""
    place: str = ""  # where the match is, such as a page or a minute; not searched
    day: date | None = None  # for "newest first"
    origin: str = ""  # such as the issuer; not searched
    status: str = ""  # not searched
    close: bool = True  # false if it is only among the nearest to a question
    duplicates: tuple[str, ...] = ()  # other paths of the same thing, whose hits are left out
    status_path: str = ""  # the page that explains `status`


class TableSearch(Struct, frozen=True):
    """The rows of a table with an integer `id`. Every `change` keeps their index current."""

    label: str  # the catalogue key for this kind of result
    table: Table
    hit: Callable[[Any], Hit]  # takes a row; omit anything that some of its readers may not see
    visible: Callable[[PageRequest], ColumnElement[bool]]  # the rows that the user may find


class ListSearch(Struct, frozen=True):
    """Up to a few thousand items outside the office's tables, scanned in every search."""

    label: str
    hits: Callable[[PageRequest], Iterable[Hit]]  # everything that the user may find


class OwnSearch(Struct, frozen=True):
    """A source with its own index. `index` calls its indexers for the rows of their tables."""

    label: str
    find: Callable[[PageRequest, Query], tuple[list[Hit], bool]]  # and whether there may be more
    indexers: Mapping[Table, Callable[[Connection, object], None]]
    ranked: bool = False  # its hits keep their order, and need not have every word


Source = TableSearch | ListSearch | OwnSearch


def joined(*parts: str | None) -> str:
    return " · ".join(filter(None, parts))
