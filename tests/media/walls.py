"""A wall that is watched without being touched, and what it tells the hub of its sound."""

import asyncio
import json
from pathlib import Path
from typing import Any

from playwright.async_api import Page

from hub.auth.service import Door
from tests.deploy.autoplay_helpers import autoplay
from tests.faults.play import until
from tests.media.machines import Machine, glance
from tests.media.through_hub import Hall
from tests.support.browsing import CHROMIUM
from tests.support.machine import require
from tests.support.pace import PATIENCE

APPEARS = """new Promise((done) => {
  const look = () => document.querySelector(%s) ? done() : setTimeout(look, 50);
  look();
})"""


class Wall:
    def __init__(self, page: Page) -> None:
        self.page = page
        self.said: dict[str, Any] = {}
        self.states: list[str] = []  # some pass before anybody has looked
        page.on("websocket", lambda socket: socket.on("framesent", self._sent))

    def _sent(self, text: str | bytes) -> None:
        if (frame := json.loads(text))["say"] == "playback":
            self.said = frame
            self.states.append(frame["state"])

    async def says(self, **wanted: object) -> None:
        await until(lambda: wanted.items() <= self.said.items(), PATIENCE)

    async def shows(self, selector: str) -> None:
        await asyncio.wait_for(glance(self.page, APPEARS % json.dumps(selector)), PATIENCE)

    async def reload(self) -> None:
        await self.page.reload(wait_until="commit")
        self.said = {}

    async def is_touched(self) -> bool:
        return bool(await glance(self.page, "navigator.userActivation.hasBeenActive"))


async def a_wall(machine: Machine, hall: Hall, query: str = "") -> Wall:
    wall = Wall(await machine.open(hall, "/healthz", "W1", Door.WALL, (1920, 1080)))
    await wall.page.goto(f"{hall.hub.url}/display{query}")
    return wall


def browser_with_policy(folder: Path, address: str) -> Path:
    """Return a command that starts Chromium where it alone sees what `deploy/autoplay` writes."""
    require("mount namespaces", "chromium")
    autoplay(folder, address).check_returncode()
    inside = f'mount --bind {folder}/etc/chromium /etc/chromium && exec {CHROMIUM} "$@"'
    command = folder / "browser"
    alone = f"exec unshare --mount --propagation private sh -c '{inside}' sh \"$@\""
    command.write_text(f"#!/bin/sh\n{alone}\n", encoding="utf-8")
    command.chmod(0o755)
    return command
