"""Each body's settings and voting rules. A meeting has its own copy, in its journal."""

from sqlalchemy import JSON, Column, Integer, Table, Text

from db.tables import office

rule_sets = Table(
    "rule_set",
    office,
    Column("id", Integer, primary_key=True),
    Column("body", Text, nullable=False, unique=True),  # a `Body.key`, or "council"
    Column("content", JSON, nullable=False),  # a `RuleSet`
    sqlite_autoincrement=True,
)

# Changes of a rule set that an unopened meeting has yet to get. This table is not logged.
rule_updates = Table(
    "rule_update",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("old", JSON, nullable=False),
    Column("new", JSON, nullable=False),
    sqlite_autoincrement=True,
)
