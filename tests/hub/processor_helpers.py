"""What `test_processor.py` shares with other tests."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from sqlalchemy import Engine

from db import journal
from db.engine import live_engine
from db.tables import live
from hub.clock import Clock
from hub.meeting.base import Command, CommandContext
from hub.processor import MeetingProcessor


@pytest.fixture
def engine(tmp_path: Path) -> Engine:
    engine = live_engine(tmp_path)
    live.create_all(engine)
    return engine


@asynccontextmanager
async def kept(engine: Engine) -> AsyncIterator[MeetingProcessor]:
    processor = MeetingProcessor(1, engine, Clock(), store_ballots=lambda *_: None)
    processor.load()
    task = asyncio.create_task(processor.run())
    try:
        yield processor
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
        processor.close()
        engine.dispose()


async def asks(
    processor: MeetingProcessor, who: str, command: Command, number: int
) -> journal.Receipt:
    return await processor.execute(
        CommandContext(who, processor.clock.now()), f"{number:032x}", command
    )
