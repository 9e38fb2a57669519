"""Voting on crowded Wi-Fi and on weak lines, over TLS, with the tablets' own client code.

The network is simulated (`bench/access_point.py`). A wait that is given up counts as `GIVE_UP`.
"""

import asyncio
import json
import os
import random
import sys
from asyncio.subprocess import PIPE
from collections import Counter, defaultdict
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, closing, contextmanager, suppress
from functools import partial
from itertools import batched
from pathlib import Path
from time import monotonic
from typing import Any

from sqlalchemy import text

from bench.access_point import NETWORK, AccessPoint, Line
from bench.demo_session import CHAIR, CLERK, cookies_of, desk_of, launcher, open_vote
from bench.machine import ROOT
from bench.rounds import Unable
from hub.app.operations import SubmitCommand, create_session, enrol
from hub.auth.certificates import authority_file
from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.base import CommandContext
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.membership import AddPerson
from nghitruong.demo.screen import SocketScreen
from nghitruong.demo.story import Story, demonstration_plan, shift_dates
from nghitruong.rehearsal.figures import share
from office.kit.database.engine import open_office
from tests.hub.served import Hub, a_hub
from tests.office.sessions.documents.papers import Papers

GOOD = Line(100_000_000, 0.002)
CROWDED = Line(10_000_000, 0.1, loss=0.02)
ARRIVING = GOOD._replace(round_trip=CROWDED.round_trip)  # tablets and TCP learn the true round trip
NARROW, FAR = Line(64_000, 0.3), Line(1_000_000, 3.0)
AWAY_SECONDS, DOWNLOAD_SECONDS, GIVE_UP = 10, 8, 30.0
PAGES, PAGE_BYTES = 160, 125_000
HOST, LARGE_HALL, ARRIVE_AT_ONCE = "hub.test", 200, 10
BARS = {
    "back_p95_s": 2, "back_last_s": 10, "back_200_p95_s": 4, "lost": 0, "doubled": 0,
    "confirmed_p95_s": 1, "narrow_s": 6, "narrow_back_s": 1.5, "far_s": 15, "far_drops": 0,
}  # fmt: skip


def measure(folder: Path, *, quick: bool, python: str = sys.executable) -> dict[str, object]:
    with closing(AccessPoint(GOOD)) as wifi:
        with open_hall(folder / "usual", wifi, python) as hall:
            figures = asyncio.run(hall.measure(15 if quick else 120))
        print(f"A hall of {LARGE_HALL}", file=sys.stderr)
        with open_hall(folder / "large", wifi, python, LARGE_HALL) as hall:
            large = asyncio.run(hall.measure_large())
    counts = {name: figures[name] + large[name] for name in ("lost", "doubled")}
    return {**figures, **large, **counts, "bars": BARS}


def play(submit: SubmitCommand, now: int, delegates: int) -> None:
    """Play the demonstration's session, then add present delegates until there are so many."""
    plan = shift_dates(demonstration_plan(), localtime(now))
    Story(plan, now).tell(submit)
    clerk = CommandContext(CLERK, now)
    for number in range(sum(person.mandate for person in plan.people), delegates):
        name = f"Đại biểu {number + 1}"
        person = Person(id=f"X{number}", name=name, roles=(Role.DELEGATE,), mandate=True)
        submit(clerk, AddPerson(person=person, reason="Bầu cử bổ sung"))
        kind = AttendanceKind.PRESENT
        submit(clerk, RecordAttendance(sitting="B5", people=(person.id,), kind=kind))


@contextmanager
def open_hall(data: Path, wifi: AccessPoint, python: str, delegates: int = 0) -> Iterator[Hall]:
    with a_hub(data, launcher(python, "--host", "0.0.0.0"), NGHITRUONG_TLS="true") as hub:
        hub.environment["NGHITRUONG_ORIGINS"] = f"{hub.url},https://{HOST}:{hub.port}"
        now = hub.clock.now()
        meeting = create_session(hub.engine, partial(play, now=now, delegates=delegates)).meeting
        enrol(hub.doors, meeting, now)
        people = [person.id for person in meeting.people.values() if person.mandate]
        papers = LargePapers(open_office(hub.data), hub.doors.settings)
        paper = papers.add([f"Trang {number}" for number in range(PAGES)])
        papers.office.dispose()
        yield Hall(hub.start(), wifi, Path(python).parents[2], people, paper)


class LargePapers(Papers):
    def _page(self, number: int, text: str) -> dict[str, object]:
        picture = self._keep(random.Random(number).randbytes(PAGE_BYTES))
        return super()._page(number, text) | {"picture": picture}


