"""Links to a task for a body without an account, and their mails. None is in the change log."""

from sqlalchemy import BigInteger, Column, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.link_keys import key_table
from office.kit.notices.outbox import mail_table

links = Table(
    "task_link",
    office,
    Column("id", Integer, primary_key=True),
    # No foreign key: it would keep the giving of a task from being undone.
    Column("task", Integer, nullable=False, index=True),
    Column("body", Text, nullable=False),
    Column("address", Text, nullable=False),  # none for a link that a clerk has copied
    Column("owner", Text, nullable=False, default=""),  # in older rows, who granted it
    Column("taken_at", BigInteger),  # when the task went to another body
    Column("revoked_at", BigInteger),
    # Whose link it is, if it takes the place of their sign-in.
    Column("person", Text, nullable=False, server_default=""),
    sqlite_autoincrement=True,
)


class TaskLink(Record, frozen=True):
    stored_in = links

    id: int
    task: int
    body: str
    address: str
    owner: str
    taken_at: int | None
    revoked_at: int | None
    person: str


keys = key_table("task_link_key", links)
mails = mail_table("task_mail", links)
