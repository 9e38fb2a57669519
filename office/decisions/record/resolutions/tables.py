"""The tables of resolutions. Decisions are logged; texts are not, so that they can be erased."""

from datetime import date

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.database.records import Record

resolutions = Table(
    "resolution",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),
    # NULL until somebody chooses or submits: the guess applies.
    Column("normative", Boolean),
    Column("recipients", JSON(none_as_null=True)),
    Column("effective", Date),
    Column("expires", Date),  # the last day in force
    Column("paper", Integer),  # the outgoing paper last submitted
    Column("submitted_on", Text, nullable=False, default=""),  # the `basis` it had then
    Column("document", Integer),  # the signed paper in the dossier
    Column("signer", Text),  # a person; NULL for the council's chair, else whoever presides
    Column("capacity", Text),  # one of `CAPACITIES`; NULL follows the signer's post
    Column("closed", Boolean, nullable=False, server_default="0"),  # it rests on a closed sitting
    Column("withheld", Boolean, nullable=False, server_default="0"),  # and was adopted in one
    Column("heading", Boolean),  # council and session stand above the text though it is normative
    UniqueConstraint("session", "item"),
    sqlite_autoincrement=True,
)


class Resolution(Record, frozen=True):
    """What the office has decided about a session's resolution. Its words are in `texts`."""

    stored_in = resolutions

    id: int
    session: int
    item: str
    normative: bool | None
    recipients: list[str] | None
    effective: date | None
    expires: date | None
    paper: int | None
    submitted_on: str
    document: int | None
    signer: str | None
    capacity: str | None
    closed: bool
    withheld: bool
    heading: bool | None


texts = Table(
    "resolution_text",
    office,
    Column("id", ForeignKey(resolutions.c.id), primary_key=True, autoincrement=False),
    Column("basis", Text, nullable=False),  # fingerprint of the adopting votes, or ""
    Column("title", Text, nullable=False, default=""),
    Column("version", Integer),  # of the document that the draft is read from
    Column("chosen", JSON(none_as_null=True)),  # an `Edit`, if somebody chose or typed the draft
    Column("reading", Boolean, nullable=False, default=False),
    Column("issued_at", BigInteger),  # when the delegates got this very draft
    Column("draft", JSON, nullable=False, default=[]),  # of `Fragment`
    Column("doubts", JSON, nullable=False, default=[]),  # why a person should check the draft
    Column("edits", JSON, nullable=False, default=[]),  # of `Edit`
    Column("locked", JSON(none_as_null=True)),  # the `Official` that was submitted
    Column("notation", Text, nullable=False, default=""),  # for the search, once it is issued
    Column("day", Date),
    Column("annexes", JSON(none_as_null=True)),  # of `AttachedAnnex`
    Column("details", JSON(none_as_null=True)),  # the `Details` of the draft
    Column("voted", JSON(none_as_null=True)),  # the `VotedDraft`, if the draft is `chosen`
)

relations = Table(
    "resolution_relation",
    office,
    Column("id", Integer, primary_key=True),
    Column("resolution", ForeignKey(resolutions.c.id), nullable=False),
    Column("kind", Text, nullable=False),
    Column("notation", Text, nullable=False),  # of the other one, which need not be kept here
    Column("year", Integer, nullable=False),  # "12/NQ-HĐND" comes again each year
    UniqueConstraint("resolution", "notation", "year"),
    sqlite_autoincrement=True,
)

usual_recipients = Table(
    "resolution_recipients",
    office,
    Column("id", Integer, primary_key=True),
    Column("normative", Boolean, nullable=False, unique=True),
    Column("recipients", JSON, nullable=False),
    sqlite_autoincrement=True,
)

# How far each session's journal has been looked through for votes.
watched = Table(
    "resolution_watched",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the session
    Column("number", Integer, nullable=False),
    # False if an earlier release looked, which did not ask what a resolution rests on.
    Column("with_grounds", Boolean, nullable=False, server_default="0"),
)
