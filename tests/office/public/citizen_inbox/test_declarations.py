"""Every column that can hold text says whether a citizen's words may be in it."""

from sqlalchemy import JSON, Column, Integer, MetaData, String, Table, Text

from office.kit import citizen_words
from office.kit.citizen_words import Fate, Whose, declarations
from office.kit.database.migrate import load_metadata
from tests.office.public.citizen_inbox.declared import WITHOUT, text_columns


def undeclared(*tables: Table) -> set[str]:
    """Return the columns that can hold text, and that their table does not declare."""
    return {
        f"{table.name}.{column.name}"
        for table in tables
        for column in text_columns(table)
        if not any(column.name in it.names for it in table.info.get("citizen_words", ()))
    }


def test_every_text_column_is_declared_one_way():
    """Declare a new column with `citizen_words`, or add it to `no_citizen_words.txt`."""
    assert undeclared(*load_metadata().tables.values()) == WITHOUT


def test_a_new_column_is_noticed():
    key = Column("id", Integer, primary_key=True)
    table = Table("remark", MetaData(), key, Column("said", Text), Column("more", JSON))
    citizen_words.masked(key, Whose.CASE, "said")
    assert undeclared(table) == {"remark.more"}


def test_what_is_blanked_has_an_empty_value():
    columns = [it.key.table.c[name] for it in declarations(Fate.BLANKED) for name in it.names]
    assert columns
    assert [it for it in columns if not (it.nullable or isinstance(it.type, String))] == []
