"""An in-memory cache of public responses, compressed and ready to send."""

import gzip
from collections import OrderedDict, deque
from collections.abc import Callable
from hashlib import blake2b
from itertools import islice
from threading import Lock
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct

if TYPE_CHECKING:
    from starlette.responses import Response

Headers = list[tuple[bytes, bytes]]
MAX_BYTES = 64 << 20  # bytes
MAX_ENTRY_BYTES = 2 << 20
OVERHEAD = 2048  # estimated bytes for an entry's headers and objects
MIN_GZIP_BYTES = 300
COMPRESSIBLE_TYPES = ("text/", "json", "xml", "javascript")


class CacheKey(NamedTuple):
    path: str
    query: bytes
    language: str
    large: bool


class EncodedResponse(Struct, frozen=True, gc=False):
    """A response, plain and gzipped. `headers` has no content length or encoding."""

    status: int
    headers: Headers
    etag: bytes
    body: bytes
    gzipped: bytes | None

    def negotiate(self, accept_encoding: bytes, if_none_match: bytes) -> tuple[int, Headers, bytes]:
        """Return the status, headers and body that suit these request headers."""
        if self.status == 200 and self.etag in if_none_match:
            return 304, self.headers, b""
        body = self.body
        extra_headers = []
        if self.gzipped and b"gzip" in accept_encoding:
            body = self.gzipped
            extra_headers = [(b"content-encoding", b"gzip")]
        return (
            self.status,
            [*self.headers, *extra_headers, (b"content-length", b"%d" % len(body))],
            body,
        )


def encode_response(response: Response) -> EncodedResponse:
    body = bytes(response.body)
    content_type = response.headers.get("content-type", "")
    compressible = len(body) > MIN_GZIP_BYTES and any(
        marker in content_type for marker in COMPRESSIBLE_TYPES
    )
    etag = b'"%s"' % blake2b(body, digest_size=12).hexdigest().encode()
    headers = [header for header in response.raw_headers if header[0] != b"content-length"]
    headers += [(b"etag", b"W/" + etag), (b"vary", b"accept-encoding, cookie")]
    return EncodedResponse(
        response.status_code, headers, etag, body, gzip.compress(body, 6) if compressible else None
    )


class Cached(NamedTuple):
    response: EncodedResponse
    stamp: str  # the office's, from before the page was drawn; empty for a fixed page
    expires: float
    size: int


class Cache:
    """An LRU cache with a size limit in bytes and an expiry time for each entry."""

    def __init__(self, clock: Callable[[], float], max_bytes: int = MAX_BYTES) -> None:
        self._clock = clock
        self._free = max_bytes
        self._entries: OrderedDict[CacheKey, Cached] = OrderedDict()
        self._by_path: dict[str, set[CacheKey]] = {}
        self._lock = Lock()  # handlers invalidate from their threads
        self._invalidated: deque[str] = deque(maxlen=256)
        self.generation = 0

    def get(self, key: CacheKey) -> Cached | None:
        with self._lock:
            entry = self._entries.get(key)
            if entry is None or entry.expires <= self._clock():
                return None
            self._entries.move_to_end(key)
            return entry

    def put(self, key: CacheKey, response: EncodedResponse, seconds: int, stamp: str = "") -> None:
        """Cache a response for some seconds, evicting the least recently used. Skip a very large
        one.
        """
        size = OVERHEAD + len(key.path) + len(key.query) + len(response.body)
        size += len(response.gzipped or b"")
        if size > MAX_ENTRY_BYTES:
            return
        with self._lock:
            self._drop(key)
            self._entries[key] = Cached(response, stamp, self._clock() + seconds, size)
            self._by_path.setdefault(key.path, set()).add(key)
            self._free -= size
            while self._free < 0:
                self._drop(next(iter(self._entries)))

    def forget(self, path: str) -> None:
        """Invalidate a path, for all languages and query strings."""
        with self._lock:
            self.generation += 1
            self._invalidated.appendleft(path)
            for key in list(self._by_path.get(path, ())):
                self._drop(key)

    def invalidated_since(self, path: str, since: int) -> bool:
        """Return whether the path may have been invalidated after generation `since`."""
        with self._lock:
            count = self.generation - since
            return count > len(self._invalidated) or path in islice(self._invalidated, count)

    def _drop(self, key: CacheKey) -> None:
        if key in self._entries:
            self._free += self._entries.pop(key).size
            self._by_path[key.path].discard(key)
            if not self._by_path[key.path]:
                del self._by_path[key.path]
