"""Stores and reads a reporter's key and encrypted contact. Every look at a contact is recorded.

The key is a secret on the reporter's phone, which shows that a report is theirs.
"""

from msgspec import Struct, json, structs
from sqlalchemy import ColumnElement, Connection, Text, bindparam, cast, select

from hub.auth.keys import Key
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import store
from office.casework.feedback.tables import Reporter, looks, reporters
from office.casework.letters.identity import Identities, Writer, release_writers
from office.casework.letters.tables import writers
from office.kit.changes import Change
from office.kit.citizen_words import Whose, erase_rows
from office.kit.files.encryption import key_for
from office.kit.fingerprints import digest_of
from office.kit.zalo.consent import stop
from office.kit.zalo.tables import consents

BLOCK = 256  # bytes; the length of a row must not tell the length of a name
ZALO_PREFIX = "reporter:"
HAS_ZALO = (ZALO_PREFIX + cast(reporters.c.id, Text)).in_(select(consents.c.recipient))
HAS_CONTACT = reporters.c.contact.is_not(None) | reporters.c.sender.is_not(None)
IS_REACHABLE = HAS_CONTACT | HAS_ZALO
_BY_KEY = select(reporters).filter_by(key=bindparam("key"))  # built once: a flood asks it often


class Contact(Struct, frozen=True, kw_only=True):
    name: str = ""
    phone: str = ""
    email: str = ""


def key_of(settings: Settings) -> Key:
    """Return the key that encrypts reporters' contacts and signs their links."""
    return key_for(settings, "feedback")


def zalo_recipient(reporter: int) -> str:
    """Return the name under which a reporter's Zalo consent is stored."""
    return f"{ZALO_PREFIX}{reporter}"


def find_reporter_by_key(connection: Connection, key: str) -> Reporter | None:
    row = connection.execute(_BY_KEY, {"key": digest_of(key)}).first()
    return None if row is None else Reporter.from_row(row)


def seal_contact(key: Key, contact: Contact) -> bytes | None:
    """Encrypt a contact, padded to hide its length. Return None for an empty contact."""
    line = json.encode(contact)
    return None if contact == Contact() else key.seal(line + b" " * (-len(line) % BLOCK))


def unseal_contact(key: Key, contact: bytes) -> Contact:
    """Decrypt a contact. Raise UserError if it was encrypted with another key."""
    try:
        return json.decode(key.unseal(contact), type=Contact)
    except ValueError as error:
        raise UserError("letters.other_key") from error


def contact_of(connection: Connection, settings: Settings, reporter: Reporter) -> Contact:
    """Return a reporter's contact for the program's own use, such as sending a message.

    To show a contact to a person, use `look`, which records it.
    """
    if reporter.sender:
        writer = Identities(connection, settings).one(reporter.sender).writer or Writer()
        return Contact(name=writer.name, phone=writer.phone, email=writer.email)
    return unseal_contact(key_of(settings), reporter.contact) if reporter.contact else Contact()


def has_contact(reporter: Reporter) -> bool:
    return bool(reporter.contact or reporter.sender)


def share_contact(
    connection: Connection, settings: Settings, reporter: Reporter, writer: int
) -> None:
    """Move a reporter's contact to a writer in the register of letters, and refer to that writer.

    Nothing changes if the two contacts disagree.
    """
    if reporter.sender == writer or not has_contact(reporter):
        return
    contact = contact_of(connection, settings, reporter)
    if Identities(connection, settings).absorb(writer, Writer(**structs.asdict(contact))):
        shared = reporters.update().filter_by(id=reporter.id)
        connection.execute(shared.values(contact=None, sender=writer))
        release_writers(connection, [reporter.sender])


def erase_contacts(connection: Connection, which: ColumnElement[bool]) -> list[str]:
    """Erase reporters' contacts and messages, and return the catalogue keys of what was erased.

    A shared sender stays for as long as the submission or the letter keeps them.
    """
    ids = connection.scalars(select(reporters.c.id).where(which)).all()
    erased = erase_rows(connection, Whose.CONTACT, ids)
    release_writers(connection, erased.references[writers])
    stop(connection, map(zalo_recipient, ids))
    return erased.parts


def look(tx: Change, settings: Settings, case_id: int, reason: str) -> list[Contact]:
    """Record who looks at a case's contacts and why, and return the contacts.

    Show nothing before the change has committed.
    """
    audit_entry = {"feedback": case_id, "person": tx.by.actor, "at": tx.now, "reason": reason}
    tx.connection.execute(looks.insert().values(audit_entry))
    contacts = (
        contact_of(tx.connection, settings, reporter)
        for reporter in store.list_reporters(tx.connection, case_id)
    )
    return [contact for contact in contacts if contact != Contact()]
