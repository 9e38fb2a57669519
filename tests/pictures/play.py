"""Plays one scene: a hub in a temporary folder, a browser, and the pictures that are wanted."""

import asyncio
import sys
from contextlib import AsyncExitStack
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory

from office.papers.exchange.simulator.server import running
from office.papers.exchange.simulator.state import prepare
from tests.pictures import arrival, bodies
from tests.pictures.council import served
from tests.pictures.developing import develop
from tests.pictures.studio import Studio
from tests.pictures.webcam import switches
from tests.support.browsing import QUICK, WHOLE, started

# Coloured fringes on letters suit one monitor only, and double a picture's size.
SWITCHES = ("--disable-lcd-text", "--hide-scrollbars", "--mute-audio")


async def play(scene: str, wanted: set[str], folder: Path) -> dict[str, list[bytes]]:
    """Return the screenshots; when a step fails, keep what every screen showed."""
    script = import_module(f"tests.pictures.{scene}")
    chromium = WHOLE if script in (arrival, bodies) else QUICK  # only the whole one grants a camera
    options = chromium | {"args": [*chromium["args"], *SWITCHES, *switches(folder)]}
    async with AsyncExitStack() as closing:
        axis = closing.enter_context(running(folder / "axis"))
        prepare(folder / "axis")
        council = closing.enter_context(served(folder / "data", script.tell, axis.url))
        browser = await closing.enter_async_context(started(options))
        studio = Studio(council, browser, closing, wanted)
        try:
            await script.play(studio)
        except Exception:
            await studio.keep_failure(scene)
            develop(studio.taken)  # only the rest has to be taken again
            raise
    return studio.taken


def main(scene: str, *wanted: str) -> None:
    """Play the scene and write its pictures."""
    with TemporaryDirectory(prefix="nghitruong-pictures-") as temporary:
        taken = asyncio.run(play(scene, set(wanted), Path(temporary)))
    develop({name: taken[name] for name in wanted})


if __name__ == "__main__":
    main(*sys.argv[1:])
