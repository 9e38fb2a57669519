"""The table of sign-in sessions, which can be listed and revoked individually."""

from sqlalchemy import BigInteger, Boolean, Column, Index, Integer, LargeBinary, Table, Text

from db.tables import live

session = Table(
    "door_session",
    live,
    Column("id", Text, primary_key=True),  # shown in lists; of no use for signing in
    Column("token", LargeBinary, nullable=False, unique=True),  # SHA-256 of the cookie
    Column("person", Text, nullable=False),  # of an account, or of a display
    Column("door", Text, nullable=False),
    Column("device", Text, nullable=False),
    Column("signed_in", BigInteger, nullable=False),  # grows with each sign-in of this person
    Column("address", Text, nullable=False),
    Column("agent", Text, nullable=False),
    Column("created_at", BigInteger, nullable=False),
    Column("seen_at", BigInteger, nullable=False),
    Column("expires_at", BigInteger, nullable=False),
    Column("ended_at", BigInteger),
    Column("ended_by", Text),
    Column("by_pin", Boolean, nullable=False, server_default="0"),  # at a desk, without a password
    Column("desk_of", Integer),  # the meeting whose hall's desk was opened with it last
    Column("room_only", Boolean, nullable=False, server_default="0"),  # by an operator's link
    Column("by_sso", Boolean, nullable=False, server_default="0"),  # by single sign-on
    Column("active_at", BigInteger, nullable=False, server_default="0"),  # the user's last action
    Column("on_screen", Boolean, nullable=False, server_default="0"),  # it opened a live screen
    Index(None, "person", "signed_in", unique=True),
    Index(None, "device"),
)
