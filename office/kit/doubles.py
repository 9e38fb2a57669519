"""Ask before a form adds a person or thing that its list already has."""

from __future__ import annotations

from contextvars import ContextVar
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from office.kit.same_person import same_name
from office.kit.tables.words import canonical_words, normalize_text

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    Ended = Callable[[Table], ColumnElement[bool]]

CONFIRMED = "_another"  # the field with which the user says that this is another one

# The form that is being handled, unless the user has confirmed it.
unconfirmed_form: ContextVar[Mapping[str, str]] = ContextVar("unconfirmed_form")


class AlreadyListed(Exception):
    """It is no UserError, so that it passes the handler and reaches the kit."""

    def __init__(self, typed: str) -> None:
        super().__init__()
        self.typed = typed


class _Sameness(Struct, frozen=True):
    texts: tuple[str, ...]
    columns: tuple[str, ...]
    unless: Ended | None


def listed_once(
    *texts: str, same: tuple[str, ...], unless: Ended | None = None
) -> dict[str, object]:
    """Return the `info` of a table whose rows people type.

    A new row repeats another if they agree in the first of `texts` that the form holds, and in the
    columns `same`. Those must include whatever keeps a row from other users, such as its body.
    `unless` returns the condition under which an earlier row no longer counts, as when withdrawn.
    """
    return {"sameness": _Sameness(texts, same, unless)}


def wording(value: object) -> str:
    """Return a text without its case, punctuation and placing of tones (Hòa, Hoà)."""
    return " ".join(filter(None, map(canonical_words, str(value or "").split())))


def ask_if_listed(typed: str, is_listed: bool) -> None:
    """Raise AlreadyListed, unless no form is being handled or its user has confirmed it."""
    form = unconfirmed_form.get(None)
    if is_listed and form:
        raise AlreadyListed(typed)


def check_new_name(name: str, listed: Iterable[str]) -> None:
    """Ask whether a typed person is another than their namesake in a list."""
    ask_if_listed(name, any(same_name(name, other) for other in listed))


def check_new_row(connection: Connection, table: Table, row: RowMapping) -> None:
    """Ask whether a typed row, which has just been inserted, repeats an earlier one."""
    sameness: _Sameness | None = table.info.get("sameness")
    if sameness is None or not (form := unconfirmed_form.get(None)):
        return
    typed = set(map(wording, form.values())) - {""}
    text = next((name for name in sameness.texts if wording(row[name]) in typed), None)
    if text is None:
        return
    # PostgreSQL cannot compare JSON, so that is compared as a text.
    worded = [
        text,
        *(name for name in sameness.columns if isinstance(row[name], str | dict | list)),
    ]
    query = select(*table.c[tuple(worded)]).where(
        table.c.id != row["id"],
        *(table.c[name] == row[name] for name in sameness.columns if name not in worded),
    )
    if sameness.unless:
        query = query.where(~sameness.unless(table))
    new = [wording(row[name]) for name in worded]
    others = connection.execute(query).all()
    ask_if_listed(row[text], any(all(map(is_alike, map(wording, it), new)) for it in others))


def is_alike(first: str, second: str) -> bool:
    """Compare two wordings. One that has no accents at all may stand for one that has."""
    is_bare = first.isascii() != second.isascii()
    return first == second or (is_bare and normalize_text(first) == normalize_text(second))
