"""Stores and reads submissions. Everything that a citizen typed is sealed, that is, encrypted."""

from collections.abc import Sequence
from typing import Protocol

from msgspec import Struct, json, structs
from sqlalchemy import Connection, select

from hub.auth.keys import Key
from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters.identity import Identities, Writer, release_writers
from office.kit.database.records import fetch_first
from office.kit.files.encryption import key_for
from office.kit.fingerprints import digest_of
from office.public.submissions.tables import Submission, submission_files, submissions
from office.text.privacy.readers import Reader
from office.text.privacy.reporters import extract_reporter_name

BLOCK = 512  # bytes; the length of a row must not tell the length of a name
CONTACT = ("name", "phone", "email", "address")


class Content(Struct, frozen=True, kw_only=True):
    """What a citizen typed. `details` holds a track's own fields."""

    text: str = ""
    name: str = ""
    phone: str = ""
    email: str = ""
    address: str = ""
    details: dict[str, str] = {}

    @property
    def reader(self) -> Reader:
        """The sender, for checking what others write to them or about them."""
        name = self.name or extract_reporter_name(self.text)
        own = Writer(name=name, address=self.address, phone=self.phone, email=self.email)
        return Reader(own, "\n".join(filter(None, (self.text, self.details.get("place")))))


class HasContent(Protocol):
    """A submission, or a record of another table that is joined with one."""

    @property
    def id(self) -> int: ...
    @property
    def content(self) -> bytes | None: ...
    @property
    def sender(self) -> int | None: ...


class SealedFile(Struct, frozen=True):
    digest: str
    type: str
    size: int


class NewSubmission(Struct, frozen=True, kw_only=True):
    track: str
    key: str
    content: Content
    language: str
    at: int
    files: Sequence[SealedFile] = ()


def key_of(settings: Settings) -> Key:
    return key_for(settings, "submissions")


def add(connection: Connection, seal: Key, new: NewSubmission) -> int:
    """Store a submission in a write transaction, and return its id."""
    added = submissions.insert().values(
        track=new.track,
        key=digest_of(new.key),
        content=seal_content(seal, new.content),
        language=new.language,
        at=new.at,
    )
    submission = int(connection.execute(added.returning(submissions.c.id)).scalar_one())
    for file in new.files:
        row = {"submission": submission, "file": file.digest, "type": file.type, "size": file.size}
        connection.execute(submission_files.insert().values(row))
    return submission


def find_by_key(connection: Connection, key: str) -> int | None:
    """Return the id of the submission that a form with this key has already made."""
    query = select(submissions.c.id).filter_by(key=digest_of(key))
    submission_id: int | None = connection.scalar(query)
    return submission_id


def differs(
    connection: Connection, seal: Key, submission: int, content: Content, sizes: Sequence[int]
) -> bool:
    """Return whether a stored submission has other content, or files of other sizes."""
    stored = get(connection, submission)
    if (
        stored is None or stored.content is None
    ):  # sending an erased form again must not bring it back
        return False
    if stored.sender:  # a clerk may have corrected the contact since
        content = structs.replace(content, **dict.fromkeys(CONTACT, ""))
    stored_sizes = connection.scalars(
        select(submission_files.c.size).filter_by(submission=submission)
    )
    return sorted(stored_sizes) != sorted(sizes) or unseal(seal, stored.content) != content


def get(connection: Connection, submission: int) -> Submission | None:
    return fetch_first(connection, Submission, select(submissions).filter_by(id=submission))


def unseal(seal: Key, content: bytes | None) -> Content:
    """Decrypt a submission's content. It is empty once it has been erased."""
    try:
        return json.decode(seal.unseal(content), type=Content) if content else Content()
    except ValueError as error:
        raise UserError("letters.other_key") from error


def content_of(connection: Connection, settings: Settings, submission: HasContent) -> Content:
    """Return a submission's content with its sender's contact, wherever that is stored.

    The caller must guard a protected sender.
    """
    content = unseal(key_of(settings), submission.content)
    if not submission.sender:
        return content
    sender = Identities(connection, settings).contact(submission.sender)
    return structs.replace(content, **{name: getattr(sender, name) for name in CONTACT})


def share_contact(
    connection: Connection, settings: Settings, submission: HasContent, writer: int
) -> None:
    """Move a submission's contact to a writer in the register of letters, and refer to that.

    Nothing changes if the two contacts disagree.
    """
    if submission.sender == writer:
        return
    content = content_of(connection, settings, submission)
    contact = Writer(**{name: getattr(content, name) for name in CONTACT})
    if contact != Writer() and Identities(connection, settings).absorb(writer, contact):
        rest = seal_content(
            key_of(settings), structs.replace(content, **dict.fromkeys(CONTACT, ""))
        )
        shared = submissions.update().filter_by(id=submission.id)
        connection.execute(shared.values(content=rest, sender=writer))
        release_writers(connection, [submission.sender])


def replace_content(
    connection: Connection, settings: Settings, submission: int, **changes: object
) -> None:
    """Replace fields of what a submission itself stores, unless it is erased."""
    stored, seal = get(connection, submission), key_of(settings)
    if stored and stored.content:
        content = seal_content(seal, structs.replace(unseal(seal, stored.content), **changes))
        connection.execute(submissions.update().filter_by(id=submission).values(content=content))


def set_track(connection: Connection, submission: int, track: str) -> None:
    """Hand a submission to another track. Its code stays."""
    moved = submissions.update().filter_by(id=submission)
    connection.execute(moved.values(track=track, closed_at=None))


def close(connection: Connection, submission: int, now: int) -> None:
    """Record that the work on a submission has ended, which starts its retention period."""
    open_one = submissions.update().filter_by(id=submission, closed_at=None)
    connection.execute(open_one.values(closed_at=now))


def reopen(connection: Connection, submission: int) -> None:
    """Record that the work on a submission goes on, unless it has been erased."""
    intact = submissions.update().filter_by(id=submission, erased_at=None)
    connection.execute(intact.values(closed_at=None))


def seal_content(seal: Key, content: Content) -> bytes:
    """Encrypt content, padded to hide its length."""
    line = json.encode(content)
    return seal.seal(line + b" " * (-len(line) % BLOCK))
