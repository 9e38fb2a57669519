"""The rules of an import, as data: its tables, their columns, and the words for both."""

from __future__ import annotations

from difflib import get_close_matches
from functools import cached_property

from msgspec import Struct

from office.kit.tables.problems import Unreadable
from office.kit.tables.words import first_said, plain, says, spoken, unbracketed

LONGEST_HEADING = 120


class Table(Struct, frozen=True, kw_only=True, dict=True, forbid_unknown_fields=True):
    """One kind of table. Patterns are for `words.says`; a field `order` is the row's number."""

    names: tuple[str, ...]  # of its sheet
    columns: dict[str, tuple[str, ...]] = {}  # each field's headings, a template's first
    needed: tuple[str, ...] = ()  # the first tells one record from another
    instead: dict[str, str] = {}  # a field that can stand for a needed one
    title: str = ""  # pattern of a sheet's name or a caption that announces it
    part: str = ""  # pattern of a sheet that holds a part of it
    foreign: str = ""  # pattern of a look-alike that is something else
    hints: dict[str, str] = {}  # patterns of further headings, tried in order
    shapes: dict[str, str] = {}  # how a field is known without a heading; see `guessing`
    sought: dict[str, str] = {}  # looked for by shape unless it is there, or this other field
    marks: dict[str, str] = {}  # patterns of headings that are asked about if ticks stand below
    ignored: str = ""  # pattern of headings that only resemble one of these
    shared: tuple[str, ...] = ()  # merged downwards, these hold for every row
    joined: dict[str, str] = {}  # may take several columns, put together with this
    unnamed: bool = False  # known by its headings alone, too
    example: dict[str, str] = {}  # what a template's example row says
    most: int = 2000

    @cached_property
    def headings(self) -> dict[str, str]:
        known = [(name, field) for field, names in self.columns.items() for name in (field, *names)]
        short = {plain(unbracketed(name)): field for name, field in known}
        return short | {plain(name): field for name, field in known}

    def exact(self, heading: str) -> str | None:
        return self.headings.get(plain(heading)) or self.headings.get(plain(unbracketed(heading)))

    def field_of(self, heading: str) -> str | None:
        """Return the field that a heading means, however it is spelt."""
        if len(heading) > LONGEST_HEADING:
            return None
        hinted = (
            None if says(self.ignored, heading) else first_said(self.hints, unbracketed(heading))
        )
        return self.exact(heading) or hinted

    def like(self, heading: str) -> str | None:
        """Return the field of which this may be the misspelt heading."""
        close = get_close_matches(plain(heading), self.headings, 1, 0.88)
        return self.headings[close[0]] if close else None

    def heading_of(self, field: str) -> str:
        return self.columns.get(field, (field,))[0]

    def check_length(self, count: int) -> None:
        if count > self.most:
            key = "office.import.table_too_long"
            raise Unreadable(key, value=self.names[0], count=count, limit=self.most)

    def missing(self, found: set[str]) -> list[str]:
        return [one for one in self.needed if not {one, self.instead.get(one)} & found]


class Schema(Struct, frozen=True, forbid_unknown_fields=True):
    """`editions` are patterns of what a number follows that grows from one file to the next."""

    tables: dict[str, Table]
    editions: tuple[str, ...] = ()
    unbroken: bool = False  # a table runs to the next headings, even if cells look like people

    def named(self, sheet: str) -> str | None:
        """Return the table whose very name a sheet has."""
        for key, table in self.tables.items():
            if says(f"^({'|'.join(map(spoken, (key, *table.names)))})$", sheet):
                return key
        return None
