"""Stores of files and of blocks that show neither names, digests nor content. libsodium encrypts.

A file is one `secretstream`, and a block is a `secretbox`, so damage never spreads beyond either.
"""

import os
import secrets
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import IO, BinaryIO

from nacl import bindings as sodium
from nacl.exceptions import CryptoError
from nacl.secret import SecretBox

from hub import atomic
from hub.auth.keys import Key
from hub.record.backups import PART, sync_to_disk
from hub.record.blocks import BlockStore

CHUNK_BYTES = 1 << 20
PADDING_BYTES = 4096  # an exact size would identify a known document
HEADER_BYTES = sodium.crypto_secretstream_xchacha20poly1305_HEADERBYTES
TAG_BYTES = sodium.crypto_secretstream_xchacha20poly1305_ABYTES
MESSAGE = sodium.crypto_secretstream_xchacha20poly1305_TAG_MESSAGE
FINAL = sodium.crypto_secretstream_xchacha20poly1305_TAG_FINAL
LENGTH_BYTES = 4
SEALED_LENGTH_BYTES = SecretBox.NONCE_SIZE + SecretBox.MACBYTES + LENGTH_BYTES


class DamagedFile(FileNotFoundError):
    """An encrypted file is altered or cut short, which leaves no more of it than a missing one."""


class EncryptedFiles:
    """An office's `Store` on a backup disk. Only the last part of a key identifies its file."""

    def __init__(self, root: Path, key: Key) -> None:
        self.root = root
        self._key = key

    def path(self, key: str) -> Path:
        name = self._key.digest("name", key.rpartition("/")[2].encode()).hex()[:40]
        return self.root / name[:2] / name

    def has(self, key: str, size: int) -> bool:
        """Return whether a file of about this size is stored, without reading it."""
        padded = (size // PADDING_BYTES + 1) * PADDING_BYTES
        expected = HEADER_BYTES + padded + (size // CHUNK_BYTES + 1) * TAG_BYTES
        file = self.path(key)
        return file.is_file() and file.stat().st_size == expected

    def put(self, key: str, content: IO[bytes]) -> None:
        self.write(key, iter(lambda: content.read(CHUNK_BYTES), b""))

    def write(self, key: str, chunks: Iterable[bytes]) -> None:
        """Store a file atomically and durably."""
        target = self.path(key)
        part = target.with_name(secrets.token_hex(8) + PART)
        target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with atomic.writing(target, sync=False, temporary=part) as stream:
            _write_steadily(stream, _encrypt(self._secret(target), chunks))
            stream.flush()
            sync_to_disk([part])
        sync_to_disk([target.parent, self.root])

    def read(self, key: str) -> Iterator[bytes]:
        """Yield the content as the disk holds it, or raise FileNotFoundError."""
        file = self.path(key)
        with file.open("rb") as stream:
            os.posix_fadvise(stream.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            try:
                yield from _decrypt(self._secret(file), stream)
            except CryptoError as error:
                raise DamagedFile(str(file)) from error

    def delete(self, key: str) -> None:
        self.path(key).unlink(missing_ok=True)

    def older(self, folder: str, timestamp: float) -> Iterator[str]:
        """Yield nothing: a key cannot be worked out from its file."""
        yield from ()

    def keep_only(self, keys: Iterable[str]) -> None:
        for file in {*self.root.glob("*/*")} - {*map(self.path, keys)}:
            file.unlink(missing_ok=True)

    def _secret(self, file: Path) -> bytes:
        """Return a file's key.

        Each file has a key of its own, so that none can stand in for another.
        """
        return self._key.digest("file", file.name.encode())


def _write_steadily(stream: BinaryIO, chunks: Iterable[bytes]) -> None:
    """Write chunks and sync each full one, because a vote's fsync may wait for unwritten data."""
    for chunk in chunks:
        stream.write(chunk)
        if len(chunk) > CHUNK_BYTES:
            atomic.sync_stream(stream)


def _encrypt(secret: bytes, chunks: Iterable[bytes]) -> Iterator[bytes]:
    state = sodium.crypto_secretstream_xchacha20poly1305_state()
    push = sodium.crypto_secretstream_xchacha20poly1305_push
    yield sodium.crypto_secretstream_xchacha20poly1305_init_push(state, secret)
    waiting = b""
    for chunk in chunks:
        waiting += chunk
        while len(waiting) >= CHUNK_BYTES:
            yield push(state, waiting[:CHUNK_BYTES], tag=MESSAGE)
            waiting = waiting[CHUNK_BYTES:]
    yield push(state, sodium.sodium_pad(waiting, PADDING_BYTES), tag=FINAL)


def _decrypt(secret: bytes, stream: IO[bytes]) -> Iterator[bytes]:
    state = sodium.crypto_secretstream_xchacha20poly1305_state()
    sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, stream.read(HEADER_BYTES), secret)
    while True:
        sealed = stream.read(CHUNK_BYTES + TAG_BYTES)
        chunk, tag = sodium.crypto_secretstream_xchacha20poly1305_pull(state, sealed)
        if tag == FINAL:
            yield sodium.sodium_unpad(chunk, PADDING_BYTES)
            return
        yield chunk


class EncryptedBlocks(BlockStore):
    """Each member of a pack is its sealed length, then the sealed gzip member."""

    def __init__(self, folder: Path, key: Key) -> None:
        self._lengths, self._members = key.derive("lengths"), key.derive("blocks")
        super().__init__(folder)

    def _encode(self, block: bytes) -> bytes:
        sealed = self._members.seal(super()._encode(block))
        return self._lengths.seal(len(sealed).to_bytes(LENGTH_BYTES)) + sealed

    def _decode(self, content: bytes, start: int = 0) -> tuple[bytes, int]:
        body = start + SEALED_LENGTH_BYTES
        with suppress(ValueError):
            end = body + int.from_bytes(self._lengths.unseal(content[start:body]))
            return super()._decode(self._members.unseal(content[body:end]))[0], end - start
        return b"", 0

    def _find_member(self, content: bytes, start: int) -> int:
        return start if start < len(content) else -1  # nothing marks a member, so try each byte
