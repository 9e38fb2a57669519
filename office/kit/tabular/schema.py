"""An import's schema: its tables, their columns and the words that identify them."""

from difflib import get_close_matches
from functools import cached_property

from msgspec import Struct

from office.kit.tabular.problems import Unreadable
from office.kit.tabular.words import (
    canonical_words,
    first_matching_key,
    normalize_text,
    search_words,
    unbracketed,
)

LONGEST_HEADING = 120


class Paragraphs(Struct, frozen=True, kw_only=True):
    """Patterns for records that are written as a report's paragraphs."""

    record: str  # matches a record; other paragraphs raise a question
    opening: str  # begins a record even without a number
    lead_in: str  # a line that begins each record listed below it
    heading: str
    reply: str  # the label of a reply to the record above
    reply_field: str


class Table(Struct, frozen=True, kw_only=True, dict=True, forbid_unknown_fields=True):
    """One kind of table. Patterns match whole words. The field `order` is the row's number."""

    names: tuple[str, ...]  # of its sheet
    columns: dict[str, tuple[str, ...]] = {}  # each field's headings, a template's first
    needed: tuple[str, ...] = ()  # required fields; the first identifies a record
    instead: dict[str, str] = {}  # a substitute for a required field
    title: str = ""  # pattern of a sheet's name or a caption that announces it
    part: str = ""  # pattern of a sheet that holds a part of it
    foreign: str = ""  # pattern of a look-alike that is something else
    hints: dict[str, str] = {}  # patterns of further headings, tried in order
    shapes: dict[str, str] = {}  # how to recognise a field without a heading
    sought: dict[str, str] = {}  # guessed by shape unless it or the mapped field is present
    marks: dict[str, str] = {}  # heading patterns that raise a question above ticks
    ticks: dict[str, str] = {}  # fields that may have a column for each value, and their pattern
    many_ticks: tuple[str, ...] = ()  # of those, the ones that may have several in a row
    beside_ticks: dict[str, str] = {}  # what a further column under such a field's name may be
    paragraphs: Paragraphs | None = None
    ignored: str = ""  # pattern of headings that only resemble one of these
    shared: tuple[str, ...] = ()  # fields whose vertically merged value applies to each row
    joined: dict[str, str] = {}  # fields that may span columns, and their separator
    unnamed: bool = False  # may be recognised by its headings alone
    example: dict[str, str] = {}  # what a template's example row says
    most: int = 2000

    @cached_property
    def headings(self) -> dict[str, str]:
        """The field for each normalized heading, with and without its part in brackets."""
        pairs = [(name, field) for field, names in self.columns.items() for name in (field, *names)]
        short = {normalize_text(unbracketed(name)): field for name, field in pairs}
        return short | {normalize_text(name): field for name, field in pairs}

    def exact(self, heading: str) -> str | None:
        return self.headings.get(normalize_text(heading)) or self.headings.get(
            normalize_text(unbracketed(heading))
        )

    def field_of(self, heading: str) -> str | None:
        if len(heading) > LONGEST_HEADING:
            return None
        hinted = (
            None
            if search_words(self.ignored, heading)
            else first_matching_key(self.hints, unbracketed(heading))
        )
        return self.exact(heading) or hinted

    def like(self, heading: str) -> str | None:
        """Return the field of which this may be the misspelt heading."""
        close = get_close_matches(normalize_text(heading), self.headings, 1, 0.88)
        return self.headings[close[0]] if close else None

    def heading_of(self, field: str) -> str:
        return self.columns.get(field, (field,))[0]

    def check_length(self, count: int) -> None:
        """Raise `Unreadable` if a file has more rows than this table allows."""
        if count > self.most:
            key = "office.import.table_too_long"
            raise Unreadable(key, value=self.names[0], count=count, limit=self.most)

    def missing(self, fields: set[str]) -> list[str]:
        """Return the required fields that are not among these, nor have a substitute there."""
        return [field for field in self.needed if not {field, self.instead.get(field)} & fields]


class Schema(Struct, frozen=True, forbid_unknown_fields=True):
    """The kinds of table that one import reads.

    `editions` are patterns that precede a number in a table's title, such as that of a session. Of
    several tables of one kind, the one with the highest number is taken to be the current one.
    """

    tables: dict[str, Table]
    editions: tuple[str, ...] = ()
    unbroken: bool = False  # a table runs to the next headings, even if cells look like people

    def named(self, sheet: str) -> str | None:
        for key, table in self.tables.items():
            if search_words(f"^({'|'.join(map(canonical_words, (key, *table.names)))})$", sheet):
                return key
        return None
