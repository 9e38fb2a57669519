"""Submissions with their files and mail, and citizens' requests about their personal data.

Submissions are not in the change log, so that they can be erased.
"""

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    LargeBinary,
    Table,
    Text,
)

from db.tables import office
from office.casework.letters.tables import writers
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.kit.files.tables import files
from office.kit.notices.outbox import mail_table

submissions = Table(
    "submission",
    office,
    Column("id", Integer, primary_key=True),
    Column("track", Text, nullable=False, index=True),
    Column("key", Text, nullable=False, unique=True),  # the digest of the form's key
    Column("content", LargeBinary),  # sealed; none once erased
    # Once another register has the matter, the contact is there and no longer in `content`.
    Column("sender", ForeignKey(writers.c.id), index=True),
    Column("language", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("closed_at", BigInteger, index=True),  # the retention period starts here
    Column("erased_at", BigInteger),
    sqlite_autoincrement=True,
)


class Submission(Record, frozen=True):
    stored_in = submissions

    id: int
    track: str
    key: str
    content: bytes | None
    sender: int | None
    language: str
    at: int
    closed_at: int | None
    erased_at: int | None


submission_files = Table(
    "submission_file",
    office,
    Column("id", Integer, primary_key=True),
    Column("submission", ForeignKey(submissions.c.id), nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),  # sealed
    Column("type", Text, nullable=False),
    Column("size", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)


class SubmissionFile(Record, frozen=True):
    stored_in = submission_files

    id: int
    submission: int
    file: str
    type: str
    size: int


submission_mails = mail_table("submission_mail", submissions)

# Every kind of request about personal data. Logged, so it holds nothing that a citizen typed.
erasure_requests = Table(
    "erasure_request",
    office,
    Column("id", Integer, primary_key=True),
    Column("subject", Text, nullable=False, index=True),  # `submission:12` or `reporter:12`
    Column("asked_on", Date, nullable=False),
    Column("due", Date, nullable=False),
    Column("in_person", Boolean, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("decided_on", Date),
    Column("reason", Text, nullable=False, default=""),  # the clerk's answer
    Column("kept", JSON, nullable=False, default=[]),  # catalogue keys: what stayed or was done
    Column("kind", Text, nullable=False, server_default="erasure"),
    Column("reply_due", Date),  # none if it was asked in person, or under an earlier release
    Column("replied_on", Date),
    Column("extended_on", Date),
    Column("extension_reason", Text, nullable=False, server_default=""),
    sqlite_autoincrement=True,
)

# What the citizen wrote with a request. Not logged, and deleted when the request ends.
request_notes = Table(
    "data_request_note",
    office,
    Column("id", ForeignKey(erasure_requests.c.id), primary_key=True, autoincrement=False),
    Column("sealed", LargeBinary, nullable=False),
)

citizen_words.blanked(submissions.c.id, Whose.SUBMISSION, Part.SUBMISSION, "content", "sender")
citizen_words.deleted(submission_files.c.submission, Whose.SUBMISSION, Part.FILES)
# A mail server's refusal may quote the address.
citizen_words.deleted(submission_mails.c.link, Whose.SUBMISSION, Part.MESSAGES)
citizen_words.masked(erasure_requests.c.subject, Whose.SUBJECT, "reason", "extension_reason")
citizen_words.exempt(request_notes, "sealed")  # deleted when the request ends
