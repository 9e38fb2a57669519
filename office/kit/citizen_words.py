"""Declares which columns can hold a citizen's own text or details, and erases them on request.

Rows and columns that are the sender's own are deleted or emptied here. Where others retell the
sender's words, `office/public/citizen_inbox/mentions.py` masks them.
"""

from collections import defaultdict
from collections.abc import Collection
from enum import Enum, StrEnum, auto
from typing import Any, NamedTuple

from sqlalchemy import Column, Connection, Select, Table, or_, true

from office.kit.database.migrate import load_metadata

_INFO = "citizen_words"


class Whose(Enum):
    """What the key column of a declaration holds. By this, a sender's rows are found."""

    SUBMISSION = auto()
    COMMENTER = auto()  # a submission too, but its rows outlive the retention period
    REPORTER = auto()
    CONTACT = auto()  # a reporter too, but its rows end 90 days after the case
    PHOTO = auto()
    SUBSCRIBER = auto()
    PETITION = auto()
    CASE = auto()
    TASK = auto()
    LETTER = auto()
    WRITER = auto()
    PAPER = auto()  # an entry of the outgoing register
    EDITION = auto()  # a paper too, but only while it has no number
    FILE = auto()  # an attachment of any row of the matter
    ANSWER = auto()  # to comments on a draft
    SUBJECT = auto()  # such as `petition:12` or `reporter:3`
    CODE = auto()  # the key column is a notice's facts, which have the matter's code
    ANYBODY = auto()  # nothing links the row to a matter, so only exact copies are found


class Fate(Enum):
    """What an erasure does to the columns."""

    DELETED = auto()  # with the whole row
    BLANKED = auto()
    MASKED = auto()
    PLACE = auto()  # masked if it says more than the name of a place
    EXEMPT = auto()


class Part(StrEnum):
    """A kind of erased data, as the key of the text that names it to the sender."""

    WORDS = "submissions.erased_words"
    CONTACT = "submissions.erased_contact"
    SUBMISSION = "submissions.erased_submission"
    FILES = "submissions.erased_files"
    REPLIES = "submissions.erased_replies"
    MESSAGES = "submissions.erased_messages"
    COMMENT = "submissions.erased_comment"


class Declaration(NamedTuple):
    """Says what an erasure does to some columns, and by which key it finds their rows."""

    key: Column[Any]
    whose: Whose
    fate: Fate
    names: tuple[str, ...]
    part: Part | None = None


class Erased(NamedTuple):
    """The result of an erasure.

    `parts` names the kinds of data that were erased. `references` has, for each other table, the
    keys to which the erased columns pointed.
    """

    parts: list[str]
    references: defaultdict[Table, set[Any]]


def deleted(key: Column[Any], whose: Whose, part: Part | None = None) -> None:
    """Declare that these rows are a sender's own, so that an erasure deletes them.

    The table must not be logged.
    """
    _declare(Declaration(key, whose, Fate.DELETED, tuple(key.table.c.keys()), part))


def blanked(key: Column[Any], whose: Whose, part: Part, *names: str) -> None:
    """Declare that these columns are a sender's own, so that an erasure empties them.

    The table must not be logged.
    """
    _declare(Declaration(key, whose, Fate.BLANKED, names, part))


def masked(key: Column[Any], whose: Whose, *names: str, places: tuple[str, ...] = ()) -> None:
    """Declare columns in which others may retell a sender's words, or name the sender."""
    _declare(Declaration(key, whose, Fate.MASKED, names))
    if places:
        _declare(Declaration(key, whose, Fate.PLACE, places))


def copied(table: Table, *names: str) -> None:
    """Declare columns that may quote a text without a link to its matter."""
    masked(next(iter(table.primary_key)), Whose.ANYBODY, *names)


def exempt(table: Table, *names: str) -> None:
    """Declare columns that the law keeps, or that other code erases. Say which in a comment."""
    _declare(Declaration(next(iter(table.primary_key)), Whose.ANYBODY, Fate.EXEMPT, names))


def _declare(declaration: Declaration) -> None:
    """Store a declaration in its table's `info`. Raise KeyError for an unknown column."""
    table = declaration.key.table
    if unknown := set(declaration.names) - set(table.c.keys()):
        raise KeyError(f"{table.name} has no column {sorted(unknown)}")
    table.info.setdefault(_INFO, []).append(declaration)


def declarations(*fates: Fate) -> list[Declaration]:
    """Return the declarations with these fates. A table comes before those that it refers to."""
    tables = reversed(load_metadata().tables.values())
    declared = (declaration for table in tables for declaration in table.info.get(_INFO, ()))
    return [declaration for declaration in declared if declaration.fate in fates]


def erase_rows(
    connection: Connection, whose: Whose, ids: Collection[object] | Select[Any]
) -> Erased:
    erased = Erased([], defaultdict(set))
    for declared in declarations(Fate.DELETED, Fate.BLANKED):
        if declared.whose is whose:
            _erase(connection, declared, ids, erased)
    erased.parts.sort(key=lambda part: list(Part).index(Part(part)))
    return erased


def _erase(
    connection: Connection,
    declared: Declaration,
    ids: Collection[object] | Select[Any],
    erased: Erased,
) -> None:
    table, is_deleted = declared.key.table, declared.fate is Fate.DELETED
    columns = [table.c[name] for name in declared.names]
    blanks = {column: None if column.nullable else "" for column in columns}
    filled = true() if is_deleted else or_(*(column != blank for column, blank in blanks.items()))
    theirs = declared.key.in_(ids) & filled
    if not (rows := connection.execute(table.select().where(theirs)).mappings().all()):
        return
    statement = table.delete() if is_deleted else table.update().values(blanks)
    connection.execute(statement.where(theirs))
    if declared.part and declared.part not in erased.parts:
        erased.parts.append(declared.part)
    for column in columns:
        for key in column.foreign_keys:
            erased.references[key.column.table].update(filter(None, (row[column] for row in rows)))
