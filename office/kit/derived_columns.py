"""Columns worked out from others, by which either database sorts and searches Vietnamese text.

SQLite has no such collation and PostgreSQL's depends on how it was installed. A key of figures
sorts alike everywhere, and the work stays in the database, away from the hub's interpreter.
"""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import Column, Text

from hub.meeting.sitting.names import given, sort_key
from office.kit.imports.draft import identity_of
from office.kit.tables.words import plain

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Table

COMPARED = 80  # letters of a text that decide its place


def text_key(text: str) -> str:
    """Letters decide first (a ă â … d đ), then tones; `Tổ 2` comes before `Tổ 10`."""
    padded = re.sub(r"[0-9]+", lambda number: number[0].zfill(8), text[:COMPARED])
    letters, tones, _ = sort_key(padded)[1]
    ranks = (20 + rank if rank else 2 + "0123456789".find(sign or " ") for rank, sign in letters)
    return text and "".join(f"{rank:02}" for rank in ranks) + "00" + "".join(map(str, tones))


def name_key(name: str) -> str:
    """People are listed by their given name."""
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
    """Return the column `words`, in which a list's search looks."""
    info = {"derive": lambda row: " " + plain(" ".join(row[it] for it in sources))}
    return Column("words", Text, nullable=False, info=info)


def identity_column(*sources: str) -> Column[str]:
    """Return the column `identity`, by which an import knows a row that it has brought before."""
    derive = partial(identity_of, sources)  # no lambda: it is sent to a child process
    info = {"derive": derive, "named_by": sources}
    return Column("identity", Text, nullable=False, index=True, info=info)


def keys_of(table: Table, row: Mapping[Any, Any]) -> dict[str, str]:
    """Return the values of these columns for a whole row; write them with every change of it."""
    return {it.name: it.info["derive"](row) for it in table.c if "derive" in it.info}


def blank(table: Table) -> dict[str, Any]:
    """Return the texts of a new row, all empty."""
    return {it.name: "" for it in table.c if not it.nullable and it.type.python_type is str}
