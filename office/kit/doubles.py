"""Ask before a form adds a person or thing that its list already has."""

from collections.abc import Callable, Iterable, Mapping
from contextvars import ContextVar

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, RowMapping, Table, select

from office.kit.same_person import same_name
from office.kit.tabular.words import canonical_words, normalize_text

type Ended = Callable[[Table], ColumnElement[bool]]

CONFIRMED = "_another"  # the field with which the user says that this is another one

# The form that is being handled, unless the user has confirmed it.
unconfirmed_form: ContextVar[Mapping[str, str]] = ContextVar("unconfirmed_form")


class AlreadyListed(Exception):
    """A form is adding something that its list may already have.

    This is no UserError, so that it passes the handler and reaches the kit, which asks the user.
    """

    def __init__(self, typed: str) -> None:
        super().__init__()
        self.typed = typed


class _DuplicateRule(Struct, frozen=True):
    texts: tuple[str, ...]
    columns: tuple[str, ...]
    unless: Ended | None


def listed_once(
    *texts: str, same: tuple[str, ...], unless: Ended | None = None
) -> dict[str, object]:
    """Return the `info` for a `Table` that makes forms ask before they add a duplicate row.

    A new row repeats another if they agree in the first of `texts` that the form holds, and in the
    columns `same`. Those must include whatever keeps a row from other users, such as its body.
    `unless` returns the condition under which an earlier row no longer counts, as when withdrawn.
    """
    return {"sameness": _DuplicateRule(texts, same, unless)}


def wording(value: object) -> str:
    """Return a text without its case, punctuation and placing of tones (Hòa, Hoà)."""
    return " ".join(filter(None, map(canonical_words, str(value or "").split())))


def ask_if_listed(typed: str, is_listed: bool) -> None:
    """Raise AlreadyListed if `is_listed`, so that the user is asked to confirm.

    Nothing is raised if no form is being handled, or its user has already confirmed it.
    """
    form = unconfirmed_form.get(None)
    if is_listed and form:
        raise AlreadyListed(typed)


def check_new_name(name: str, listed: Iterable[str]) -> None:
    """Ask the user to confirm a typed name if the list already has a person of that name."""
    ask_if_listed(name, any(same_name(name, other) for other in listed))


def check_new_row(connection: Connection, table: Table, row: RowMapping) -> None:
    """Ask the user to confirm a row that was just inserted, if it repeats an earlier one.

    The table's rule comes from `listed_once`. Raising AlreadyListed rolls the insert back.
    """
    sameness: _DuplicateRule | None = table.info.get("sameness")
    if sameness is None or not (form := unconfirmed_form.get(None)):
        return
    # Compare by the first of the rule's columns whose value was typed into this form.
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
    is_repeat = any(all(map(is_alike, map(wording, other), new, strict=False)) for other in others)
    ask_if_listed(row[text], is_repeat)


def is_alike(first: str, second: str) -> bool:
    """Return whether two wordings are equal. One without any accent may match one with accents."""
    is_bare = first.isascii() != second.isascii()
    return first == second or (is_bare and normalize_text(first) == normalize_text(second))
