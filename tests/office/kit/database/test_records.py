"""Every record agrees with its table, and is loaded by the names of its columns."""

from datetime import date
from typing import get_args, get_type_hints

import pytest
from sqlalchemy import JSON, create_engine, literal, select

from office.casework.tasks.tables import tasks
from office.kit.database.migrate import load_metadata
from office.kit.database.records import Record, fetch_all, fetch_first
from office.kit.registry import slices


def descendants(kind):
    for child in kind.__subclasses__():
        yield child
        yield from descendants(child)


def disagreements(kind):
    """Yield the fields that have no column, or another type than their column."""
    hints = get_type_hints(kind)
    for field in kind.__struct_fields__:
        column = kind.stored_in.c.get(field)
        if column is None:
            yield field
        elif not isinstance(column.type, JSON):
            stored = {column.type.python_type, *([type(None)] if column.nullable else [])}
            if set(get_args(hints[field]) or [hints[field]]) != stored:
                yield field


def test_each_table_has_at_most_one_record_and_that_has_its_types():
    load_metadata()
    slices()
    ours = (kind for kind in descendants(Record) if kind.__module__.startswith("office."))
    stored = [kind for kind in ours if "stored_in" in vars(kind)]
    names = [kind.stored_in.name for kind in stored]
    assert tasks.name in names
    assert [name for name in names if names.count(name) > 1] == []
    assert [(kind, field) for kind in stored for field in disagreements(kind)] == []


def test_a_wrong_name_type_or_optional_value_is_found():
    class Wrong(Record, frozen=True):
        stored_in = tasks
        id: int
        colour: str
        due: str
        done_on: date

    assert list(disagreements(Wrong)) == ["colour", "due", "done_on"]


class Pair(Record, frozen=True):
    left: int
    right: int


def test_columns_are_matched_by_name_and_a_missing_one_is_named():
    columns = [literal(at).label(name) for at, name in enumerate(("right", "other", "left"))]
    engine = create_engine("sqlite://")
    with engine.connect() as connection:
        assert fetch_all(connection, Pair, select(*columns)) == [Pair(left=2, right=0)]
        assert fetch_first(connection, Pair, select(*columns).where(False)) is None
        with pytest.raises(TypeError, match="left"):
            fetch_all(connection, Pair, select(*columns[:2]))
    engine.dispose()
