"""The texts that may give a name away. Not logged: a row tells something of that name."""

from enum import StrEnum, auto

from sqlalchemy import Boolean, Column, Integer, LargeBinary, Table

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.derived_columns import text_columns


class Kind(StrEnum):
    GAP = auto()  # an earlier release masked an ordinary word
    ISSUED = auto()  # the same, in a paper that cannot change
    DOUBT = auto()  # a word may be a protected writer's name


entries = Table(
    "rewording_entry",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("kind", "source", "field"),  # with `row_id`, the table and column of the text
    Column("row_id", Integer, nullable=False),
    *text_columns("link", "code", "owner_workspace"),  # of the matter
    *text_columns("subject"),  # such as `petition:12`; with the next two, for an erasure to find
    Column("submission", Integer),
    Column("writer", Integer, index=True),  # no foreign key, which would keep them from erasure
    Column("withheld", LargeBinary),  # sealed: the sentences that were taken out
    *text_columns("fingerprint"),  # of a doubtful text
    Column("settled", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.masked(entries.c.subject, Whose.SUBJECT, "withheld")
citizen_words.masked(entries.c.writer, Whose.WRITER, "withheld")
citizen_words.blanked(entries.c.submission, Whose.COMMENTER, Part.COMMENT, "withheld")

# It has a row once the stored texts have been searched for gaps.
searches = Table(
    "rewording_search", office, Column("id", Integer, primary_key=True, autoincrement=False)
)
