"""Store files as small blocks, each once, in packs that are written whole and never changed.

A pack is a gzip file with one member for each block. There is no index that could be damaged or
outdated: opening the store reads every pack, so it knows only the blocks that are intact.
"""

import os
import secrets
import zlib
from collections.abc import Iterable, Iterator, Set
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import IO, NamedTuple

from hub import atomic, progress
from hub.record.backups import PART, sync_to_disk

PACK = ".pack"
BLOCK_BYTES = 4096  # SQLite's page
MAX_LINE_BYTES = 4 * BLOCK_BYTES
MAX_BLOCK_BYTES = 2 * MAX_LINE_BYTES
PACK_BYTES = 4 << 20
SMALL_PACK_BYTES = 256 << 10  # these are merged, since a stick's clusters are up to 128 KiB
DIGEST_BYTES = 20
FANOUT = 16
GZIP = 31  # zlib's `wbits`
GZIP_BEGINS = b"\x1f\x8b\x08"


class MissingBlock(Exception):
    """A block is damaged or gone."""


class Tree(NamedTuple):
    """A stored file. At depth 0 the block is content; above, it lists the digests below it."""

    digest: bytes
    depth: int


class Location(NamedTuple):
    pack: Path
    start: int
    length: int


def split_pages(stream: IO[bytes]) -> Iterator[bytes]:
    while block := stream.read(BLOCK_BYTES):
        yield block


def split_lines(stream: IO[bytes]) -> Iterator[bytes]:
    """Cut after lines chosen by their content, so that a new row shifts no later block."""
    block = b""
    while line := stream.readline(MAX_LINE_BYTES):
        block += line
        if zlib.crc32(line) % BLOCK_BYTES < len(line) or len(block) >= MAX_LINE_BYTES:
            yield block
            block = b""
    if block:
        yield block


def _group_digests(digests: list[bytes]) -> Iterator[bytes]:
    group: list[bytes] = []
    for digest in digests:
        group.append(digest)
        if (len(group) > 1 and digest[0] % FANOUT == 0) or len(group) == 4 * FANOUT:
            yield b"".join(group)
            group = []
    if group:
        yield b"".join(group)


def _digest(block: bytes) -> bytes:
    return sha256(block).digest()[:DIGEST_BYTES]


def _inflate(content: bytes) -> tuple[bytes, int]:
    """Return the first member's block and its compressed length, which is 0 if it is damaged."""
    inflater = zlib.decompressobj(GZIP)
    try:
        block = inflater.decompress(content, MAX_BLOCK_BYTES + 1)
    except zlib.error:
        return b"", 0
    return block, len(content) - len(inflater.unused_data) if inflater.eof else 0


