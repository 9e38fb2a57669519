"""Collects what is stored about one sender, and nothing about the others of their matter."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback import store as cases
from office.casework.feedback.personal_data import own_photos
from office.casework.feedback.tables import TYPED, CasePhoto, Reporter, photos
from office.casework.letters.identity import Identities, Writer
from office.kit.database.records import fetch_all
from office.kit.files.content import read_stored_file
from office.kit.shortcuts import or_404
from office.public.citizen_inbox import queries as inbox
from office.public.citizen_inbox.matters import submission_and_reporter
from office.public.citizen_inbox.trail import Trail, follow_case, follow_submission
from office.public.submissions import store
from office.public.submissions.data_requests import DataRequest, Kind, State
from office.public.submissions.files import files_of, read_sealed
from office.public.submissions.targets import RequestTarget
from office.public.submissions.tracks import tracks

COPY_DAYS = 30  # for which a receipt's code opens a released copy


class Sender(Struct, frozen=True, kw_only=True):
    """Where one sender's data is stored. A submission that became a report has both rows."""

    submission: int | None
    reporter: Reporter | None
    writer: int | None  # holds the contact, once another register shares it
    protected_writers: tuple[int, ...]  # whose protection covers this sender
    is_set_aside: bool  # as a possible denunciation, which has no writer yet
    is_confidential: bool  # a complaint as well as a denunciation, so that it tells neither


class SentFile(NamedTuple):
    name: str
    digest: str
    is_sealed: bool

    def read(self, settings: Settings) -> bytes:
        return (read_sealed if self.is_sealed else read_stored_file)(settings, self.digest)


class DataCopy(Struct, frozen=True):
    """A sender's own data. Each of `facts` is a catalogue key and its value."""

    contact: Writer
    facts: list[tuple[str, str]]
    files: list[SentFile]

    def file(self, name: str) -> SentFile:
        return or_404(next((file for file in self.files if file.name == name), None))


def find_sender(connection: Connection, settings: Settings, target: RequestTarget) -> Sender:
    submission, reporter = submission_and_reporter(connection, target.kind, target.id)
    stored = store.get(connection, submission) if submission else None
    trail = follow_submission(connection, submission) if submission else Trail()
    if reporter and not submission:
        trail = follow_case(connection, reporter.feedback)
    writer = (stored.sender if stored else None) or (reporter.sender if reporter else None)
    item = inbox.find(connection, submission) if submission else None
    related = [writer, item.writer if item else None, *(letter.writer for letter in trail.letters)]
    views = Identities(connection, settings).shown(filter(None, related)).values()
    protected = tuple(view.id for view in views if view.protected)
    is_protected = bool(protected or (submission and inbox.is_protected(connection, submission)))
    track = tracks().get(stored.track) if stored else None
    return Sender(
        submission=submission,
        reporter=reporter,
        writer=writer,
        protected_writers=protected,
        is_set_aside=is_protected and not protected,
        is_confidential=bool(is_protected or trail.letters or (track and track.confidential)),
    )


def contact_of(connection: Connection, settings: Settings, sender: Sender) -> Writer:
    """Return a sender's contact details. The caller must guard a protected sender's."""
    if sender.writer:
        return Identities(connection, settings).contact(sender.writer)
    if sender.submission:
        submission = or_404(store.get(connection, sender.submission))
        sent = store.content_of(connection, settings, submission)
        return Writer(**{name: getattr(sent, name) for name in store.CONTACT})
    given = identity.contact_of(connection, settings, or_404(sender.reporter))
    return Writer(name=given.name, phone=given.phone, email=given.email)


def copy_of(connection: Connection, settings: Settings, sender: Sender) -> DataCopy:
    """Return a sender's data. The caller must guard a protected sender's."""
    contact = contact_of(connection, settings, sender)
    facts = [
        (f"sender_data.{name}", getattr(contact, name)) for name in (*store.CONTACT, "id_number")
    ]
    files: list[SentFile] = []
    if sender.submission:
        submission = or_404(store.get(connection, sender.submission))
        sent = store.content_of(connection, settings, submission)
        facts += ("sender_data.text", sent.text), ("sender_data.place", sent.details.get("place"))
        own = files_of(connection, sender.submission)
        files += (SentFile(f"tep-{file.id}.{file.type or 'bin'}", file.file, True) for file in own)
    if sender.reporter:
        facts += _reporter_facts(connection, sender.reporter)
        taken = select(photos).where(own_photos(sender.reporter)).order_by(photos.c.id)
        for photo in fetch_all(connection, CasePhoto, taken):
            files.append(SentFile(f"anh-{photo.id}.jpg", photo.file, False))
    return DataCopy(contact, [fact for fact in dict.fromkeys(facts) if fact[1]], files)


def _reporter_facts(connection: Connection, reporter: Reporter) -> Iterator[tuple[str, str]]:
    """Yield a reporter's words. A case's position is that of its first reporter alone."""
    labels = {"said": "text", "landmark": "place"}
    yield from (
        (f"sender_data.{labels.get(name, name)}", getattr(reporter, name)) for name in TYPED
    )
    case = cases.get_case(connection, reporter.feedback)
    if reporter.decides and case.lat is not None:
        yield "sender_data.position", f"{case.lat:.6f}, {case.lon:.6f}"


def copy_open_until(asked: DataRequest) -> date | None:
    """Return the last day on which a released copy opens online, or None for other requests."""
    is_released = asked.kind is Kind.COPY and asked.state is State.GRANTED
    return asked.decided_on + timedelta(COPY_DAYS) if is_released and asked.decided_on else None
