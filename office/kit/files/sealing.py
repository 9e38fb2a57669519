"""Files that only the installation's key opens. They are sealed in pieces, so any size fits."""

from __future__ import annotations

from functools import partial
from itertools import chain
from typing import IO, TYPE_CHECKING

from hub.auth.keys import Key, is_missing, load_key
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from hub.settings import Settings

SEALED = "sealed"  # among an upload's `args`: the purpose of the key that seals it
HEAD = b"\0sealed in pieces\0"
PIECE = 2**20
SEALED_PIECE = PIECE + 40  # with its nonce and its tag


def key_for(settings: Settings, purpose: str) -> Key:
    if is_missing(settings.keys_dir):  # loading would make another
        raise Refused("files.upload_gone")
    return Key(load_key(settings.keys_dir).digest(purpose, b""))


def sealed(key: Key, content: IO[bytes]) -> Iterator[bytes]:
    content.seek(0)
    return chain([HEAD], map(key.seal, iter(partial(content.read, PIECE), b"")))


def unsealed(key: Key, chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield a file that was sealed in pieces or as a whole; ValueError under another key."""
    held, in_pieces = bytearray(), False
    for chunk in chunks:
        held += chunk
        if not in_pieces and held.startswith(HEAD):
            held, in_pieces = held[len(HEAD) :], True
        while in_pieces and len(held) > SEALED_PIECE:
            yield key.unseal(bytes(held[:SEALED_PIECE]))
            del held[:SEALED_PIECE]
    yield key.unseal(bytes(held))
