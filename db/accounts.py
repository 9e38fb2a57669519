"""Tables of accounts, devices and sign-in links.

They hold no usable credential. Passwords and PINs are argon2id hashes, cards and links are SHA-256
digests of random tokens, and TOTP secrets are encrypted with a key outside the database. Times are
integer microseconds.
"""

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
)

from db.tables import live

account = Table(
    "account",
    live,
    Column("person", Text, primary_key=True),
    Column("name", Text, nullable=False),
    Column("login", Text, nullable=False, unique=True),  # casefolded; the person's id by default
    Column("number", Integer, unique=True),  # what a delegate types; none where two would clash
    Column("standing", Text, nullable=False, server_default=""),  # roles outside any session
    Column("password", Text),
    Column("totp", LargeBinary),
    Column("totp_step", BigInteger, nullable=False, server_default="0"),  # last one accepted
    Column("pin", Text),
    Column("card", LargeBinary, unique=True),
    Column("language", Text),
    Column("theme", Text),
    Column("closed", Boolean, nullable=False, server_default="0"),
    Column("created_at", BigInteger, nullable=False),
    Column("password_set_at", BigInteger, nullable=False, server_default="0"),
    Column("former_passwords", Text, nullable=False, server_default=""),  # hashes, newest first
    Column("wrong", Integer, nullable=False, server_default="0"),  # passwords or codes in a row
    Column("locked_at", BigInteger, nullable=False, server_default="0"),
    Column("staff_seen_at", BigInteger, nullable=False, server_default="0"),  # last staff sign-in
    # False for an account that is older than `given_role`, until its duties are saved.
    Column("duties_checked", Boolean, nullable=False, server_default="0"),
)

# The staff roles that were given for one session. Others on its list rest on the account's duty.
given_role = Table(
    "given_role",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("person", Text, primary_key=True),
    Column("role", Text, primary_key=True),
    Column("at", BigInteger, nullable=False),
)

device = Table(
    "device",
    live,
    Column("id", Text, primary_key=True),  # SHA-256 of the cookie, hexadecimal
    Column("bound_to", Text, ForeignKey("account.person")),  # the tablet stands on this seat
    Column("wrong", Integer, nullable=False, server_default="0"),
    Column("locked_until", BigInteger, nullable=False, server_default="0"),
    Column("address", Text, nullable=False),
    Column("seen_at", BigInteger, nullable=False),
    Column("desk", Boolean, nullable=False, server_default="0"),  # a PIN opens the desk here
    Column("enrolled", Boolean, nullable=False, server_default="0"),  # bound, but asks for the PIN
)

link = Table(
    "sign_in_link",
    live,
    Column("id", Text, primary_key=True),
    Column("token", LargeBinary, nullable=False, unique=True),
    Column("person", Text, nullable=False, index=True),  # of an account, or of a display
    Column("purpose", Text, nullable=False),
    Column("reusable", Boolean, nullable=False, server_default="0"),
    Column("made_by", Text, nullable=False),
    Column("made_at", BigInteger, nullable=False),
    Column("expires_at", BigInteger, nullable=False),
    Column("ended_at", BigInteger),  # used, replaced or revoked
)

# Who an account's holder is at an OpenID Connect provider.
identity = Table(
    "sso_identity",
    live,
    Column("person", Text, ForeignKey("account.person"), primary_key=True),
    Column("issuer", Text, nullable=False),
    Column("subject", Text, nullable=False),
    Column("label", Text, nullable=False),  # only shown, never matched
    Index(None, "issuer", "subject", unique=True),
)

# A visit to the provider, which any hub may finish.
sso_attempt = Table(
    "sso_attempt",
    live,
    Column("state", LargeBinary, primary_key=True),  # SHA-256
    Column("device", Text, nullable=False),
    Column("issuer", Text, nullable=False),
    Column("session", Text),  # that asked to link its account; none for a sign-in
    Column("subject", Text),  # set while only the TOTP code is missing
    Column("expires_at", BigInteger, nullable=False),
)
