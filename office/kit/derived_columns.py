"""Derived columns that let SQLite and PostgreSQL sort and search Vietnamese text.

SQLite has no Vietnamese collation, and PostgreSQL's depends on the installation. A key made of
digits sorts the same everywhere, and keeps the work in the database instead of the hub's process.
"""

import re
from collections.abc import Mapping
from functools import partial
from typing import Any

from sqlalchemy import Column, Table, Text

from hub.meeting.sitting.names import given, sort_key
from office.kit.imports.draft import identity_of
from office.kit.tabular.words import normalize_text

SORT_KEY_LENGTH = 80  # leading characters that count for sorting


def text_key(text: str) -> str:
    """Return a sort key: letters first (a ă â … d đ), then tones. `Tổ 2` precedes `Tổ 10`."""
    padded = re.sub(r"[0-9]+", lambda number: number[0].zfill(8), text[:SORT_KEY_LENGTH])
    letters, tones, _ = sort_key(padded)[1]
    ranks = (
        20 + rank if rank else 2 + "0123456789".find(character or " ")
        for rank, character in letters
    )
    return text and "".join(f"{rank:02}" for rank in ranks) + "00" + "".join(map(str, tones))


def name_key(name: str) -> str:
    return text_key(given(name)) + text_key(name)


def text_column(name: str, *, index: bool = False) -> Column[str]:
    return Column(name, Text, nullable=False, index=index)


def text_columns(*names: str) -> list[Column[str]]:
    return [text_column(name) for name in names]


def order_column(source: str, *, person: bool = False) -> Column[str]:
    """Return the column `<source>_order`, which a list sorts by in place of `source`."""
    key = name_key if person else text_key
    info = {"derive": lambda row: key(row[source])}
    return Column(f"{source}_order", Text, nullable=False, info=info)


def words_column(*sources: str) -> Column[str]:
    info = {"derive": lambda row: " " + normalize_text(" ".join(row[source] for source in sources))}
    return Column("words", Text, nullable=False, info=info)


def identity_column(*sources: str) -> Column[str]:
    """Return the column `identity`, which imports use to detect duplicates.

    It holds a hash of the `sources` columns, ignoring case and punctuation.
    """
    derive = partial(identity_of, sources)  # no lambda: it is sent to a child process
    info = {"derive": derive, "named_by": sources}
    return Column("identity", Text, nullable=False, index=True, info=info)


def derived_values(table: Table, row: Mapping[Any, Any]) -> dict[str, str]:
    """Compute the derived columns of a complete row. Write them with every insert and update."""
    return {
        column.name: column.info["derive"](row) for column in table.c if "derive" in column.info
    }


def empty_text_values(table: Table) -> dict[str, Any]:
    return {
        column.name: ""
        for column in table.c
        if not column.nullable and column.type.python_type is str and column.name != "workspace"
    }
