"""Reads the accounts that signers have linked at a service for signing by phone.

An account's user id is a citizen number, so it is stored encrypted.
"""

from contextlib import suppress

from msgspec import Struct
from sqlalchemy import Engine, select

from hub.auth.keys import Key
from hub.errors import UserError
from hub.settings import Settings
from office.kit.files.encryption import key_for
from office.papers.signing.mobile.tables import accounts


class Account(Struct, frozen=True):
    id: int
    service: str
    user_id: str
    holder: str


def read_accounts(office: Engine, settings: Settings, **filters: str) -> list[Account]:
    """Return accounts, the newest first. One whose key is lost counts as not linked."""
    query = select(accounts).filter_by(**filters).order_by(accounts.c.id.desc())
    with office.connect() as connection:
        rows = connection.execute(query).all()
    found = []
    for row in rows:
        with suppress(UserError, ValueError):
            user_id = decrypt(settings, bytes.fromhex(row.user_id)).decode()
            found.append(Account(row.id, row.service, user_id, row.holder))
    return found


def encrypt(settings: Settings, content: bytes) -> bytes:
    return _key(settings).seal(content)


def decrypt(settings: Settings, sealed: bytes) -> bytes:
    try:
        return _key(settings).unseal(sealed)
    except ValueError:
        raise UserError("mobile.key_lost") from None


def _key(settings: Settings) -> Key:
    try:
        return key_for(settings, "phone signing")
    except UserError:
        raise UserError("mobile.key_lost") from None
