"""Cases, their steps, answers and photos, and who reported them.

The change log keeps everything for ever. So what a reporter typed is only in `reporters`, which is
not logged, and a case holds only the text that the centre has approved.
"""

from datetime import date

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    Double,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
)

from db.tables import office
from office.casework.letters.tables import writers
from office.council.places.tables import communes
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_column, text_columns, words_column
from office.kit.files.tables import files
from office.kit.link_keys import key_table
from office.kit.notices.outbox import mail_table
from office.kit.rights.tables import unit

cases = Table(
    "feedback_case",
    office,
    Column("id", Integer, primary_key=True),
    text_column("code"),
    *text_columns("channel", "kind", "title", "text"),
    Column("public", Boolean, nullable=False),  # title, text, position and photos may be shown
    Column("commune", ForeignKey(communes.c.id)),
    *text_columns("place", "village"),
    Column("lat", Double),
    Column("lon", Double),
    Column("public_place", Boolean),  # confirmed by a clerk; otherwise the position is rounded
    Column("people", Integer, nullable=False),  # who have reported it
    Column("received_at", BigInteger, nullable=False),
    Column("received_on", Date, nullable=False, index=True),
    *text_columns("state", "reason", "remark"),  # the remark tells the reporter where to go
    Column("same_as", ForeignKey("feedback_case.id"), index=True),
    Column("urgent", Boolean, nullable=False),
    text_column("body"),  # the lead
    Column("unit", ForeignKey(unit.c.id)),
    text_column("person"),  # the account that answers for it, if one is named
    Column("first_due", Date, nullable=False),  # an extension does not move it
    Column("due", Date, nullable=False),
    Column("asked_due", Date),  # an extension that waits for its decision
    Column("stopped_on", Date),  # while the body waits for the reporter or the centre
    Column("done_on", Date),  # the day of the answer that was published
    Column("published_on", Date),
    Column("extended", Boolean, nullable=False),
    Column("proven", Boolean, nullable=False),  # by evidence or the reporter, and not disputed
    text_column("verdict"),
    Column("rating", Integer),
    Column("reopened_on", Date),
    text_column("last_step"),
    Column("moved_on", Date, nullable=False),
    words_column("code", "title", "place", "village"),
    # Set only while other cases are merged into it: see `terms.py`.
    Column("own_urgent", Boolean),
    Column("own_first_due", Date),
    Column("own_due", Date),
    Column("was_same_as", Integer, index=True),  # the case that it was last taken out of
    Index("ix_feedback_code", "code", unique=True),
    Index("ix_feedback_state", "state", "first_due"),
    Index("ix_feedback_unit", "unit", "state"),
    Index("ix_feedback_commune", "commune", "received_on"),
    # The figures of a period are counted from this index alone.
    Index(
        "ix_feedback_due",
        *("first_due", "state", "done_on", "proven", "extended", "stopped_on"),
        *("commune", "body", "received_on", "rating", "reopened_on"),
    ),
    sqlite_autoincrement=True,
)


class FeedbackCase(Record, frozen=True):
    """A citizen's on-site report, and where its handling stands."""

    stored_in = cases

    id: int
    code: str
    channel: str
    kind: str
    title: str
    text: str
    public: bool
    commune: int | None
    place: str
    village: str
    lat: float | None
    lon: float | None
    public_place: bool | None
    people: int
    received_at: int
    received_on: date
    state: str
    reason: str
    remark: str
    same_as: int | None
    urgent: bool
    body: str
    unit: int | None
    person: str
    first_due: date
    due: date
    asked_due: date | None
    stopped_on: date | None
    done_on: date | None
    published_on: date | None
    extended: bool
    proven: bool
    verdict: str
    rating: int | None
    reopened_on: date | None
    last_step: str
    moved_on: date
    own_urgent: bool | None
    own_first_due: date | None
    own_due: date | None
    was_same_as: int | None

    @property
    def position(self) -> tuple[float, float] | None:
        return None if self.lat is None or self.lon is None else (self.lat, self.lon)


steps = Table(
    "feedback_step",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    Column("at", BigInteger, nullable=False),
    *text_columns("step", "actor", "body", "text"),  # never a reporter's own words
    Column("day", Date),  # the deadline that was set or asked for
    sqlite_autoincrement=True,
)


class CaseStep(Record, frozen=True):
    stored_in = steps

    id: int
    feedback: int
    at: int
    step: str
    actor: str
    body: str
    text: str
    day: date | None


