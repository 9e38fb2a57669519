"""The words of the papers. They are not logged, so that they can be erased."""

from sqlalchemy import Boolean, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.papers.outgoing.tables import outgoing

texts = Table(
    "paperwork_text",
    office,
    Column("id", Integer, primary_key=True),
    Column("subject", Text, nullable=False, unique=True),
    Column("text", Text, nullable=False, server_default=""),  # empty: the proposed text
    Column("proposed", Text, nullable=False, server_default=""),  # fingerprint of what it replaced
    Column("title", Text, nullable=False, server_default=""),  # empty: the proposed one
    Column("recipients", Text, nullable=False, server_default=""),  # one a line; likewise
    Column("upload", Text, nullable=False, server_default=""),  # a `ReturnedBody`, as JSON
    # `title` and `recipients` before the upload, to which discarding it returns.
    Column("former_title", Text, nullable=False, server_default=""),
    Column("former_recipients", Text, nullable=False, server_default=""),
    # The last edition as it was submitted, since the record may change later.
    Column("submitted_facts", Text, nullable=False, server_default=""),
    Column("submitted_text", Text, nullable=False, server_default=""),
    # Its kind words the same facts otherwise now, so `submitted_facts` cannot be compared.
    Column("old_wording", Boolean, nullable=False, server_default="0"),
    Column("answers", Text, nullable=False, server_default=""),  # `Answers`, as JSON
    sqlite_autoincrement=True,
)

# Editions that mention an item which is a state secret now.
withheld = Table(
    "paperwork_withheld",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
)

# Why an edition is signed in another's place. It is not logged, since it may name an illness.
substitutions = Table(
    "paperwork_substitution",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
    Column("reason", Text, nullable=False),
)

# Issued editions whose requests a meeting's journal has yet to take. They are in `texts.answers`.
journal_updates = Table(
    "paperwork_journal_update",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
    Column("kind", Text, nullable=False),  # the name of a `JournalRecord`
    Column("refusal", Text, nullable=False, server_default=""),  # a `Refusal`, as JSON
)

# `petitions/quotes.py` and `letters/traces.py` rewrite the lines that are about a matter.
citizen_words.exempt(
    texts, "text", "title", "recipients", "upload", "former_title", "former_recipients"
)
citizen_words.exempt(texts, "submitted_facts", "submitted_text", "answers")
