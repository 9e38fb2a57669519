"""The most memory that all processes take together during a busy sitting.

Thirty delegates at home send and receive video, which is recorded. Meanwhile the worker reads a
scan with OCR, and the portal serves a visitor. Shared pages count once for each process, so the
sum is an upper bound. The delegates' devices are not counted.

Where the system allows it, the kernel holds the hub and its descendants to the target.
"""

import asyncio
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack, contextmanager
from functools import partial
from io import BytesIO
from pathlib import Path

import httpx
import uvloop
from sqlalchemy import func, select

from bench.documents_made import scan_pdf
from bench.hybrid_crowd import all_follow, convene, far_places, gather
from bench.media_sitting import HOMES, reels
from bench.memory import WAIT_SECONDS, megabytes
from bench.memory_limit import MemoryLimit, memory_limit
from bench.rounds import Unable
from db.engine import write
from hub.clock import machine_time
from hub.meeting.speaking.floor import GiveFloorTo
from hub.settings import Settings, load
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.tables import pages
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import by_command
from tests.media.through_hub import a_hall, reached
from tests.support.ports import free_port

SCAN_PAGES = 30
WATCHED_PAGES, QUICK_WATCHED_PAGES = 10, 2
SCAN_SECONDS = 300
SAMPLE_SECONDS = 0.2
LIMIT_MB = 2048
BARS = {"peak_mb": LIMIT_MB, "killed": 0}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    with memory_limit(LIMIT_MB) as limit:
        watched = QUICK_WATCHED_PAGES if quick else WATCHED_PAGES
        peak = uvloop.run(_hold_sitting(folder, watched, limit))
        return {
            "peak_mb": sum(peak.values()),
            "limit_enforced": limit is not None,
            "killed": limit.killed() if limit else None,
            "processes_mb": peak,
            "homes": HOMES,
            "bars": BARS,
        }


def _launch_within(
    limit: MemoryLimit, arguments: list[str], environment: dict[str, str]
) -> subprocess.Popen[bytes]:
    command = limit.command(sys.executable, "-m", "nghitruong", *arguments)
    return subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL)


async def _hold_sitting(
    folder: Path, watched_pages: int, limit: MemoryLimit | None
) -> dict[str, int]:
    """Return each process's memory at the moment when their sum was largest."""
    far, portal = far_places(HOMES, 0), free_port()
    settings = {"NGHITRUONG_PORTAL": "serve", "NGHITRUONG_PORTAL_PORT": str(portal)}
    async with a_hall(folder, **settings) as hall, AsyncExitStack() as stack:
        hall.hub.launch = partial(_launch_within, limit) if limit else by_command
        await convene(hall, far)
        assert hall.hub.process is not None
        desk = await hall.screen(CHAIR, "desk")
        await reached(desk)
        async with httpx.AsyncClient(timeout=WAIT_SECONDS) as citizen:
            (await citizen.get(f"http://127.0.0.1:{portal}/")).raise_for_status()
        crowd = await gather(stack, hall, far, lambda _: reels())
        await desk.ask(GiveFloorTo(person=crowd[0].place.delegate))
        await all_follow(crowd, crowd[0].place.party)
        peak = await asyncio.to_thread(_peak, hall.hub.process.pid, load(folder), watched_pages)
        await desk.ask(GiveFloorTo(person=crowd[1].place.delegate))
        await all_follow(crowd, crowd[1].place.party)  # everybody is still there
    return peak


def _peak(hub: int, settings: Settings, watched_pages: int) -> dict[str, int]:
    samples = []
    with reading_scan(settings) as pages_read:
        deadline = time.monotonic() + SCAN_SECONDS
        while pages_read() < watched_pages:
            if time.monotonic() > deadline:
                raise Unable(f"fewer than {watched_pages} pages of the scan were read")
            samples.append(megabytes(hub, "Rss"))
            time.sleep(SAMPLE_SECONDS)
    return max(samples, key=lambda sample: sum(sample.values()))


@contextmanager
def reading_scan(settings: Settings) -> Iterator[Callable[[], int]]:
    """Keep a council's worker busy with the OCR of a scan. Give a count of the pages read."""
    office = open_office(settings.data_dir)

    def pages_read() -> int:
        with office.connect() as connection:
            return connection.execute(select(func.count()).select_from(pages)).scalar_one()

    try:
        scan = save_file(office, settings, BytesIO(scan_pdf(SCAN_PAGES)), machine_time())
        with write(office) as connection:
            start_rendition(connection, scan, "bao-cao.pdf", None)
        yield pages_read
        if pages_read() == SCAN_PAGES:
            raise Unable("the scan was read before the measurement ended")
    finally:
        office.dispose()
