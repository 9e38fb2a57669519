"""The slots that councils share, with the real server and real workers."""

import asyncio
import socket
from contextlib import AsyncExitStack, suppress
from datetime import timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from sqlalchemy import select

from db.engine import write
from hub.settings import Settings
from nghitruong.app import worker_place
from nghitruong.province import workers
from office.kit.jobs import JobKind, enqueue, slots, worker
from office.kit.jobs.queue import give_way
from office.kit.jobs.tables import jobs
from tests.support.pace import PATIENCE


class Server:
    def __init__(self, path):
        self.path, self.clients = path, []

    async def ask(self, council):
        reader, writer = await asyncio.open_unix_connection(self.path)
        writer.write(f"{council}\n".encode())
        self.clients.append(writer)
        return reader, writer

    async def hold(self, council):
        reader, writer = await self.ask(council)
        assert await answer(reader) == slots.GRANTED
        return reader, writer


async def answer(reader):
    return await asyncio.wait_for(reader.read(1), PATIENCE)


@pytest.fixture
async def server(request):
    # A socket's path must be short.
    with TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as sock:
        made = Server(str(Path(folder) / f"workers{worker_place.SOCKET_SUFFIX}"))
        sock.bind(made.path)
        sock.listen()
        task = asyncio.create_task(workers.share_workers(sock, getattr(request, "param", 1)))
        yield made
        task.cancel()
        with suppress(asyncio.CancelledError):
            await task
        for client in made.clients:
            client.close()


def start(office, path, queued, *periodic):
    with write(office) as connection:
        for kind in queued:
            enqueue(connection, kind)
    settings = Settings(hub_name="ours", province_socket=path)
    running = worker.Worker(office, settings, [*queued, *periodic])
    return asyncio.create_task(asyncio.to_thread(running.serve_until_idle))


def states(office):
    with office.connect() as connection:
        return {row.kind: (row.state, row.attempts) for row in connection.execute(select(jobs))}


async def test_councils_are_served_in_order_and_a_closed_connection_frees_its_slot(server):
    _, holder = await server.hold("a")
    (_, gone), *waiting = [await server.ask(council) for council in "bcd"]
    gone.close()
    for reader, writer in waiting:
        holder.transport.abort()
        assert await answer(reader) == slots.GRANTED
        holder = writer


@pytest.mark.parametrize("server", [2], indirect=True)
async def test_a_council_holds_one_slot_at_most(server):
    _, first = await server.hold("a")
    second, _ = await server.ask("a")
    await server.hold("b")
    first.close()
    assert await answer(second) == slots.GRANTED


async def test_the_queue_and_the_time_in_a_slot_are_limited(server, monkeypatch):
    monkeypatch.setattr(workers, "MAX_WAITING", 1)
    holder, writer = await server.hold("a")
    await server.ask("b")
    assert await answer(holder) == slots.WANTED
    assert await answer((await server.ask("c"))[0]) == b""
    monkeypatch.setattr(workers, "MAX_WAITING", 2)
    monkeypatch.setattr(workers, "CONNECTION_SECONDS", 0.01)
    assert await answer((await server.ask("d"))[0]) == b""
    writer.close()


def a_place(path, is_turn_over=lambda: False):
    slots_socket = path.removesuffix(worker_place.SOCKET_SUFFIX)
    settings = Settings(hub_name="ours", province_socket=slots_socket)
    return worker_place.take_place(settings, is_turn_over)


async def test_a_hub_waits_for_a_place_and_hears_when_it_is_wanted(server):
    other, held = await server.hold("other")
    async with asyncio.timeout(PATIENCE), AsyncExitStack() as stack:
        taking = asyncio.create_task(stack.enter_async_context(a_place(server.path)))
        assert (await answer(other), taking.done()) == (slots.WANTED, False)
        held.close()
        wanted = await taking
        assert not wanted.is_set()
        waiting, _ = await server.ask("other")
        await wanted.wait()
    assert await answer(waiting) == slots.GRANTED


async def test_a_busy_worker_leaves_its_place_after_a_turn(server):
    async with a_place(server.path, is_turn_over=lambda: True) as wanted:
        await server.hold("other")
        assert wanted.is_set()


async def test_a_worker_that_gets_no_place_starts_all_the_same(server, monkeypatch):
    monkeypatch.setattr(worker_place, "WAIT_SECONDS", 0.01)
    await server.hold("other")
    async with asyncio.timeout(PATIENCE):
        async with a_place(server.path) as wanted:
            assert wanted.is_set()
        async with a_place(f"{server.path}-of-an-earlier-server") as wanted:
            assert not wanted.is_set()


@pytest.mark.both_databases
async def test_heavy_jobs_wait_without_an_attempt_and_light_ones_do_not(server, office_db):
    loop, mailed, heard = asyncio.get_running_loop(), asyncio.Event(), []

    def listen(job):
        job.require_slot()
        heard.append(job.id)

    def mail(_):
        loop.call_soon_threadsafe(mailed.set)

    other, slot = await server.hold("other")
    queued = [JobKind("ocr", lambda _: None, heavy=True, attempts=1), JobKind("mail", mail)]
    work = start(office_db, server.path, queued, JobKind("speech", listen, timedelta(hours=1)))
    try:
        assert await answer(other) == slots.WANTED
        await asyncio.wait_for(mailed.wait(), PATIENCE)
        assert (states(office_db)["ocr"], heard, work.done()) == (("waiting", 0), [], False)
    finally:
        slot.close()
    assert await asyncio.wait_for(work, PATIENCE)
    assert (states(office_db)["ocr"], len(heard)) == (("done", 1), 1)


@pytest.mark.both_databases
async def test_a_long_job_gives_way_to_another_council(server, office_db, monkeypatch):
    monkeypatch.setattr(slots, "TURN_SECONDS", 0)
    loop, began, served = asyncio.get_running_loop(), asyncio.Event(), []

    def scan(job):
        loop.call_soon_threadsafe(began.set)
        while not served:
            give_way(job, [])

    work = start(office_db, server.path, [JobKind("ocr", scan, heavy=True, attempts=1)])
    try:
        await asyncio.wait_for(began.wait(), PATIENCE)
        _, slot = await server.hold("other")
    finally:
        served.append("other")
    slot.close()
    assert await asyncio.wait_for(work, PATIENCE)
    assert states(office_db) == {"ocr": ("done", 1)}


@pytest.mark.both_databases
async def test_without_the_server_it_gives_up_and_the_job_waits(office_db, tmp_path, monkeypatch):
    monkeypatch.setattr(worker, "NO_SLOTS_SECONDS", 0)
    monkeypatch.setattr(worker, "RENEW_SECONDS", 0)
    work = start(office_db, str(tmp_path / "gone"), [JobKind("ocr", lambda _: None, heavy=True)])
    assert not await asyncio.wait_for(work, PATIENCE)
    assert states(office_db) == {"ocr": ("waiting", 0)}
