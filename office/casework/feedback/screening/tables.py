"""The reports that became letters or petitions, and an index for the centre's list."""

from sqlalchemy import Column, ForeignKey, Index, Integer, Table

from db.tables import office
from office.casework.feedback.tables import cases
from office.casework.letters.tables import letters
from office.casework.petitions.tables import petitions

# The case itself does not say so: only the centre's staff learn that it became a letter.
moved = Table(
    "feedback_letter",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    sqlite_autoincrement=True,
)

moved_to_petitions = Table(
    "feedback_petition",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    sqlite_autoincrement=True,
)

# The list is filtered, searched and counted in its usual order without reading a case.
LISTED = ("received_on", "id", "kind", "channel", "commune", "unit", "state", "reason", "due")
MARKED = ("verdict", "published_on", "proven", "words")
Index("ix_feedback_listed", *cases.c[(*LISTED, *MARKED)])
# Words alone are sought in this one, which is small enough to stay in the cache.
Index("ix_feedback_words", *cases.c["received_on", "id", "words"])
# In any other order they are sought in this one, which has every column that sorts.
SORTED = ("body", "first_due", "id", "words", "state", "code", "place")
BROAD_FILTERS = ("kind", "channel")  # they match too many cases to read each
Index("ix_feedback_sorted", *cases.c[(*SORTED, *BROAD_FILTERS)])
Index("ix_feedback_place", cases.c.place)
