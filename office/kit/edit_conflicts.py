"""Stop a form from overwriting what another person saved after the form was opened."""

from __future__ import annotations

from contextvars import ContextVar
from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.web.typed_text import one_line

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.database.rows import Values


class Editing(Struct, frozen=True):
    """The submitted form, and when its page was made."""

    opened: int
    form: dict[str, str]


class Clash(Struct, frozen=True):
    field: str | None  # None if several fields hold the same text
    mine: str
    theirs: str


class EditConflict(Exception):
    """It is no UserError, so that it passes the handler and reaches the kit."""

    def __init__(self, clashes: list[Clash]) -> None:
        super().__init__()
        self.clashes = clashes


editing: ContextVar[Editing | None] = ContextVar("editing", default=None)


def check_overwrite(
    form: dict[str, str], columns: Iterable[str], stored: Values, values: Values
) -> None:
    """Raise EditConflict if a value from the form would replace one of these columns.

    Values that the handler worked out itself, such as a state, rest on the current row.
    """
    clashes = []
    for column in columns:
        mine, theirs = _as_typed(values[column]), _as_typed(stored[column])
        if mine is None or theirs is None or mine == theirs:
            continue
        fields = [name for name, value in form.items() if one_line(value) == one_line(mine)]
        if column in fields:
            fields = [column]
        if fields:
            clashes.append(Clash(fields[0] if len(fields) == 1 else None, mine, theirs))
    if clashes:
        raise EditConflict(clashes)


def _as_typed(value: object) -> str | None:
    """Return a text, date or list of lines as a form shows it, and None for anything else."""
    if isinstance(value, date):
        return f"{value:%d/%m/%Y}"
    if isinstance(value, list | tuple) and all(isinstance(line, str) for line in value):
        return "\n".join(value)
    if value is None:
        return ""
    return value if isinstance(value, str) else None
