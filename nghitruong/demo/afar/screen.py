"""A screen without a picture that also speaks the frames of sound and picture."""

import json
import secrets
from typing import Any

import msgspec

from hub.frames import FromScreen
from hub.meeting.merge import Json
from nghitruong.demo.screen import SocketScreen

KEPT = frozenset({"slots", "link", "parted", "staged", "recording", "audibility"})


class MediaRejected(Exception):
    """The hub says why it can't be done."""


class MediaScreen(SocketScreen):
    """`told` is the last frame of each kind about sound and picture."""

    def __init__(self, *given: Any, **more: Any) -> None:
        super().__init__(*given, **more)
        self.tab = secrets.token_hex(16)
        self.told: dict[str, Json] = {}

    async def says(self, frame: str, **fields: Any) -> str:
        """Ask about sound and picture; return the description it is answered with."""
        asked = secrets.token_hex(16)
        text = json.dumps({"say": frame, "id": asked, "tab": self.tab, **fields})
        payload = await self.ask_text(text, asked)
        if payload["say"] == "turned":
            raise MediaRejected(payload["reason"])
        return str(payload.get("sdp", ""))

    async def tell(self, frame: FromScreen) -> None:
        """Send a frame that has no answer."""
        await self.send(msgspec.json.encode(frame).decode())

    async def _take(self, frame: Json) -> None:
        if frame["say"] in KEPT:
            self.told[frame["say"]] = frame
        if frame["say"] in {"described", "turned"}:
            self._answer(frame)
        await super()._take(frame)
