"""Written decisions and their ballots. Both tables are logged. Times are microseconds."""

from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.doubles import listed_once

decisions = Table(
    "written_decision",
    office,
    Column("id", Integer, primary_key=True),
    Column("body", JSON, nullable=False),  # a `Body` with its rules, as it was at sending
    Column("question", Text, nullable=False),
    Column("about", Text, nullable=False),
    Column("submission", Text),  # the paper that asks for it, as the resolution cites it
    Column("wording", Text, nullable=False),  # the articles of a resolution, if one is proposed
    Column("deadline", BigInteger, nullable=False),
    Column("roster", JSON, nullable=False, default=[]),  # of `Delegate`: who was asked
    Column("sent_at", BigInteger),
    Column("declared_at", BigInteger),
    Column("result", JSON(none_as_null=True)),  # a `Result`, as it was declared
    Column("subject", Text, nullable=False, default=""),  # of the paper that completes it
    Column("annulled_at", BigInteger),  # before a result, this withdraws it
    Column("reason", Text, nullable=False, default=""),
    sqlite_autoincrement=True,
    info=listed_once(
        "question",
        same=("body", "deadline"),
        unless=lambda table: table.c.annulled_at.is_not(None) | table.c.declared_at.is_not(None),
    ),
)

# Rows are only added: a changed ballot is a new row.
ballots = Table(
    "written_ballot",
    office,
    Column("id", Integer, primary_key=True),
    Column("decision", ForeignKey(decisions.c.id), nullable=False, index=True),
    Column("person", Text, nullable=False),
    Column("choice", Text),  # none strikes out a paper ballot that was entered by mistake
    Column("remark", Text, nullable=False),
    Column("entered_by", Text, nullable=False),  # who typed a paper ballot; empty for one's own
    Column("at", BigInteger, nullable=False),
    Column("received_at", BigInteger),  # of a paper ballot, if the clerk gave the time
    sqlite_autoincrement=True,
)
