"""Presenting on a real hub: what may go on the wall, what a display gets, and the pointer."""

import asyncio
import json
import time
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import httpx
import pytest

from hub.app.pointer_relay import POINTER_SECONDS
from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.presentations import ShowPage
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.kit.database.engine import open_office
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.served import DOORS, Hub, PatientScreen
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.papers import Papers
from tests.office.sessions.documents.presenting.helpers import UNDER_WAY
from tests.support.cluster import a_cluster
from tests.support.servers import Postgres, RedisServer


class Listener(PatientScreen):
    """A screen that keeps every pointer and count it is told."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.places: list[int | None] = []
        self.count: int | None = None
        self.pongs = 0

    async def _take(self, frame: dict[str, Any]) -> None:
        if frame["say"] == "pointer":
            self.places.append(frame.get("x"))
        self.count = frame["count"] if frame["say"] == "followers" else self.count
        self.pongs += frame["say"] == "pong"
        await super()._take(frame)

    async def says(self, *frames: dict[str, Any]) -> None:
        """Send frames, and wait until the hub has taken them and answered what came before."""
        before = self.pongs
        for frame in (*frames, {"say": "ping", "sent": 0}):
            await self.send(json.dumps(frame))
        await self.until(lambda _: self.pongs > before)

    async def sees(self, x: int) -> None:
        await self.until(lambda _: self.places[-1:] == [x])

    def at(self, x: int, page: int = 1) -> dict[str, Any]:
        shown = {"presentation": self.parts["presentation"]["id"], "page": page}
        return {"say": "point", **shown, "x": x, "y": 9}


async def listener(
    stack: AsyncExitStack, hub: Hub, person: str, kind: str = "tablet", *, follows: bool = True
) -> Listener:
    cookies = hub.cookies(person, DOORS[kind])
    screen = await stack.enter_async_context(hub.screen_of(Listener, cookies, kind))
    await screen.says({"say": "follow", "on": follows})
    return screen


def present(visitor: Visitor, version: object, **more: str) -> httpx.Response:
    token = visitor.browser.get("/shelf/presentable").json()["token"]
    return visitor.browser.post(f"/shelf/presentable/{version}", data={"token": token, **more})


def statuses(visitor: Visitor, version: int, page: int) -> set[int]:
    path = f"/shelf/presented/{version}/{page}"
    return {visitor.browser.get(path + part).status_code for part in ("", "/words")}


def test_only_what_is_issued_to_all_is_presented_and_only_by_the_desk_or_the_speaker(
    office: Secretariat, papers: Papers
) -> None:
    good, withdrawn = papers.add(), papers.add()
    papers.withdraw(withdrawn)
    others = [papers.add(issued=False), papers.add(to=[SECRETARY]), papers.add(session=7)]
    office.opens(None, *UNDER_WAY, (CHAIR, GiveFloorTo(person="A5")))
    secretary = office.visitor(SECRETARY)
    [listed] = secretary.browser.get("/shelf/presentable").json()["documents"]
    assert listed["versions"][0]["id"] == good
    assert {present(secretary, one).status_code for one in (*others, withdrawn, "x")} == {404}
    for odd in ({"page": "4"}, {"page": "hai"}, {"room": "none"}, {"session": "2"}):
        assert present(secretary, good, **odd).json()["refused"], odd
    for who in ("A6", CHAIR):
        assert "has the floor" in present(office.visitor(who, Door.SEAT), good).json()["refused"]
    assert office.meeting().presentations == {}
    assert present(office.visitor("A5", Door.SEAT), good, room="remote1").status_code == 204
    assert office.meeting().presentations["hall"].capacity == "speaker"
    assert present(secretary, good, page="3", session="1").status_code == 204
    now = office.meeting().presentations["hall"]
    assert (now.person, now.page, now.pages) == (SECRETARY, 3, 3)


@pytest.mark.slow
async def test_a_display_gets_the_presented_page_alone_until_it_is_withdrawn_or_doors_close(
    office: Secretariat, papers: Papers
) -> None:
    version, other = papers.add(), papers.add(item="2")
    office.opens(None, *UNDER_WAY)
    wall, secretary = office.visitor("W1", Door.WALL), office.visitor(SECRETARY)
    assert statuses(wall, version, 1) == {404}
    present(secretary, version)
    async with office.hub.screen(CHAIR, "desk") as desk:
        await desk.ask(ShowPage(presentation=desk.parts["presentation"]["id"], page=3))
        assert statuses(wall, version, 3) == {200}
        told = wall.browser.get(f"/shelf/presented/{version}/3/words").json()
        assert [one["page"] for one in told["headings"]] == [2, 3]
        assert told["inked"]
        assert statuses(wall, version, 1) == statuses(wall, other, 3) == {404}
        assert wall.browser.get(f"/shelf/versions/{version}/pages/3").status_code == 303
        assert statuses(office.visitor("O1", Door.SEAT), version, 3) == {403}
        papers.withdraw(version)
        assert statuses(wall, version, 3) == {404}
        await desk.until(lambda parts: not parts["presentation"])
        present(secretary, other)
        assert statuses(wall, other, 1) == {200}
        await desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
        assert statuses(wall, other, 1) == {404}
        assert secretary.browser.get("/shelf/presentable").json()["documents"] == []


async def test_the_pointer_reaches_those_who_follow_and_the_desk_learns_only_how_many(
    office: Secretariat, papers: Papers
) -> None:
    version = papers.add()
    present(office.opens(None, *UNDER_WAY).visitor(SECRETARY), version)
    async with AsyncExitStack() as stack:
        desk = await listener(stack, office.hub, CHAIR, "desk")
        wall = await listener(stack, office.hub, "W1", "hall")
        one, two, guest, absent, observer = [
            await listener(stack, office.hub, who) for who in ("A5", "A6", "I1", "A75", "O1")
        ]
        alone = await listener(stack, office.hub, "A7", follows=False)
        await desk.until(lambda _: desk.count == 2)
        await two.says({"say": "follow", "on": False})
        await desk.until(lambda _: desk.count == 1)
        await desk.says(desk.at(5))
        for screen in (wall, one, guest, absent):
            await screen.sees(5)
        for screen in (two, alone, observer):
            await screen.says()
        assert two.places == alone.places == observer.places == []
        assert one.count is wall.count is None


@pytest.mark.slow
async def test_the_pointer_is_the_presenters_alone_bounded_not_journaled_and_rests_in_a_vote(
    office: Secretariat, papers: Papers
) -> None:
    version = papers.add()
    present(office.opens(None, *UNDER_WAY).visitor(SECRETARY), version)
    async with AsyncExitStack() as stack:
        desk = await listener(stack, office.hub, CHAIR, "desk")
        one = await listener(stack, office.hub, "A5")
        await one.says(one.at(1000))
        began, number = time.monotonic(), office.meeting().number
        await desk.says(desk.at(2000, page=2), *(desk.at(x) for x in range(1, 16)))
        await one.sees(15)
        assert one.places[0] == 1
        assert len(one.places) <= 2 + (time.monotonic() - began) / POINTER_SECONDS
        assert office.meeting().number == number
        async with office.hub.screen(CHAIR, "desk", device="second") as other:
            vote = str((await other.ask(PrepareVote(title="Thông qua")))["number"])
            await other.ask(OpenVote(vote=vote))
        await desk.says(desk.at(3000))
        await one.says()
        assert one.places[-1] == 15


@pytest.mark.long
async def test_page_pointer_and_count_cross_from_hub_to_hub(
    tmp_path: Path, postgres: Postgres, redis: RedisServer, bundled: None
) -> None:
    database = postgres.new_database("presenting")
    with a_cluster(tmp_path, database, redis.address, 2, ForkedHub) as (here, there):
        here.prepare(None, *UNDER_WAY)
        engine = open_office(here.data, database)
        version = Papers(engine, here.doors.settings).add()
        engine.dispose()
        secretary = Visitor(here.start().url)
        secretary.browser.cookies.update(here.cookies(SECRETARY, Door.DESK))
        with secretary.browser:
            assert present(secretary, version, page="2").status_code == 204
        async with AsyncExitStack() as stack:
            desk = await listener(stack, here, CHAIR, "desk")
            await listener(stack, here, "A5")
            late = await listener(stack, there.start(), "A6")
            assert late.parts["presentation"]["page"] == 2
            await desk.until(lambda _: desk.count == 2)
            await desk.says(desk.at(77, page=2))
            await late.sees(77)
            await asyncio.to_thread(there.kill)
            await desk.until(lambda _: desk.count == 1)
