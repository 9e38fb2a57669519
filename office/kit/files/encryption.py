"""Encrypt files with the installation's key, in chunks so that any size fits in memory."""

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain
from typing import IO

from hub.auth.keys import Key, is_missing, load_key
from hub.errors import UserError
from hub.settings import Settings

SEALED = "sealed"  # the upload argument that holds the purpose of the encryption key
HEADER = b"\0sealed in pieces\0"
CHUNK_SIZE = 2**20
ENCRYPTED_CHUNK_SIZE = CHUNK_SIZE + 40  # with its nonce and its tag


def key_for(settings: Settings, purpose: str) -> Key:
    """Derive the key for one purpose from the installation's key, which must not be lost."""
    if is_missing(settings.keys_dir):  # loading would generate a new key
        raise UserError("files.upload_gone")
    return load_key(settings.keys_dir).derive(purpose)


def encrypt_file(key: Key, content: IO[bytes]) -> Iterator[bytes]:
    content.seek(0)
    return chain([HEADER], map(key.seal, iter(partial(content.read, CHUNK_SIZE), b"")))


def decrypt_file(key: Key, chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Decrypt a file encrypted in chunks or as a whole. Raise ValueError if the key is wrong."""
    buffer = bytearray()
    chunked = False
    for chunk in chunks:
        buffer += chunk
        if not chunked and buffer.startswith(HEADER):
            buffer = buffer[len(HEADER) :]
            chunked = True
        while chunked and len(buffer) > ENCRYPTED_CHUNK_SIZE:
            yield key.unseal(bytes(buffer[:ENCRYPTED_CHUNK_SIZE]))
            del buffer[:ENCRYPTED_CHUNK_SIZE]
    yield key.unseal(bytes(buffer))
