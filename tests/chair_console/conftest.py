"""A chamber with its hub and browser for each test; what the pages complain of fails it."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest_asyncio
from playwright.async_api import Browser

from tests.chair_console.chamber import Chamber
from tests.hub.served import Hub

ROOT = Path(__file__).resolve().parents[2]


@pytest_asyncio.fixture(loop_scope="session")
async def chamber(hub: Hub, browser: Browser) -> AsyncIterator[Chamber]:
    async with AsyncExitStack() as closing:
        yield Chamber(hub, browser, closing)
