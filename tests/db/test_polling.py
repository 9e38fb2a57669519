"""A polling task that is cancelled in the middle of a query."""

import asyncio
import sqlite3
import threading
from contextlib import aclosing

import pytest

from db.engine import office_engine
from db.polling import Poller
from tests.support.pace import PATIENCE


async def test_a_query_that_outlives_its_task_leaves_no_connection_open(tmp_path):
    engine, used = office_engine(tmp_path), []
    began, may_end = threading.Event(), threading.Event()

    def query():
        with engine.connect() as connection:
            used.append(connection.connection.dbapi_connection)
            began.set()
            may_end.wait(PATIENCE)

    async def poll():
        async with aclosing(Poller(engine)) as poller:
            await poller.run(query)

    polling = asyncio.create_task(poll())
    assert await asyncio.to_thread(began.wait, PATIENCE)
    polling.cancel()
    asyncio.get_running_loop().call_soon(may_end.set)  # after the task has seen the cancellation
    await asyncio.wait([polling], timeout=PATIENCE)
    with pytest.raises(sqlite3.ProgrammingError, match="closed database"):
        used[0].execute("SELECT 1")