class Tablets:
    """The process of `hall_tablets.ts`, and what each of its tablets shows."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        self.drops = 0
        self._process = process
        self._states: dict[str, dict[str, Any]] = defaultdict(dict)
        self._changed: dict[str, asyncio.Event] = defaultdict(asyncio.Event)

    def order(self, do: str, **values: object) -> None:
        assert self._process.stdin
        self._process.stdin.write(json.dumps({"do": do, **values}).encode() + b"\n")

    async def read(self) -> None:
        assert self._process.stdout
        async for line in self._process.stdout:
            state = json.loads(line)
            person = state["person"]
            self.drops += bool(self._states[person].get("fresh") and not state["fresh"])
            self._states[person] = state
            self._changed[person].set()

    async def seconds_until(self, person: str, **wanted: object) -> float:
        began = monotonic()
        with suppress(TimeoutError):
            async with asyncio.timeout(GIVE_UP):
                while not wanted.items() <= self._states[person].items():
                    self._changed[person].clear()
                    await self._changed[person].wait()
        return round(min(GIVE_UP, monotonic() - began), 2)

    async def vote(self, person: str, vote: str) -> tuple[float, float]:
        """Press as soon as possible. Return the wait for that, and then for the confirmation."""
        ready = await self.seconds_until(person, fresh=True, vote=vote)
        if ready == GIVE_UP:
            return GIVE_UP, GIVE_UP
        self.order("press", person=person)
        return ready, await self.seconds_until(person, vote=vote, recorded=True)


class Hall:
    def __init__(
        self, hub: Hub, wifi: AccessPoint, checkout: Path, people: list[str], paper: int
    ) -> None:
        self._hub = hub
        self._wifi = wifi
        self._checkout = checkout
        self._people = people
        self._paper = paper
        self._counts = Counter(lost=0, doubled=0)

    async def measure(self, stay: float) -> dict[str, float]:
        people = self._people
        async with desk_of(self._hub, CHAIR) as chair:
            async with self._full_hall() as tablets:
                figures = await self._outage(chair, tablets, people)
                figures |= await self._download(chair, tablets, people, self._paper)
            figures |= await self._narrow_line(chair, people[1])
            async with open_vote(chair) as vote:
                figures |= await self._far_line(vote, people[2], stay)
        return {**figures, **self._counts}

    async def measure_large(self) -> dict[str, float]:
        """Measure only the outage. It counts as given up if the hub cannot serve so many."""
        figures = {"back_200_p95_s": GIVE_UP}
        try:
            async with desk_of(self._hub, CHAIR) as chair, self._full_hall() as tablets:
                outage = await self._outage(chair, tablets, self._people)
                figures = {"back_200_p95_s": outage["back_p95_s"], "back_200_mb": outage["back_mb"]}
        except (Unable, TimeoutError) as error:
            print(f"Given up: {error!r}", file=sys.stderr)
        return {**figures, **self._counts}

    @asynccontextmanager
    async def _full_hall(self) -> AsyncIterator[Tablets]:
        async with desk_of(self._hub, CLERK) as clerk:
            marks = clerk.parts["attendance"]["people"]
            absent = tuple(one for one in self._people if marks[one]["kind"].startswith("absent"))
            if absent:
                kind = AttendanceKind.PRESENT
                await clerk.ask(RecordAttendance(sitting="B5", people=absent, kind=kind))
        async with self._tablets(ARRIVING) as tablets:
            # In groups, or the tablets would take the queue in their one thread for a slow line.
            for group in batched(self._people, ARRIVE_AT_ONCE, strict=False):
                self._join(tablets, *group)
                if GIVE_UP in [await tablets.seconds_until(one, fresh=True) for one in group]:
                    raise Unable("The tablets did not connect on a good line.")
            self._wifi.line = CROWDED
            yield tablets

    async def _narrow_line(self, chair: SocketScreen, person: str) -> dict[str, float]:
        """Time a tablet's first join, and its return after it missed a vote's start."""
        print("One tablet on a narrow line", file=sys.stderr)
        async with AsyncExitStack() as stack:
            async with open_vote(chair) as vote:
                tablets = await stack.enter_async_context(self._tablets(NARROW))
                self._join(tablets, person)
                first, _ = await tablets.vote(person, vote)
            await asyncio.sleep(3)  # the result arrives
            tablets.order("cut", person=person)
            await asyncio.sleep(1)  # the socket closes
            async with open_vote(chair) as vote:
                before = self._wifi.carried_bytes
                tablets.order("notice", person=person)
                back = await tablets.seconds_until(person, fresh=True, vote=vote)
                carried = self._wifi.carried_bytes - before
        return {"narrow_s": first, "narrow_back_s": back, "narrow_back_kb": carried / 1000}

    async def _far_line(self, vote: str, person: str, stay: float) -> dict[str, float]:
        print("One tablet far away", file=sys.stderr)
        async with self._tablets(FAR) as tablets:
            self._join(tablets, person)
            far, _ = await tablets.vote(person, vote)
            if far == GIVE_UP:
                return {"far_s": far}
            await asyncio.sleep(stay)
            return {"far_s": far, "far_drops": tablets.drops}

    async def _outage(
        self, chair: SocketScreen, tablets: Tablets, people: list[str]
    ) -> dict[str, float]:
        """A third press as the access point goes, a third while it is away, and all afterwards."""
        print("The access point goes away", file=sys.stderr)
        async with open_vote(chair) as vote:
            await asyncio.gather(*(tablets.seconds_until(one, vote=vote) for one in people))
            for person in people[::3]:
                tablets.order("press", person=person)
            await asyncio.sleep(CROWDED.round_trip / 2)
            self._wifi.away = True
            for person in people[1::3]:
                tablets.order("press", person=person)
            await asyncio.sleep(AWAY_SECONDS)
            self._wifi.away, before, shown = False, self._wifi.carried_bytes, len(chair.lost)
            waits = await asyncio.gather(*(tablets.vote(one, vote) for one in people))
        self._count_ballots(vote, people)
        back = [ready for ready, _ in waits]
        return {
            "back_p95_s": share(back, 95),
            "back_last_s": max(back),
            "back_mb": round((self._wifi.carried_bytes - before) / 1e6, 1),
            "shown_cut_off": shown,
        }

    async def _download(
        self, chair: SocketScreen, tablets: Tablets, people: list[str], paper: int
    ) -> dict[str, float]:
        print("All tablets fetch a paper", file=sys.stderr)
        before = self._wifi.carried_bytes
        tablets.order("fetch", version={"id": paper, "pages": PAGES})
        await asyncio.sleep(DOWNLOAD_SECONDS)
        carried = self._wifi.carried_bytes - before
        async with open_vote(chair) as vote:
            waits = await asyncio.gather(*(tablets.vote(one, vote) for one in people))
        self._count_ballots(vote, people)
        return {
            "download_mbit": round(carried * 8 / 1e6 / DOWNLOAD_SECONDS, 1),
            "vote_seen_p95_s": share([ready for ready, _ in waits], 95),
            "confirmed_p95_s": share([confirmed for _, confirmed in waits], 95),
        }

    def _count_ballots(self, vote: str, people: list[str]) -> None:
        query = text("SELECT actor FROM event WHERE name = 'BallotCast' AND number > :vote")
        with self._hub.engine.connect() as connection:
            voters = connection.scalars(query, {"vote": int(vote)}).all()
        self._counts["lost"] += len(set(people) - set(voters))
        self._counts["doubled"] += len(voters) - len(set(voters))

    def _join(self, tablets: Tablets, *people: str) -> None:
        for person in people:
            cookie = "=".join(cookies_of(self._hub, person, Door.SEAT).popitem())
            address = f"{NETWORK}.{self._people.index(person) + 2}"
            place = {"host": f"{HOST}:{self._hub.port}", "address": address}
            tablets.order("join", seat={"person": person, "cookie": cookie, **place})

    @asynccontextmanager
    async def _tablets(self, line: Line) -> AsyncIterator[Tablets]:
        hub, self._wifi.line = self._hub, GOOD
        trust = {"NODE_EXTRA_CA_CERTS": str(authority_file(hub.data / "keys"))}
        command = (ROOT / "scripts/node", ROOT / "bench/hall_tablets.ts", self._checkout)
        process = await asyncio.create_subprocess_exec(
            *command, stdin=PIPE, stdout=PIPE, env=os.environ | trust
        )
        tablets = Tablets(process)
        reading = asyncio.create_task(tablets.read())
        try:
            await asyncio.sleep(3)  # what was still under way to earlier tablets leaves the line
            self._wifi.line = line
            yield tablets
        finally:
            self._wifi.line = GOOD
            process.kill()
            await asyncio.wait_for(asyncio.gather(process.wait(), reading), GIVE_UP)
