"""What `test_soak.py` shares with other tests."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.media.light import Light

MINUTES = float(os.environ.get("SOAK_MINUTES", "60"))
PAUSE = float(os.environ.get("SOAK_PAUSE", "0.5"))  # seconds between two rounds


@asynccontextmanager
async def speaking(device: Light) -> AsyncIterator[None]:
    """Let a device speak all the time."""

    async def speaks() -> None:
        while True:
            device.speak()
            await asyncio.sleep(0.02)

    task = asyncio.create_task(speaks())
    try:
        yield
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
