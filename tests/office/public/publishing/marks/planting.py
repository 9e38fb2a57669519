"""Finds the free texts of the hub's commands and events and of the office's tables, and marks them.

A field is named `Class.field` in the hub and `table.column` in the office.
"""

import json
import re
from collections.abc import Iterable, Iterator
from enum import Enum
from functools import cache
from hashlib import sha256
from string import ascii_lowercase
from typing import NamedTuple

from msgspec import Struct, inspect
from msgspec.structs import replace
from sqlalchemy import JSON, Column, Connection, Table, Text, literal_column, select

from office.kit.database.migrate import load_metadata
from office.kit.database.tables import changed_rows
from tests.office.public.citizen_inbox.declared import KEYS, text_columns
from tests.office.public.publishing.marked import HUB_KEYS, Scene

MARK = re.compile("zq[a-z]{8}")
_HUB_KEYS = frozenset(HUB_KEYS.split())
FILE_NAME = re.compile(r"\.[a-z]{3,4}$")


class Planted(NamedTuple):
    field: str
    scene: Scene


PLANTED: dict[str, Planted] = {}  # by mark


def mark(field: str, scene: Scene = Scene.OPEN) -> str:
    """Return a field's own word. It is short, so that it survives narrow cells and file names."""
    digest = sha256(f"{field} {scene}".encode()).digest()
    word = "zq" + "".join(ascii_lowercase[byte % 26] for byte in digest[:8])
    PLANTED[word] = Planted(field, scene)
    return word


def marks_in(content: bytes) -> set[Planted]:
    """Return the marks in these bytes, also in capitals and in UTF-16."""
    words = MARK.findall(content.replace(b"\0", b"").lower().decode("latin-1"))
    return {PLANTED[word] for word in words if word in PLANTED}


def hub_fields(*kinds: type) -> set[str]:
    """Return the free-text fields of these commands or events, and of all that they hold."""
    found: dict[type, list[str]] = {}

    def holds_text(kind: inspect.Type) -> bool:
        if isinstance(kind, inspect.StructType):
            if kind.cls not in found:
                found[kind.cls] = []
                found[kind.cls] = [it.name for it in kind.fields if holds_text(it.type)]
            return False
        inner = [holds_text(it) for it in _inner_types(kind)]
        return any(inner) or isinstance(kind, inspect.StrType | inspect.AnyType)

    for kind in inspect.multi_type_info(kinds):
        holds_text(kind)
    named = (f"{cls.__name__}.{name}" for cls, names in found.items() for name in names)
    return {field for field in named if not _is_key(field)}


def _inner_types(kind: inspect.Type) -> Iterator[inspect.Type]:
    yield from (*getattr(kind, "types", ()), *getattr(kind, "item_types", ()))
    yield from (it.type for it in getattr(kind, "fields", ()))
    for name in ("type", "item_type", "value_type"):
        if inner := getattr(kind, name, None):
            yield inner


def _is_key(field: str) -> bool:
    return field in _HUB_KEYS or field.partition(".")[2] in _HUB_KEYS


def with_marks[T](value: T, scene: Scene, field: str = "") -> T:
    """Return a command or plan in which each free text that is not empty has its field's mark."""
    if isinstance(value, Struct):
        kind = type(value).__name__
        own = {it: getattr(value, it) for it in value.__struct_fields__}
        return replace(value, **{it: with_marks(own[it], scene, f"{kind}.{it}") for it in own})
    if isinstance(value, tuple):
        return tuple(with_marks(it, scene, field) for it in value)
    if isinstance(value, dict):
        return {key: with_marks(it, scene, field) for key, it in value.items()}
    is_text = isinstance(value, str) and not isinstance(value, Enum) and not _is_key(field)
    return f"{value} {mark(field, scene)}" if is_text and value and "zq" not in value else value


def marked_fields(value: object, field: str = "") -> Iterator[str]:
    """Yield the fields of a command or event that hold any mark."""
    if isinstance(value, Struct):
        for name in value.__struct_fields__:
            yield from marked_fields(getattr(value, name), f"{type(value).__name__}.{name}")
    elif isinstance(value, tuple | dict):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from marked_fields(inner, field)
    elif isinstance(value, str) and MARK.search(value):
        yield field


@cache
def free_columns() -> dict[Table, list[Column]]:
    """Return the columns that erasure's declarations cover, except those that hold keys."""
    tables = load_metadata().tables.values()
    columns = {table: list(filter(_is_free, text_columns(table))) for table in tables}
    return {table: free for table, free in columns.items() if free}


def _is_free(column: Column) -> bool:
    is_readable = isinstance(column.type, Text | JSON)  # bytes are sealed, or no text
    return is_readable and not column.primary_key and str(column) not in KEYS


def mark_columns(connection: Connection) -> None:
    """Add its column's mark to each free text that lacks it, and to each sentence in JSON."""
    rowid = literal_column("rowid")
    for table, columns in free_columns().items():
        for id, *values in connection.execute(select(rowid, *columns)).all():
            old = dict(zip(columns, values, strict=True))
            new = {column: _marked_cell(column, value) for column, value in old.items()}
            if changed := {column: new[column] for column in old if new[column] != old[column]}:
                connection.execute(table.update().where(rowid == id).values(changed))


def _marked_cell(column: Column, value: object) -> object:
    word = mark(str(column))
    if isinstance(column.type, JSON):
        return _marked_sentences(value, word)
    if (text := value or "").startswith(("{", '["')):
        return text if word in text else json.dumps(_marked_sentences(json.loads(text), word))
    if word in text or column.table is changed_rows:  # it holds JSON or nothing
        return text
    return f"{word} {text}" if FILE_NAME.search(text) else f"{text} {word}".lstrip()


def _marked_sentences(value: object, word: str) -> object:
    if isinstance(value, list):
        return [_marked_sentences(it, word) for it in value]
    if isinstance(value, dict):
        return {key: _marked_sentences(it, word) for key, it in value.items()}
    is_sentence = isinstance(value, str) and " " in value and not value.isascii()
    return f"{value} {word}" if is_sentence and word not in value else value


def fill_tables(connection: Connection, known: dict[str, object]) -> None:
    """Give each empty table with free text a row. `known` has values by column, name or type."""
    for table in free_columns():
        _first_row(connection, table, known)


def _first_row(connection: Connection, table: Table, known: dict[str, object]) -> dict:
    if connection.execute(table.select().limit(1)).first() is None:
        connection.execute(table.insert().values(dict(_made_up(connection, table.c, known))))
    return dict(connection.execute(table.select().limit(1)).one()._mapping)


def _made_up(
    connection: Connection, columns: Iterable[Column], known: dict[str, object]
) -> Iterator[tuple[str, object]]:
    for column in columns:
        if column.nullable or column.default is not None or column.server_default is not None:
            continue
        if key := next(iter(column.foreign_keys), None):
            yield column.name, _first_row(connection, key.column.table, known)[key.column.name]
        elif str(column) in known:
            yield column.name, known[str(column)]
        elif column.name in known and isinstance(known[column.name], _python_type(column)):
            yield column.name, known[column.name]
        else:
            kind = _python_type(column)
            yield column.name, known.get(kind.__name__) or kind()


def _python_type(column: Column) -> type:
    return list if isinstance(column.type, JSON) else column.type.python_type
