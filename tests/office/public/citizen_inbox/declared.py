"""Reads `no_citizen_words.txt`, and finds the columns that erasure's declarations must cover."""

from pathlib import Path

from sqlalchemy import JSON, Column, LargeBinary, String, Table

# In any table, these hold a key, a state or an account.
CODES = (
    "id kind state status owner person actor workspace code digest key mark fingerprint language "
    "notation type"
)
_LINES = Path(__file__).with_name("no_citizen_words.txt").read_text().splitlines()
_LISTED = [
    f"{table}.{name}"
    for table, _, names in (line.partition(":") for line in _LINES if not line.startswith("#"))
    for name in names.split()
]
WITHOUT = {name.removesuffix("=") for name in _LISTED}
KEYS = {name.removesuffix("=") for name in _LISTED if name.endswith("=")}
KEYS |= {"subscriber.channel", "petition_vector.model", "paperwork_text.upload"}  # erased with rows


def text_columns(table: Table) -> list[Column]:
    """Return the columns that can hold text, unless it is a code or derived from another."""
    return [
        column
        for column in table.c
        if isinstance(column.type, (String, JSON, LargeBinary))
        and not (column.foreign_keys or "derive" in column.info or column.name in CODES.split())
    ]
