"""A province on one server: 130 councils, of which 20 vote at the same moment with 30 tablets each.

Everything goes through nginx, and the load client shares the same cores. A tally is timed from the
first press until the last tablet of the last council shows the full count.
"""

import asyncio
import itertools
import os
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import median

import httpx
from sqlalchemy import func, select

from bench.ballots import council, delegates, opening, presses
from bench.load import Screens, compiled
from bench.machine import places
from bench.memory import megabytes
from bench.memory_sitting import reading_scan
from bench.product import doors
from bench.rounds import Unable
from bench.starting import starting
from bench.tally import COUNTED
from db.journal import event
from hub.auth.service import Door
from hub.clock import machine_time
from hub.meeting.kinds import Choice
from hub.meeting.votes.vote_start import OpenVote
from nghitruong.province.council import Council
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub, a_hub
from tests.nghitruong.province.served import ServedProvince, a_province
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

COUNCILS, VOTING, TABLETS = 130, 20, 30
QUICK_COUNCILS, QUICK_VOTING = 13, 4
ROUNDS, QUICK_ROUNDS, WARM = 20, 7, 2
WAKES, QUICK_WAKES = 5, 3
SETTLE_SECONDS = 300
MEDIA_PORT = 41_000
BARS = {"memory_mb": 3584, "lost": 0, "tally_x_alone": 3.0, "wake_x_cold": 2.0, "page_x_cold": 2.0}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    count, voting = (QUICK_COUNCILS, QUICK_VOTING) if quick else (COUNCILS, VOTING)
    wakes, rounds = (QUICK_WAKES, QUICK_ROUNDS) if quick else (WAKES, ROUNDS)
    with a_province(folder / "province", media_port=MEDIA_PORT) as province:
        print(f"Preparing {count} councils", file=sys.stderr)
        _, *communes = province.prepare(f"Số {number}" for number in range(1, count))
        voters = {one: province.record_of(one) for one in communes[:voting]}
        for record in voters.values():
            record.prepare(council(TABLETS), *opening(TABLETS))
        for one in communes:  # the hourly backup is not what is measured
            one.update(backed_up_at=machine_time())
        sleepers = {one: province.record_of(one) for one in communes[voting : voting + wakes]}
        cookies = {one: _with_session(record) for one, record in sleepers.items()}
        province.start()
        assert province.process is not None
        asleep = sum(megabytes(province.process.pid, "Pss").values())
        figures = _waking(province, folder, cookies) | _voting(province, folder, voters, rounds)
    sizes = {"councils": count, "voting": voting, "tablets": TABLETS}
    return figures | sizes | {"asleep_mb": asleep, "bars": BARS}


def _with_session(record: Hub) -> dict[str, str]:
    record.prepare(council(TABLETS))
    return record.cookies("W1", Door.WALL)


def _waking(
    province: ServedProvince, folder: Path, sleepers: dict[Council, dict[str, str]]
) -> dict[str, object]:
    """Time a sleeping council and a single hub's start in turn, to a snapshot and to a page."""
    woken, woken_pages, cold, cold_pages = [], [], [], []
    with a_hub(folder / "single") as single:
        start_cold = starting(single, _with_session(single))
        start_cold()
        for sleeper, cookies in sleepers.items():
            cold.append(start_cold().last / 1e3)
            began = time.monotonic()
            single.start()
            httpx.get(f"{single.url}/sign-in", timeout=PATIENCE).raise_for_status()
            cold_pages.append(time.monotonic() - began)
            single.stop()
            began = time.monotonic()
            woken.append(asyncio.run(_first_snapshot(province, sleeper, cookies)) - began)
            province.http(sleeper.record.hub_host).get("/sign-in").raise_for_status()
            woken_pages.append(time.monotonic() - began)
            province.act("suspend", sleeper.record.name)  # or it would disturb the next round
    for sleeper in sleepers:
        province.act("resume", sleeper.record.name)
    return {
        "wake_s": round(median(woken), 2),
        "wake_page_s": round(median(woken_pages), 2),
        "cold_start_s": round(median(cold), 2),
        "cold_page_s": round(median(cold_pages), 2),
        "page_x_cold": round(median(woken_pages) / median(cold_pages), 2),
        "wake_x_cold": round(median(woken) / median(cold), 2),
    }


