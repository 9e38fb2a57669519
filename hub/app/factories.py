"""Create the bus, the ballot key store and the media client from the settings."""

import secrets

from db.box_keys import KeyFolder, KeyStore, KeyTable
from hub.app.media_client import MediaClient
from hub.app.relays import TurnCredentials
from hub.auth.keys import Key
from hub.bus import Bus
from hub.settings import Settings


def create_bus(settings: Settings) -> Bus:
    """Create the bus. The hub's name on it is unique, even across restarts."""
    hub = f"{settings.hub}-{secrets.token_hex(3)}"
    if not settings.redis_url:
        return Bus(hub)
    from hub.redis_bus import RedisBus  # a hub that is alone need not load it

    return RedisBus(hub, settings.redis_url, settings.redis_prefix)


def create_key_store(settings: Settings, key: Key) -> KeyStore:
    """Return the store for ballot box keys, which a reader of the ballots must not obtain."""
    if settings.database_url:
        return KeyTable(key.seal, key.unseal)
    return KeyFolder(settings.keys_dir)


def create_media_client(settings: Settings, bus: Bus, *, shared: bool) -> MediaClient | None:
    """Return the client of the media processes, or None if media is off."""
    if settings.media == "off":
        return None
    return MediaClient(settings.media_sockets, TurnCredentials.of(settings), bus, shared=shared)
