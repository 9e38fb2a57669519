"""One meeting's VideoRoom in Janus, protected by a random secret."""

import asyncio
import contextlib
import secrets

from media.engines.interface import RequestError
from media.engines.janus.client import JanusClient, JanusError, Json
from media.engines.janus.rtp_forward import RtpForwardPort

MAX_PUBLISHERS = 1000
NO_SUCH_FEED, NO_SUCH_ROOM = 428, 426
DUMMY_MIDS = {"audio": "0", "video": "1"}  # the dummy publisher's streams fill empty slots


class VideoRoom:
    """A VideoRoom, and the requests that need its secret."""

    def __init__(self, client: JanusClient, rtp_port: RtpForwardPort) -> None:
        self.client, self.rtp_port = client, rtp_port
        self.number = secrets.randbelow(1 << 50) + 1
        self.dummy_feed = 0
        self._secret = secrets.token_hex(16)
        self._handle = 0
        self._opening = asyncio.Lock()

    async def open(self) -> None:
        """Create the room once. Raise RequestError if Janus is unreachable."""
        async with self._opening:
            if not self.dummy_feed:
                self._handle = await self.client.attach(lambda _: None)
                await self.client.message(self._handle, self._create_request())
                self.dummy_feed = await self._find_dummy_feed()

    async def close(self) -> None:
        """Destroy the room, since an external Janus outlives us."""
        with contextlib.suppress(JanusError, RequestError):
            await self._admin_request({"request": "destroy"})
            await self.client.detach(self._handle)

    async def mute(self, feed: int, mid: str, *, muted: bool) -> None:
        """Mute or unmute a stream, if it still exists."""
        request = {"request": "moderate", "id": feed, "mid": mid, "mute": muted}
        with _ignore_missing():
            await self._admin_request(request)

    async def kick(self, feed: int) -> None:
        """Remove a publisher at once."""
        with _ignore_missing():
            await self._admin_request({"request": "kick", "id": feed})

    async def start_forward(self, feed: int, mid: str, ssrc: int) -> int:
        """Start `rtp_forward` of a stream to us, and return the forwarder's id."""
        host = self.client.local_host
        streams = [{"mid": mid, "host": host, "port": self.rtp_port.port, "ssrc": ssrc}]
        request = {"request": "rtp_forward", "publisher_id": feed, "streams": streams}
        result = await self._admin_request(request | {"host": host})
        return int(result["forwarders"][0]["stream_id"])

    async def stop_forward(self, feed: int, forwarder: int) -> None:
        request = {"request": "stop_rtp_forward", "publisher_id": feed, "stream_id": forwarder}
        with _ignore_missing():
            await self._admin_request(request)

    async def _admin_request(self, request: Json) -> Json:
        return await self.client.message(
            self._handle, request | {"room": self.number, "secret": self._secret}
        )

    async def _find_dummy_feed(self) -> int:
        payload = await self._admin_request({"request": "listparticipants"})
        return int(next(entry["id"] for entry in payload["participants"] if entry.get("dummy")))

    def _create_request(self) -> Json:
        return {
            "request": "create",
            "room": self.number,
            "secret": self._secret,
            "is_private": True,
            "publishers": MAX_PUBLISHERS,
            "audiocodec": "opus",
            "videocodec": "vp8",
            "dummy_publisher": True,
            "audiolevel_ext": True,
            "audiolevel_event": False,
            "videoorient_ext": False,
            "playoutdelay_ext": False,
            "notify_joining": False,
        }


@contextlib.contextmanager
def _ignore_missing():  # type: ignore[no-untyped-def]
    try:
        yield
    except JanusError as error:
        if error.code not in (NO_SUCH_FEED, NO_SUCH_ROOM):
            raise