answers = Table(
    "feedback_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    *text_columns("owner", "body", "team", "text", "state"),
    Column("unit", ForeignKey(unit.c.id)),
    Column("declines", Boolean, nullable=False),
    Column("day", Date, nullable=False),
    sqlite_autoincrement=True,
)


class CaseAnswer(Record, frozen=True):
    stored_in = answers

    id: int
    feedback: int
    owner: str
    body: str
    team: str
    text: str
    state: str
    unit: int | None
    declines: bool
    day: date


# Not logged, so that a photo can be erased.
photos = Table(
    "feedback_photo",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    Column("answer", ForeignKey(answers.c.id), index=True),  # none: from a reporter
    Column("at", BigInteger, nullable=False),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),  # never public
    Column("boxes", JSON),  # what to cover: x, y, width and height as shares of the picture
    Column("covered", ForeignKey(files.c.digest), index=True),  # once the centre has approved it
    Column("metres", Integer),  # from the case's place, if the official's phone gave a position
    sqlite_autoincrement=True,
)


class CasePhoto(Record, frozen=True):
    stored_in = photos

    id: int
    feedback: int
    answer: int | None
    at: int
    file: str
    boxes: list[list[float]] | None
    covered: str | None
    metres: int | None


reporters = Table(
    "feedback_reporter",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    Column("decides", Boolean, nullable=False),  # whoever joins later only follows
    text_column("key"),  # the digest of the key on their phone
    Column("at", BigInteger, nullable=False),
    *text_columns("said", "landmark", "reply", "objection", "language"),
    Column("consents", Boolean),  # to publishing the words; none: was not asked
    Column("contact", LargeBinary),  # sealed; none once another register shares the `sender`
    Column("sender", ForeignKey(writers.c.id), index=True),
    Index("ix_feedback_reporter_key", "key", unique=True),
    sqlite_autoincrement=True,
)


class Reporter(Record, frozen=True):
    stored_in = reporters

    id: int
    feedback: int
    decides: bool
    key: str
    at: int
    said: str
    landmark: str
    reply: str
    objection: str
    language: str
    consents: bool | None
    contact: bytes | None
    sender: int | None


TYPED = ("said", "landmark", "reply", "objection")  # a reporter's own words

looks = Table(
    "feedback_look",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    *text_columns("person", "reason"),
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

# The days to answer. The most specific row applies: body and kind, body, kind, or neither.
limits = Table(
    "feedback_limit",
    office,
    Column("id", Integer, primary_key=True),
    text_column("kind"),
    Column("unit", ForeignKey(unit.c.id)),
    Column("days", Integer, nullable=False),  # working days
    sqlite_autoincrement=True,
)

# What the centre has set. It has one row, or none until something is saved.
switches = Table(
    "feedback_switch",
    office,
    Column("id", Integer, primary_key=True),
    Column("takes_reports", Boolean, nullable=False),
    *text_columns("hotline", "text_number"),
    Column("screening_hours", Integer, nullable=False),
    sqlite_autoincrement=True,
)

# Links for a body without an account. These five tables are not in the change log, and have no
# foreign key to a case, which would keep a change from being undone.
links = Table(
    "feedback_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", Integer, nullable=False, index=True),
    *text_columns("body", "address"),
    Column("revoked_at", BigInteger),
    sqlite_autoincrement=True,
)
link_keys = key_table("feedback_link_key", links)
link_mails = mail_table("feedback_link_mail", links)
reminder_mails = mail_table("feedback_reminder_mail", links)

reminded = Table(
    "feedback_reminder",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", Integer, nullable=False, index=True),
    Column("due", Date, nullable=False),
    Column("step", Integer),  # days after `due`
    Column("day", Date, nullable=False),
    text_column("body"),
    Column("reached", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.blanked(reporters.c.id, Whose.REPORTER, Part.WORDS, *TYPED)
citizen_words.blanked(reporters.c.id, Whose.CONTACT, Part.CONTACT, "contact", "sender")
citizen_words.deleted(photos.c.id, Whose.PHOTO, Part.FILES)
citizen_words.masked(cases.c.id, Whose.CASE, "title", "text", "remark", places=("place", "village"))
citizen_words.masked(steps.c.feedback, Whose.CASE, "text")
citizen_words.masked(answers.c.feedback, Whose.CASE, "text", "team")
citizen_words.masked(looks.c.feedback, Whose.CASE, "reason")