async def _first_snapshot(province: ServedProvince, one: Council, cookies: dict[str, str]) -> float:
    async with province.screen(one.record.hub_host, cookies, "hall") as screen:
        if not screen.parts:
            raise Unable(f"{one.record.name} sent no snapshot")
        return time.monotonic()


def _voting(
    province: ServedProvince, folder: Path, voters: dict[Council, Hub], rounds: int
) -> dict[str, object]:
    print(f"Waking {len(voters)} councils", file=sys.stderr)
    votes = [asyncio.run(_open_vote(province, one, record)) for one, record in voters.items()]
    tablets = [
        [
            (path, f"{cookie} {province.port} {one.record.hub_host}.localhost")
            for path, cookie in doors(record, "tablet", delegates(TABLETS))
        ]
        for one, record in voters.items()
    ]
    program, core = compiled("screens", folder), places()[1]
    numbers = [[0] * TABLETS for _ in voters]
    choices = itertools.cycle(Choice)
    _wait_until_started(province, list(voters))

    def tallies(count: int) -> list[float]:
        screens = itertools.chain(*tablets[:count])
        with Screens(program, province.port, screens, beside_hub_on=core) as connected:
            press = _pressing(connected, votes[:count], numbers)
            taken = [press(next(choices)) for _ in range(WARM + rounds)][WARM:]
            memory.append({field: _memory(province, field) for field in ("Pss", "Rss")})
            return taken

    memory: list[dict[str, int]] = []
    before, together, after = tallies(1), tallies(len(voters)), tallies(1)
    with reading_scan(list(voters)[-1].load_settings()) as pages_read:
        wait_until(lambda: pages_read() > 0, SETTLE_SECONDS)
        beside_import = median(tallies(1))
    alone = median(before + after)
    sent = (len(voters) + 3) * (WARM + rounds) * TABLETS
    return {
        "tally_alone_ms": round(alone),
        "tally_together_ms": round(median(together)),
        "tally_worst_ms": round(max(together)),
        "tally_x_alone": round(median(together) / alone, 2),
        "import_x_alone": round(beside_import / alone, 2),
        "ballots": sent,
        "lost": sent - sum(map(_stored_ballots, voters.values())),
        "memory_mb": max(sample["Pss"] for sample in memory),
        "resident_mb": max(sample["Rss"] for sample in memory),
    }


async def _open_vote(province: ServedProvince, one: Council, record: Hub) -> str:
    cookies = record.cookies(CHAIR, Door.DESK)
    province.http(one.record.hub_host).get("/readyz").raise_for_status()
    async with province.screen(one.record.hub_host, cookies, "desk") as desk:
        vote: str = desk.parts["vote"]["id"]
        await desk.ask(OpenVote(vote=vote))
    return vote


def _wait_until_started(province: ServedProvince, voters: Sequence[Council]) -> None:
    """A sitting begins long before its first vote, so let every council finish starting."""

    def settled() -> bool:
        statuses = {status.name: status for status in province.client.status().councils}
        return all(statuses[one.record.name].set_up for one in voters)

    deadline = time.monotonic() + SETTLE_SECONDS
    while not settled():
        if time.monotonic() > deadline:
            raise Unable("the councils did not report")
        time.sleep(1)
    wait_until(lambda: _runnable() <= (os.cpu_count() or 1), PATIENCE)


def _runnable() -> int:
    with open("/proc/loadavg") as load:
        return int(load.read().split()[3].partition("/")[0])


def _pressing(
    screens: Screens, votes: list[str], numbers: list[list[int]]
) -> Callable[[Choice], float]:
    def press(choice: Choice) -> float:
        screens.quiet()
        texts = [presses(vote, choice, numbers[at]) for at, vote in enumerate(votes)]
        mark = f'"{COUNTED[choice]}":{TABLETS}'
        told, answers = screens.press(list(itertools.chain(*texts)), mark)
        for at in range(len(votes)):
            numbers[at] = [one["number"] for one in answers[at * TABLETS : (at + 1) * TABLETS]]
        return told["last_us"] / 1e3

    return press


def _memory(province: ServedProvince, field: str) -> int:
    """Return the memory of the server, its councils and nginx."""
    assert province.process is not None
    ours = (province.process.pid, province.nginx.pid)
    return sum(sum(megabytes(process, field).values()) for process in ours)


def _stored_ballots(record: Hub) -> int:
    with record.engine.connect() as connection:
        query = select(func.count()).where(event.c.name == "BallotCast")
        return int(connection.execute(query).scalar_one())
