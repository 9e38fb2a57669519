"""What `test_lobby_frames.py` shares with other tests."""

import json

from tests.delegate_ui.sitting import REMOTE
from tests.media.through_hub import Hall, HybridScreen
from tests.support.pace import PATIENCE


async def tells(screen: HybridScreen, frame: str, **fields: object) -> None:
    await screen._socket.send(json.dumps({"say": frame, **fields}))


async def knocks(hall: Hall, person: str = REMOTE) -> HybridScreen:
    """Ask to enter without sending anything."""
    screen = await hall.screen(person)
    await tells(screen, "capture", microphone="missing")
    await screen.until(lambda parts: "wait" in parts.get("in_lobby", {}))
    return screen


async def seen_by(screen: HybridScreen) -> str:
    await screen.until(lambda parts: "seen" in parts["in_lobby"]["wait"], PATIENCE)
    return str(screen.parts["in_lobby"]["wait"]["seen"]["name"])
