"""Who was invited to a meeting, and the last saved revision of each typed line.

A mark is a fingerprint of the content.
"""

from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.petitions.tables import meetings

invitations = Table(
    "voter_meeting_invitation",
    office,
    Column("id", ForeignKey(meetings.c.id), primary_key=True, autoincrement=False),
    Column("edition", Integer, nullable=False),
    Column("facts", Text, nullable=False),  # a mark of what the last edition said
    Column("sender", JSON, nullable=False),  # a `Sender`: the worker knows no session
    Column("roster", JSON, nullable=False),
    Column("dropped", JSON, nullable=False),  # invited by the edition before, and no longer
)

# Not logged. A row outlives its petition, so that a late copy of a removed line brings none back.
sendings = Table(
    "voter_meeting_line",
    office,
    Column("id", Text, primary_key=True),  # the meeting and the line's key
    Column("revision", BigInteger, nullable=False),
    Column("mark", Text, nullable=False),
)
