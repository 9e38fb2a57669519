"""What a slice lets people find."""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Table

from hub.web.asking import Ask
from office.kit.search.rules import Query


class Hit(Struct, frozen=True):
    """Something to be found by its title and text; shown only to those who may open `path`."""

    title: str
    path: str
    text: str = ""
    place: str = ""  # where the words stand, such as a page or a minute; not searched
    day: date | None = None  # for "newest first"


class TableSearch(Struct, frozen=True):
    """The rows of a table with an integer `id`. Every `change` keeps their index current."""

    label: str  # a key of the words: what one result is called
    table: Table
    hit: Callable[[Any], Hit]  # of a row; leave out what any of its readers may not see
    visible: Callable[[Ask], ColumnElement[bool]]  # the rows that the visitor may find


class ListSearch(Struct, frozen=True):
    """A few thousand things outside the office's tables, looked through at every search."""

    label: str
    hits: Callable[[Ask], Iterable[Hit]]  # all that the visitor may find


class OwnSearch(Struct, frozen=True):
    """A slice that searches by itself; `index` calls it for the rows of its tables."""

    label: str
    find: Callable[[Ask, Query], tuple[list[Hit], bool]]  # and whether there may be more
    indexers: Mapping[Table, Callable[[Connection, object], None]]


Source = TableSearch | ListSearch | OwnSearch


def joined(*facts: str | None) -> str:
    """Return those of some facts that are there as the text of a hit."""
    return " · ".join(filter(None, facts))
