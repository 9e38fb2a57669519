"""Stop a form from overwriting what was saved elsewhere after the form was opened."""

import re
from collections.abc import Callable, Iterable, Mapping
from contextvars import ContextVar
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, Select, Table, select

from hub.web.typed_text import one_line
from office.kit.database.rows import Values
from office.kit.fingerprints import fingerprint_of


class Editing(Struct, frozen=True):
    opened: int
    form: dict[str, str]
    sent_elsewhere: Select[int]  # the times at which this account has since sent other pages


class Clash(Struct, frozen=True):
    """A value that the user has sent (`mine`), and the one that a colleague saved (`theirs`)."""

    field: str | None  # None for a choice, or if several fields hold the same text
    mine: str
    theirs: str


class EditConflict(Exception):
    """A form would overwrite what was saved elsewhere after it was opened.

    This is no UserError, so that it passes the handler and reaches the kit, which shows both
    values.
    """

    def __init__(self, clashes: list[Clash]) -> None:
        super().__init__()
        self.clashes = clashes


editing: ContextVar[Editing | None] = ContextVar("editing", default=None)


def merged_text(form: Mapping[str, str], name: str, stored: str) -> str:
    """Return the text to save from a field: the stored one if only a colleague changed it.

    The macro `was_text` sends a fingerprint of the text that the page showed, as `was:NAME`. Raise
    EditConflict if the user and a colleague have changed it differently.
    """
    mine, shown = form.get(name, ""), form.get(f"was:{name}")
    if shown in (None, fingerprint_of(stored.split())) or mine.split() == stored.split():
        return mine
    if shown == fingerprint_of(mine.split()):
        return stored
    raise EditConflict([Clash(name, mine, stored)])


def merged_ticks(
    form: Mapping[str, str], name: str, ticked: Iterable[str], stored: Iterable[str]
) -> set[str]:
    """Return the stored ticks of a group of checkboxes, with the user's changes applied.

    The macro `was_ticked` sends those that the page showed. Without it, return the user's ticks.
    """
    if f"was:{name}" not in form:
        return set(ticked)
    mine, shown = set(ticked), set(form[f"was:{name}"].splitlines())
    return (set(stored) - (shown - mine)) | (mine - shown)


def check_overwrite(
    form: dict[str, str],
    columns: Iterable[str],
    stored: Values,
    values: Values,
    name_choice: Callable[[str, object], str | None] = lambda _column, _value: None,
) -> None:
    """Raise EditConflict if a value from the form would replace a colleague's.

    `columns` are those that were changed elsewhere, `stored` is the current row, and `values` is
    about to be saved. A value that is in no field of the form, such as a state that the handler
    worked out from the current row, is no conflict. `name_choice` returns the name for an id.
    """
    clashes = []
    for column in columns:
        mine, theirs = _as_typed(values[column]), _as_typed(stored[column])
        if mine is None or theirs is None or mine == theirs:
            continue
        if _is_number(values[column]) or _is_number(stored[column]):
            fields = _number_fields(form, column, mine)
            if fields and (chosen := name_choice(column, values[column])) is not None:
                clashes.append(Clash(None, chosen, name_choice(column, stored[column]) or ""))
                continue
            mine = form[fields[0]] if fields else mine
        else:
            fields = [name for name, value in form.items() if one_line(value) == one_line(mine)]
        if column in fields:
            fields = [column]
        if fields:
            clashes.append(Clash(fields[0] if len(fields) == 1 else None, mine, theirs))
    if clashes:
        raise EditConflict(clashes)


def choice_name(connection: Connection, table: Table, column: str, value: object) -> str | None:
    """Return the name of the row that a column refers to, or None if it is no reference."""
    for key in table.c[column].foreign_keys:
        columns = key.column.table.c
        label = next((columns[name] for name in ("name", "title") if name in columns), key.column)
        return str(connection.scalar(select(label).where(key.column == value)) or "")
    return None


def _number_fields(form: dict[str, str], column: str, number: str) -> list[str]:
    """Return the form's fields that hold this number and are named after the column.

    The name must match too, because small numbers are often equal by chance.
    """
    return [
        name
        for name, value in form.items()
        if column in re.split("[-:.]", name) and _digits(value) == _digits(number)
    ]


def _digits(number: str) -> str:
    return re.sub(r"\D", "", number).lstrip("0")


def _is_number(value: object) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool)


def _as_typed(value: object) -> str | None:
    if _is_number(value):
        return str(value).removesuffix(".0")
    if isinstance(value, date):
        return f"{value:%d/%m/%Y}"
    if isinstance(value, list | tuple) and all(isinstance(line, str) for line in value):
        return "\n".join(value)
    if value is None:
        return ""
    return value if isinstance(value, str) else None
