"""Receives a submission, and hands it to a register or a delegate, or closes it."""

import secrets
from collections.abc import Collection, Mapping, Sequence
from io import BytesIO

from sqlalchemy import Connection, Engine, select

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity, intake
from office.casework.letters import store as letters
from office.casework.letters.earlier_petitions import recall_to_letter
from office.casework.letters.identity import Identities, Writer, mask_writer
from office.casework.letters.rules import Source, first_eligibility
from office.casework.letters.sealing import letter_entered
from office.casework.petitions import online
from office.casework.petitions.directory import Directory
from office.kit.changes import Change
from office.kit.files.content import save_file
from office.kit.subjects import Subject
from office.public.citizen_inbox import evidence, queries
from office.public.citizen_inbox.rules import (
    CAN_REOPEN,
    MAX_WAITING,
    TRACK_OF,
    Kind,
    State,
    TrackName,
)
from office.public.citizen_inbox.tables import ReceivedItem, items, switches
from office.public.delegate_messages import operations as messages
from office.public.delegate_messages.tables import messages as message_table
from office.public.submissions import store
from office.public.submissions.files import files_of, read_sealed
from office.public.submissions.retention import erase_content
from office.public.submissions.store import Content
from office.public.submissions.tables import submissions
from office.text.privacy.reporters import mask_personal_data


def set_switch(tx: Change, *, on: bool) -> None:
    tx.update_or_insert(switches, {}, takes_submissions=on)


def receive(tx: Change, settings: Settings, submission: int, kind: Kind) -> None:
    connection = tx.connection
    if queries.count_waiting(connection) >= MAX_WAITING:
        raise UserError("citizen_inbox.full")
    writer = None
    if kind == Kind.DENUNCIATION:
        writer = Identities(connection, settings).seal(Writer(), protected=True)
    connection.execute(items.delete().filter_by(id=submission, state=State.DELIVERED))
    new = {"id": submission, "kind": kind, "state": State.WAITING, "writer": writer}
    connection.execute(items.insert().values(new))
    store.set_track(connection, submission, TRACK_OF[kind])


def without_sender(content: Content, words: str, *, protected: bool = False) -> str:
    """Return a text with the submission's sender, and any numbers, masked."""
    return mask_personal_data(mask_writer(content.reader.own, words, protected=protected))


def enter_petition(
    tx: Change, settings: Settings, item: ReceivedItem, form: online.OnlinePetitionForm
) -> None:
    form.text.data = without_sender(store.content_of(tx.connection, settings, item), form.text.data)
    petition = online.enter(tx, form, localtime(item.at).date())
    store.set_track(tx.connection, item.id, TrackName.PETITION)
    _finish(tx, item, State.ENTERED, petition=petition)


def share_submission(
    connection: Connection, settings: Settings, item: store.HasContent, writer: int
) -> None:
    """Make a submission refer to a writer, who also gets a name that was only in the words."""
    store.share_contact(connection, settings, item, writer)
    words = store.unseal(store.key_of(settings), item.content).text
    Identities(connection, settings).complete_from_words(writer, words)


def enter_letter(
    tx: Change,
    settings: Settings,
    item: ReceivedItem,
    kind: str,
    summary: str,
    neutral: str = "",
) -> None:
    """Enter an item in the register of letters. Its deadline counts from the day it was sent."""
    identities = Identities(tx.connection, settings)
    writer = item.writer or identities.seal(Writer(), protected=False)
    share_submission(tx.connection, settings, item, writer)
    new = letters.NewLetter(
        writer=writer,
        kind=kind,
        summary=mask_personal_data(summary),
        neutral=mask_personal_data(neutral),
        received=localtime(item.at).date(),
        source=Source.ONLINE,
        eligibility=first_eligibility(Source.ONLINE, identities.has_name(writer)),
    )
    letter = letters.receive(tx, settings, new)
    evidence.keep_files(tx, settings, item, letter)
    store.set_track(tx.connection, item.id, TrackName.COMPLAINT)
    _finish(tx, item, State.ENTERED, letter=letter, writer=None)
    evidence.keep_words(tx, settings, item, writer)
    if petition := tx.connection.scalar(select(message_table.c.petition).filter_by(id=item.id)):
        recall_to_letter(tx, petition, letter)
    if petition or identities.one(writer).protected:  # which masks what was typed on the way
        letter_entered(tx, settings, letter)


