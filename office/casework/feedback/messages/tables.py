"""The messages that wait or have left. They hold no contact and no key, and are not logged.

The column `link` holds the reporter's id.
"""

from sqlalchemy import BigInteger, Column, Index, Table, Text

from db.tables import office
from office.casework.feedback.tables import reporters
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.derived_columns import text_column
from office.kit.notices.outbox import mail_table


def _messages(name: str) -> Table:
    table = mail_table(name, reporters)
    table.append_column(text_column("receiver"))  # a keyed digest, to count one address's messages
    Index(f"ix_{name}_receiver", table.c.receiver, table.c.at)
    Index(f"ix_{name}_sent", table.c.sent_at)
    return table


mails, texts = _messages("feedback_mail"), _messages("feedback_text")
# News waits here while it can be undone, and then moves to the queue of all Zalo messages.
zalo_news = mail_table("feedback_zalo", reporters)

# How far the reporters and the steps have been looked through for news.
swept = Table(
    "feedback_swept",
    office,
    Column("name", Text, primary_key=True),
    Column("upto", BigInteger, nullable=False),
)

citizen_words.deleted(mails.c.link, Whose.CONTACT, Part.MESSAGES)
citizen_words.deleted(texts.c.link, Whose.CONTACT, Part.MESSAGES)
citizen_words.deleted(zalo_news.c.link, Whose.CONTACT, Part.MESSAGES)
