"""Keeps a sender's own words and files with their letter, because the submission expires."""

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.settings import Settings
from office.casework.letters import scans
from office.casework.letters.identity import Identities
from office.kit.changes import Change
from office.kit.files.tables import files
from office.public.citizen_inbox.tables import ReceivedItem
from office.public.submissions import store
from office.public.submissions.files import files_of, read_sealed


def file_prefix(submission: int) -> str:
    """Return how the names of a submission's files begin. Erasure finds them by this."""
    return f"ban-gui-{submission}-"


def keep_words(tx: Change, settings: Settings, item: ReceivedItem, writer: int) -> None:
    """Add the text to a protected writer's originals, marked off from the staff's wordings."""
    identities = Identities(tx.connection, settings)
    if identities.one(writer).protected and (words := _words(settings, item)):
        label = text(LANGUAGES[0], "citizen_inbox.own_words")
        identities.keep_originals(writer, [f"{label}\n{words}"])


def keep_files(tx: Change, settings: Settings, item: ReceivedItem, letter: int) -> None:
    """Attach the text and the files, without the sender's contact."""
    prefix = file_prefix(item.id)
    if item.content is None or scans.find_by_prefix(tx.connection, settings, letter, prefix):
        return
    words = _words(settings, item).encode("utf-8-sig")
    scans.attach(tx, settings, letter, words, f"{prefix}1.txt", "txt")
    for number, file in enumerate(files_of(tx.connection, item.id), 2):
        if tx.connection.scalar(select(files.c.damaged).filter_by(digest=file.file)):
            continue
        content = read_sealed(settings, file.file)
        if not scans.has_content(tx.connection, settings, letter, content):  # through a report
            scans.attach(tx, settings, letter, content, f"{prefix}{number}.{file.type}", file.type)


def _words(settings: Settings, item: ReceivedItem) -> str:
    return store.unseal(store.key_of(settings), item.content).text
