"""The Official Account's tokens. A refresh token works once, so refreshing takes a lease.

A new pair goes to a file before the database, which may be locked or away. If Zalo's answer never
gets that far, the old token is tried again; once it is spent, an administrator must reconnect.

The lease is a timestamp in its row, which keeps other processes from refreshing at the same time.
"""

from contextlib import suppress

from msgspec import Struct, json
from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub import atomic
from hub.auth.keys import Key
from hub.auth.service import DAY, MINUTE
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.connections import ServiceError
from office.kit.database.records import fetch_first
from office.kit.files.encryption import key_for
from office.kit.fingerprints import digest_of
from office.kit.jobs.queue import queue_time
from office.kit.zalo import client
from office.kit.zalo.tables import ZaloAccount, account

LEASE = 5 * MINUTE  # longer than the slowest request
MARGIN = 5 * MINUTE
BUSY = "zalo.refreshing"
PENDING_FILE = "zalo-tokens.pending"


class Tokens(Struct, frozen=True):
    access: str
    refresh: str
    expires_at: int
    secret_digest: str  # a changed secret forces a refresh, which tests it


def connect(office: Engine, settings: Settings, code: str, verifier: str) -> None:
    """Exchange an authorization code for tokens, and store them.

    The same code again does nothing.
    """
    key = _key(settings)
    with office.connect() as connection:
        now = queue_time(connection)
        if connection.scalar(select(account.c.code_digest)) == digest_of(code):
            return
    grant = client.request_tokens(settings, "authorization_code", code=code, code_verifier=verifier)
    sealed = key.seal(_encode(settings, grant, now))
    with write(office) as connection:
        connection.execute(account.delete())
        connection.execute(account.insert().values(code_digest=digest_of(code), tokens=sealed))


def is_connected(connection: Connection, settings: Settings) -> bool:
    """Return whether tokens are stored that the current settings can decrypt."""
    try:
        _unseal(settings, connection.scalar(select(account.c.tokens)) or b"")
    except ServiceError:
        return False
    return True


def access_token(office: Engine, settings: Settings, rejected: str = "") -> str:
    """Return an access token. Refresh it if it is old, or the one that Zalo has `rejected`."""
    with write(office) as connection:
        now = queue_time(connection)
        stored = fetch_first(connection, ZaloAccount, select(account))
        if stored is None:
            raise ServiceError("zalo.not_connected")
        tokens = _unseal(settings, stored.tokens)
        is_fresh = now < tokens.expires_at - MARGIN and tokens.access != rejected
        if is_fresh and tokens.secret_digest == digest_of(settings.zalo_secret):
            return tokens.access
        if stored.leased_at is not None and abs(now - stored.leased_at) < LEASE:
            raise ServiceError(BUSY, temporary=True)
        connection.execute(account.update().values(leased_at=now))
    # It matches nothing if an administrator has connected or disconnected meanwhile.
    update = account.update().filter_by(tokens=stored.tokens).values(leased_at=None)
    try:
        sealed = _key(settings).seal(_refresh(settings, tokens, now))
    except ServiceError:
        with write(office) as connection:
            connection.execute(update.filter_by(leased_at=now))
        raise
    with write(office) as connection:
        connection.execute(update.values(tokens=sealed))
    return _unseal(settings, sealed).access


def _refresh(settings: Settings, old: Tokens, now: int) -> bytes:
    """Return the next pair of tokens as JSON, from the pending file or else from Zalo.

    Only the old pair decrypts the file, so it is useless afterwards.
    """
    key = _key(settings).derive("pending", json.encode(old))
    path = settings.data_dir / PENDING_FILE
    with suppress(OSError, ValueError):
        return key.unseal(path.read_bytes())
    grant = client.request_tokens(settings, "refresh_token", refresh_token=old.refresh)
    content = _encode(settings, grant, now)
    with suppress(OSError), path.open("wb") as file:
        file.write(key.seal(content))
        atomic.sync_stream(file)
    return content


def _encode(settings: Settings, grant: client.Grant, now: int) -> bytes:
    """Return the tokens of a grant as JSON. They expire after two days at most."""
    expires_at = now + min(grant.seconds * SECOND, 2 * DAY)
    secret_digest = digest_of(settings.zalo_secret)
    return json.encode(Tokens(grant.access_token, grant.refresh_token, expires_at, secret_digest))


def _unseal(settings: Settings, sealed: bytes) -> Tokens:
    """Decrypt stored tokens. Raise `ServiceError` if that fails."""
    try:
        return json.decode(_key(settings).unseal(sealed), type=Tokens)
    except ValueError, UserError:
        raise ServiceError("zalo.not_connected") from None


def _key(settings: Settings) -> Key:
    """Return the key that encrypts the tokens.

    It depends on the app and its addresses, so that no other server is sent the tokens.
    """
    destination = (settings.zalo_app_id, settings.zalo_oauth_url, settings.zalo_api_url)
    parts = [part.strip(" /") for part in destination]
    return key_for(settings, "zalo tokens").derive("destination", json.encode(parts))