def copy_photos(
    office: Engine, settings: Settings, item: ReceivedItem, now: int
) -> tuple[str, ...]:
    """Store decrypted copies of as many photos as a report takes. Call this outside any change."""
    with office.connect() as connection:
        photos = [file.file for file in files_of(connection, item.id) if file.type == "jpg"]
    contents = (read_sealed(settings, digest) for digest in photos[: intake.MOST_PHOTOS])
    return tuple(save_file(office, settings, BytesIO(photo), now) for photo in contents)


def enter_report(
    tx: Change,
    settings: Settings,
    item: ReceivedItem,
    typed: Mapping[str, str],
    photos: Sequence[str],
) -> None:
    """Open a case, which is then screened like any other. Only a listed commune is kept in it."""
    sender = Identities(tx.connection, settings).seal(Writer(), protected=False)
    store.share_contact(tx.connection, settings, item, sender)
    place = Directory(tx.connection).place(typed["place"], localtime(tx.now).date())
    report = intake.Report(
        key=secrets.token_hex(16),
        kind=typed["kind"],
        commune=place["commune"],
        place=place["place"] if place["commune"] else "",
        landmark="" if place["commune"] else typed["place"],
        said=typed["said"],
        sender=tx.connection.scalar(select(submissions.c.sender).filter_by(id=item.id)),
        language=item.language,
        photos=tuple(photos),
    )
    case = intake.receive(tx, identity.key_of(settings), report)
    store.set_track(tx.connection, item.id, TrackName.REPORT)
    reporter_key = store.key_of(settings).seal(report.key.encode())
    _finish(tx, item, State.ENTERED, feedback=case.id, reporter_key=reporter_key)


def deliver(tx: Change, item: ReceivedItem, delegate: str) -> None:
    """Give an item to a delegate as a message. `delegate` is the id of their public page."""
    messages.deliver(tx, item.id, delegate)
    _finish(tx, item, State.DELIVERED)


def reply(tx: Change, settings: Settings, item: ReceivedItem, words: str) -> None:
    """Answer the sender directly, and close the item."""
    _finish(tx, item, State.REPLIED, reply=store.key_of(settings).seal(words.encode()))
    store.close(tx.connection, item.id, tx.now)


def reply_of(settings: Settings, item: ReceivedItem) -> str:
    return _unsealed(settings, item, item.reply)


def reporter_key_of(settings: Settings, item: ReceivedItem) -> str:
    """Return the key with which the sender opens the case that their submission became."""
    return _unsealed(settings, item, item.reporter_key)


def decline(tx: Change, item: ReceivedItem, *, erase: bool) -> None:
    """Close an item without handling it. With `erase`, its content is erased at once."""
    _finish(tx, item, State.DECLINED)
    store.close(tx.connection, item.id, tx.now)
    if erase:
        erase_content(tx.connection, [item.id], tx.now)


def erase_secrets(tx: Change, subjects: Collection[str]) -> None:
    """Erase the originals of reports that were erased as state secrets."""
    cases = [subject.id for subject in map(Subject.parse, subjects) if subject.kind == "case"]
    if ids := tx.connection.scalars(select(items.c.id).where(items.c.feedback.in_(cases))).all():
        erase_content(tx.connection, ids, tx.now)


def reopen(tx: Change, item: ReceivedItem) -> None:
    if item.state not in CAN_REOPEN or item.content is None:
        raise UserError("citizen_inbox.moved_on")
    update(tx, item, state=State.WAITING, reply=None, handled_by=None, handled_at=None)
    store.set_track(tx.connection, item.id, TRACK_OF[Kind(item.kind)])


def end_protection(tx: Change, settings: Settings, item: ReceivedItem, reason: str) -> None:
    """Treat a mistaken denunciation as ordinary. This needs a permit and is logged."""
    if item.state != State.WAITING or item.kind != Kind.DENUNCIATION:
        raise UserError("citizen_inbox.moved_on")
    assert item.writer is not None  # `receive` gives every denunciation one
    Identities(tx.connection, settings).lift(tx, item.writer, reason)
    update(tx, item, kind=Kind.GENERAL)
    store.set_track(tx.connection, item.id, TrackName.GENERAL)


def update(tx: Change, item: ReceivedItem, **values: object) -> None:
    tx.connection.execute(items.update().filter_by(id=item.id).values(values))


def _finish(tx: Change, item: ReceivedItem, state: State, **values: object) -> None:
    update(tx, item, state=state, handled_by=tx.by.actor, handled_at=tx.now, **values)


def _unsealed(settings: Settings, item: ReceivedItem, sealed: bytes | None) -> str:
    """Decrypt a value stored beside a submission. It reads as "" once the submission is erased."""
    key = store.key_of(settings)
    return key.unseal(sealed).decode() if item.content and sealed and key.can_unseal(sealed) else ""
