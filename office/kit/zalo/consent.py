"""Stores who has agreed to Zalo messages, and at which phone number."""

import re
from collections.abc import Iterable, Mapping

from msgspec import Struct
from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.errors import NotFound, UserError
from hub.settings import Settings
from office.kit.database.records import fetch_first
from office.kit.files.encryption import key_for
from office.kit.forms.fields import normalize_phone
from office.kit.shortcuts import or_404
from office.kit.zalo.tables import ZaloConsent, ZaloMessage, account, consents, messages

PERSON = "person:"


class ConsentSummary(Struct, frozen=True):
    """What a recipient is shown of their consent. `refused` means that no message can be sent."""

    last_digits: str
    refused: bool


class OpenedMessage(Struct, frozen=True):
    path: str
    can_stop: bool


def person_recipient(person: str) -> str:
    return PERSON + person


def address_recipient(address: str) -> str:
    return f"address:{address.lower()}"


def has_account(connection: Connection) -> bool:
    return connection.scalar(select(account.c.code_digest)) is not None


def mobile_number(raw_value: str) -> str:
    """Return a normalized Vietnamese mobile number, or "" for any other input.

    Foreign numbers are refused because a message abroad may cost any amount.
    """
    number = normalize_phone(raw_value)
    return number if re.fullmatch("0[35789][0-9]{8}", number) else ""


def agree(
    connection: Connection,
    settings: Settings,
    recipient: str,
    phone: str,
    now: int,
    *,
    name: str = "",
) -> None:
    """Record a consent. Call it only for the recipient's own request.

    Pass a `name` only if the page has said that Zalo gets it.
    """
    if not settings.uses_zalo:
        raise UserError("zalo.off")
    if not (number := mobile_number(phone)):
        raise UserError("zalo.bad_phone")
    sealed_name = key_for(settings, "zalo name").seal(name.encode()) if name else None
    earlier = get_consent(connection, recipient)
    if earlier and read_phone(settings, earlier) == number:
        renewed = consents.update().filter_by(id=earlier.id)
        connection.execute(renewed.values(refused=False, name=sealed_name))
        return
    stop(connection, [recipient])
    sealed = key_for(settings, "zalo phone").seal(number.encode())
    row = {
        "recipient": recipient,
        "phone": sealed,
        "name": sealed_name,
        "at": now,
        "refused": False,
    }
    connection.execute(consents.insert().values(row))


def stop(connection: Connection, recipients: Iterable[str]) -> None:
    """Erase these recipients' numbers. Their waiting messages will be skipped."""
    connection.execute(consents.delete().where(consents.c.recipient.in_(list(recipients))))


def get_consent(connection: Connection, recipient: str) -> ZaloConsent | None:
    return fetch_first(connection, ZaloConsent, select(consents).filter_by(recipient=recipient))


def read_phone(settings: Settings, consent: ZaloConsent) -> str:
    """Decrypt a consent's phone number. Return "" if the key is lost."""
    return _unseal(settings, "zalo phone", consent.phone)


def read_name(settings: Settings, consent: ZaloConsent) -> str:
    """Decrypt a consent's name. Return "" if it has none or the key is lost."""
    return _unseal(settings, "zalo name", consent.name) if consent.name else ""


def _unseal(settings: Settings, purpose: str, sealed: bytes) -> str:
    """Decrypt a text. Return "" if the key is missing or wrong."""
    try:
        return key_for(settings, purpose).unseal(sealed).decode()
    except ValueError, UserError:
        return ""


def summarize(connection: Connection, settings: Settings, recipient: str) -> ConsentSummary | None:
    """Return what a recipient is shown of their consent, or None if they have given none."""
    consent = get_consent(connection, recipient)
    if consent is None:
        return None
    phone = read_phone(settings, consent)
    return ConsentSummary(phone[-3:], consent.refused or not phone)


def open_message(
    office: Engine, token: str, form: Mapping[str, str], *, on_portal: bool
) -> OpenedMessage:
    """Look up the message that a link names, and withdraw its consent if the form has `stop`.

    The link can stop messages to the number that got it, and to no other.
    """
    if not re.fullmatch("[0-9a-f]{32}", token):
        raise NotFound
    query = select(messages).filter_by(token=token, on_portal=on_portal)
    with office.connect() as connection:
        message = or_404(fetch_first(connection, ZaloMessage, query))
        consent = connection.scalar(select(consents.c.id).filter_by(id=message.consent))
    if consent and "stop" in form:
        with write(office) as connection:
            connection.execute(consents.delete().filter_by(id=consent))
    return OpenedMessage(message.path, bool(consent) and "stop" not in form)
