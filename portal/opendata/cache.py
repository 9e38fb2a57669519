"""Keeps whole datasets ready to send. They are too large for the cache of pages."""

from threading import Lock
from weakref import WeakKeyDictionary

from starlette.responses import Response, StreamingResponse

from hub.errors import UserError
from hub.meeting.base import SECOND
from office.public.publishing.editions import stamp
from portal.kit.cache import EncodedResponse, encode_response
from portal.kit.portal import Portal
from portal.kit.requests import PortalRequest
from portal.opendata.datasets import Write
from portal.opendata.formats import answer
from portal.opendata.published import PublicData, open_public_data

AN_HOUR = 600  # downloads from one address
FRESH = 60 * SECOND  # progress and deadlines move without a new edition
WAIT_SECONDS = 5
CHUNK_SIZE = 1 << 16


class FileCache:
    """The latest version of each dataset's file.

    It writes one file at a time, so that harvesters leave the processor to readers.
    """

    def __init__(self) -> None:
        self._files: dict[str, tuple[object, EncodedResponse]] = {}
        self._writing = Lock()

    def file(self, path: str, write: Write, public: PublicData) -> EncodedResponse:
        """Return a dataset's file, written anew if what is public may have changed."""
        state = stamp(public.connection, public.now), public.now // FRESH
        if not self._has(path, state):
            if not self._writing.acquire(timeout=WAIT_SECONDS):
                raise UserError("kit.busy")
            try:
                if not self._has(path, state):
                    self._files[path] = state, encode_response(answer(path, write(public)))
            finally:
                self._writing.release()
        return self._files[path][1]

    def _has(self, path: str, state: object) -> bool:
        return path in self._files and self._files[path][0] == state


_CACHES: WeakKeyDictionary[Portal, FileCache] = WeakKeyDictionary()


def download(path: str, write: Write, request: PortalRequest) -> Response:
    """Send a dataset's file from the cache, within the hourly limit for each address."""
    request.limit("opendata", AN_HOUR)
    with open_public_data(request) as public:
        encoded_response = _CACHES.setdefault(request.portal, FileCache()).file(path, write, public)
    accepts, etag = (
        request.headers.get(value, "") for value in ("accept-encoding", "if-none-match")
    )
    status, lines, body = encoded_response.negotiate(accepts.encode(), etag.encode())
    headers = {name.decode(): value.decode() for name, value in lines} | {
        "cache-control": "no-cache"
    }
    # In chunks, a slow connection holds no copy of the file.
    chunks = (body[at : at + CHUNK_SIZE] for at in range(0, len(body), CHUNK_SIZE))
    return StreamingResponse(chunks, status, headers)
