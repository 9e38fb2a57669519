"""What aiortc brings itself: a relay that decodes and writes anew for each who watches.

Run as `python -m bench.media_relay SOCKET`; it is steered as the media process is, has no gates and
does no more than what the bench asks.
"""

import asyncio
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING

import aioice.ice
from aiortc import (
    MediaStreamTrack,
    RTCBundlePolicy,
    RTCConfiguration,
    RTCPeerConnection,
    RTCSessionDescription,
)
from aiortc.contrib.media import MediaRelay

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.control.server import ControlServer
from media.engines.interface import PublishRequest, SubscribeRequest
from media.forwarding.policy import Policy
from media.recording.recorder import Recordings

if TYPE_CHECKING:
    from media.forwarding.producer import Recorder


class Relay:
    """An engine as simple as can be."""

    def __init__(self) -> None:
        self._relay = MediaRelay()
        self._devices: dict[str, RTCPeerConnection] = {}
        self._shown: MediaStreamTrack | None = None

    def _device(self, name: str) -> RTCPeerConnection:
        bundle = RTCConfiguration(iceServers=[], bundlePolicy=RTCBundlePolicy.MAX_BUNDLE)
        self._devices[name] = RTCPeerConnection(bundle)
        return self._devices[name]

    async def publish(self, request: PublishRequest) -> str:
        device = self._device(request.connection)
        await device.setRemoteDescription(RTCSessionDescription(request.offer, "offer"))
        self._shown = device.getReceivers()[0].track
        await device.setLocalDescription(await device.createAnswer())
        return str(device.localDescription.sdp)

    async def subscribe(self, request: SubscribeRequest) -> str:
        assert self._shown is not None
        device = self._device(request.connection)
        device.addTransceiver(self._relay.subscribe(self._shown), direction="sendonly")
        await device.setLocalDescription(await device.createOffer())
        return str(device.localDescription.sdp)

    async def accept_answer(self, connection: str, answer: str) -> None:
        description = RTCSessionDescription(answer, "answer")
        await self._devices[connection].setRemoteDescription(description)

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        return True

    async def switch(
        self, connection: str, slot: int, source_key: tuple[Party, Track] | None
    ) -> None:
        return

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        return

    def levels(self, meeting: str) -> Mapping[Party, int]:
        return {}

    async def kick(self, connection: str) -> None:
        await self._devices.pop(connection).close()


if __name__ == "__main__":
    aioice.ice.get_host_addresses = lambda **_: ["127.0.0.1"]
    socket = Path(sys.argv[1])
    asyncio.run(ControlServer(tuple, Recordings(socket.parent, 0)).serve(Relay(), socket))
