"""Units, the posts in them, and deputies. Days are those of Viet Nam, and both ends count.

A person is the id of an account. Accounts are in the live record, so there is no foreign key.
"""

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.derived_columns import identity_column, order_column, words_column

KINDS = ("office", "committee", "group", "department", "commune")
RANKS = ("member", "head")

unit = Table(
    "unit",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("first_day", Date),
    Column("last_day", Date),
    order_column("name"),
    words_column("name"),
    identity_column("name", "first_day"),
    sqlite_autoincrement=True,
)

post = Table(
    "post",
    office,
    Column("id", Integer, primary_key=True),
    Column("unit", Integer, ForeignKey("unit.id"), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),
    Column("rank", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date),
    sqlite_autoincrement=True,
)

deputy = Table(
    "deputy",
    office,
    Column("id", Integer, primary_key=True),
    Column("post", Integer, ForeignKey("post.id"), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date, nullable=False),
    sqlite_autoincrement=True,
)