def _read_pack(pack: Path) -> bytes:
    """Read from the disk, not from the cache. What follows a bad sector is left out."""
    content = bytearray()
    with pack.open("rb", buffering=0) as stream:
        os.posix_fadvise(stream.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        with suppress(OSError):
            while part := stream.read(SMALL_PACK_BYTES):
                content += part
    return bytes(content)


class BlockStore:
    """The packs in one folder. The caller must hold the folder's lock."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._locations: dict[bytes, Location] = {}
        self._pending: dict[bytes, bytes] = {}
        self._pending_bytes = 0
        for pack in progress.track("cli.backup_step_blocks", sorted(folder.glob(f"*{PACK}"))):
            self._locations.update(self._scan(pack))

    def add(self, blocks: Iterable[bytes]) -> Tree:
        """Store the blocks that are missing. They are durable and readable after `flush`."""
        digests = [self._put(block) for block in blocks] or [self._put(b"")]
        depth = 0
        while len(digests) > 1:
            digests = [self._put(node) for node in _group_digests(digests)]
            depth += 1
        return Tree(digests[0], depth)

    def flush(self) -> None:
        """Write the waiting blocks as a pack, and read it back."""
        if not self._pending:
            return
        pack = self._folder / (secrets.token_hex(8) + PACK)
        part = pack.with_suffix(PART)
        with atomic.writing(pack, sync=False, temporary=part) as stream:
            stream.write(b"".join(self._pending.values()))
            stream.flush()
            sync_to_disk([part])
        sync_to_disk([self._folder])
        written = dict(self._scan(pack))
        if written.keys() != self._pending.keys():
            raise MissingBlock
        self._locations.update(written)
        self._pending = {}
        self._pending_bytes = 0

    def read(self, tree: Tree) -> Iterator[bytes]:
        """Yield a file's blocks, or raise MissingBlock."""
        if not tree.depth:
            yield self._get(tree.digest)
        for child in self._children(tree):
            yield from self.read(child)

    def check(self, tree: Tree, seen: dict[Tree, bool]) -> bool:
        """Return whether all of a file is there, and add its blocks to `seen`."""
        if tree not in seen:
            seen[tree] = tree.digest in self._locations and all(
                self.check(child, seen) for child in self._children(tree)
            )
        return seen[tree]

    def keep_only(self, needed: Set[bytes]) -> None:
        """Drop all other bytes. A pack is deleted only after its blocks are safe in another."""
        for part in self._folder.glob(f"*{PART}"):
            part.unlink()
        kept: dict[Path, list[bytes]] = {pack: [] for pack in self._folder.glob(f"*{PACK}")}
        for digest, location in self._locations.items():
            if digest in needed:
                kept[location.pack].append(digest)
        sizes = {pack: sum(self._locations[key].length for key in kept[pack]) for pack in kept}
        emptied = []
        for pack, size in sorted(sizes.items(), key=lambda item: item[1]):
            if SMALL_PACK_BYTES <= size == pack.stat().st_size:
                continue
            for digest in kept[pack]:
                self._queue(digest, self._compressed(digest))
            emptied.append(pack)
            if not self._pending or self._pending_bytes >= PACK_BYTES // 2:
                self._replace(emptied)
                emptied = []
        self._replace(emptied)

    def _replace(self, packs: list[Path]) -> None:
        self.flush()
        for pack in packs:
            pack.unlink()

    def _put(self, block: bytes) -> bytes:
        digest = _digest(block)
        if digest not in self._locations and digest not in self._pending:
            self._queue(digest, self._encode(block))
        return digest

    def _queue(self, digest: bytes, compressed: bytes) -> None:
        self._pending[digest] = compressed
        self._pending_bytes += len(compressed)
        if self._pending_bytes >= PACK_BYTES:
            self.flush()

    def _children(self, tree: Tree) -> Iterator[Tree]:
        node = self._get(tree.digest) if tree.depth else b""
        for start in range(0, len(node), DIGEST_BYTES):
            yield Tree(node[start : start + DIGEST_BYTES], tree.depth - 1)

    def _get(self, digest: bytes) -> bytes:
        block, _ = self._decode(self._compressed(digest))
        if _digest(block) != digest:
            raise MissingBlock
        return block

    def _compressed(self, digest: bytes) -> bytes:
        location = self._locations.get(digest)
        if location is None:
            raise MissingBlock
        with location.pack.open("rb", buffering=0) as stream:
            return os.pread(stream.fileno(), location.length, location.start)

    def _encode(self, block: bytes) -> bytes:
        return zlib.compress(block, wbits=GZIP)

    def _decode(self, content: bytes, start: int = 0) -> tuple[bytes, int]:
        return _inflate(content[start : start + MAX_BLOCK_BYTES + BLOCK_BYTES])

    def _find_member(self, content: bytes, start: int) -> int:
        return content.find(GZIP_BEGINS, start)

    def _scan(self, pack: Path) -> Iterator[tuple[bytes, Location]]:
        content = _read_pack(pack)
        start = 0
        while (start := self._find_member(content, start)) >= 0:
            block, length = self._decode(content, start)
            if length:
                yield _digest(block), Location(pack, start, length)
            start += length or 1
