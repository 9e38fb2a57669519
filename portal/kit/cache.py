"""Keeps answers that are the same for everybody, compressed and ready to send."""

from __future__ import annotations

import gzip
from collections import OrderedDict, deque
from hashlib import blake2b
from itertools import islice
from threading import Lock
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

Headers = list[tuple[bytes, bytes]]
ROOM = 64 << 20  # bytes
LARGEST = 2 << 20
OVERHEAD = 2048  # of an entry: its headers and objects
WORTH_PACKING = 300
PACKED = ("text/", "json", "xml", "javascript")


class Asked(NamedTuple):
    path: str
    query: bytes
    language: str
    large: bool


class Kept(Struct, frozen=True, gc=False):
    """An answer in both encodings. `headers` lacks length and encoding."""

    status: int
    headers: Headers
    tag: bytes
    body: bytes
    packed: bytes | None

    def answer(self, accepts: bytes, has: bytes) -> tuple[int, Headers, bytes]:
        if self.status == 200 and self.tag in has:
            return 304, self.headers, b""
        body, more = self.body, []
        if self.packed and b"gzip" in accepts:
            body, more = self.packed, [(b"content-encoding", b"gzip")]
        return self.status, [*self.headers, *more, (b"content-length", b"%d" % len(body))], body


def kept_of(response: Response) -> Kept:
    body, kind = bytes(response.body), response.headers.get("content-type", "")
    packs = len(body) > WORTH_PACKING and any(it in kind for it in PACKED)
    tag = b'"%s"' % blake2b(body, digest_size=12).hexdigest().encode()
    headers = [it for it in response.raw_headers if it[0] != b"content-length"]
    headers += [(b"etag", b"W/" + tag), (b"vary", b"accept-encoding, cookie")]
    return Kept(response.status_code, headers, tag, body, gzip.compress(body, 6) if packs else None)


class Cache:
    """When it is full, the answer that nobody has asked for the longest goes."""

    def __init__(self, seconds: Callable[[], float], room: int = ROOM) -> None:
        self._seconds, self._free = seconds, room
        self._kept: OrderedDict[Asked, tuple[float, int, Kept]] = OrderedDict()
        self._by_path: dict[str, set[Asked]] = {}
        self._lock = Lock()  # handlers forget from their threads
        self._forgotten: deque[str] = deque(maxlen=256)
        self.forgettings = 0

    def get(self, asked: Asked) -> Kept | None:
        with self._lock:
            found = self._kept.get(asked)
            if found is None or found[0] <= self._seconds():
                return None
            self._kept.move_to_end(asked)
            return found[2]

    def put(self, asked: Asked, kept: Kept, seconds: int) -> None:
        size = OVERHEAD + len(asked.path) + len(asked.query) + len(kept.body)
        size += len(kept.packed or b"")
        if size > LARGEST:
            return
        with self._lock:
            self._drop(asked)
            self._kept[asked] = self._seconds() + seconds, size, kept
            self._by_path.setdefault(asked.path, set()).add(asked)
            self._free -= size
            while self._free < 0:
                self._drop(next(iter(self._kept)))

    def forget(self, path: str) -> None:
        """Drop a page in all its languages and with any query."""
        with self._lock:
            self.forgettings += 1
            self._forgotten.appendleft(path)
            for asked in list(self._by_path.get(path, ())):
                self._drop(asked)

    def forgot(self, path: str, since: int) -> bool:
        """Say whether a page may have changed since `forgettings` stood at this count."""
        with self._lock:
            count = self.forgettings - since
            return count > len(self._forgotten) or path in islice(self._forgotten, count)

    def _drop(self, asked: Asked) -> None:
        if asked in self._kept:
            self._free += self._kept.pop(asked)[1]
            self._by_path[asked.path].discard(asked)
            if not self._by_path[asked.path]:
                del self._by_path[asked.path]
