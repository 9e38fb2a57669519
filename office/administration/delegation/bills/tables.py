"""Draft laws, and the comments that the delegation collects on them."""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, text_columns, words_column
from office.kit.doubles import listed_once

bills = Table(
    "bill",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("owner", "title", "addressee", "basis", "summary"),
    Column("due", Date, nullable=False),
    order_column("title"),
    words_column("title", "addressee", "basis"),
    identity_column("title", "due"),
    sqlite_autoincrement=True,
)


class Bill(Record, frozen=True):
    stored_in = bills

    id: int
    owner: str
    title: str
    addressee: str
    basis: str
    summary: str
    due: date


comments = Table(
    "bill_comment",
    office,
    Column("id", Integer, primary_key=True),
    Column("bill", ForeignKey(bills.c.id), nullable=False, index=True),
    *text_columns("owner", "author", "text"),
    Column("article", Integer),  # none for a comment on the whole draft
    Column("article_letter", Text),  # the "a" of Article 79a
    sqlite_autoincrement=True,
    info=listed_once("text", same=("bill", "author", "article", "article_letter")),
)


class BillComment(Record, frozen=True):
    stored_in = comments

    id: int
    bill: int
    owner: str
    author: str
    text: str
    article: int | None
    article_letter: str | None
