"""What a house is fitted with as its settings say: a bus, keys of boxes, sound and picture."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING

from db.box_keys import KeyFolder, KeyTable
from hub.app.media_line import MediaLine
from hub.app.relays import RelayDesk
from hub.bus import Bus

if TYPE_CHECKING:
    from db.box_keys import Keys
    from hub.auth.keys import Key
    from hub.settings import Settings


def bus_of(settings: Settings) -> Bus:
    """Return the bus that the settings name; on it no two hubs, nor two lives of one, are alike."""
    hub = f"{settings.hub}-{secrets.token_hex(3)}"
    if not settings.redis_url:
        return Bus(hub)
    from hub.redis_bus import RedisBus  # a hub that is alone need not load it

    return RedisBus(hub, settings.redis_url, settings.redis_prefix)


def box_keys(settings: Settings, key: Key) -> Keys:
    """Return where the keys of secret boxes are kept: never where the ballots could be read."""
    if settings.database_url:
        return KeyTable(key.seal, key.unseal)
    return KeyFolder(settings.keys_dir)


def media_line(settings: Settings, bus: Bus, *, shared: bool) -> MediaLine | None:
    """Return the line to the processes of sound and picture, unless there are none."""
    if settings.media == "off":
        return None
    return MediaLine(settings.media_sockets, RelayDesk.of(settings), bus, shared=shared)
