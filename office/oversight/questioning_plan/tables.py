"""What a session's preparation refers to. The topics themselves are in the session's journal."""

from sqlalchemy import JSON, Column, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words

# The forms are opinion forms. They have no foreign keys, because a draft may be deleted.
plans = Table(
    "questioning_plan",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the session
    Column("proposal_form", Integer),
    Column("choice_form", Integer),
    Column("applied_form", Integer),  # the choice whose result has become the session's topics
    Column("dossiers", JSON, nullable=False, default={}),  # the item for each respondent's report
)

# Proposals that came on paper. The others are answers to the form.
proposals = Table(
    "questioning_proposal",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("author", Text, nullable=False),
    Column("text", Text, nullable=False),
    sqlite_autoincrement=True,
)

# Drafts of the resolution that were filed in a dossier. This is bookkeeping, so it is not logged.
filings = Table(
    "questioning_filing",
    office,
    Column("rendition", Integer, primary_key=True, autoincrement=False),  # may have been deleted
    Column("fingerprint", Text, nullable=False),
    Column("quoted", JSON, nullable=False),  # the items of its topics and promises
)

citizen_words.copied(proposals, "text")
