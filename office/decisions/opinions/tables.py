"""Forms and their answers. Times are microseconds."""

from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.doubles import listed_once

forms = Table(
    "opinion_form",
    office,
    Column("id", Integer, primary_key=True),
    Column("question", Text, nullable=False),
    Column("about", Text, nullable=False),
    Column("options", JSON, nullable=False),  # none: it asks for words only
    Column("most", Integer, nullable=False),  # that one person may choose
    Column("proposed", Integer, nullable=False),  # how many of the most chosen are proposed
    Column("deadline", BigInteger, nullable=False),
    Column("roster", JSON, nullable=False, default=[]),  # of `Delegate`: who was asked
    Column("sent_at", BigInteger),
    Column("withdrawn_at", BigInteger),
    Column("submitted_at", BigInteger),  # the result, to the presidium
    Column("shared_at", BigInteger),  # the numbers, to all who were asked
    sqlite_autoincrement=True,
    info=listed_once(
        "question", same=("deadline",), unless=lambda table: table.c.withdrawn_at.is_not(None)
    ),
)

# Not logged: only what somebody thought last is kept.
answers = Table(
    "opinion_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("form", ForeignKey(forms.c.id), nullable=False),
    Column("person", Text, nullable=False),
    Column("chosen", JSON, nullable=False),  # places among the options
    Column("remark", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    UniqueConstraint("form", "person"),
    sqlite_autoincrement=True,
)
