"""Every door, answer and goodbye is as the guide tells a programme that reads nothing else."""

import asyncio
import json
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import pyotp
import pytest
from msgspec.structs import replace
from websockets.asyncio.client import ClientConnection
from websockets.exceptions import ConnectionClosed, InvalidStatus

from hub import protocol
from hub.auth import links, pairing, sessions
from hub.auth.links import Purpose
from hub.conversation import MAX_FRAMES_PER_SECOND
from hub.meeting.people import Role
from hub.meeting.sitting.membership import ChangePerson
from hub.protocol import terms
from hub.settings import Settings
from tests.hub.meeting.sentences import CLERK, people
from tests.hub.protocol.programme import THE_HUB, Programme, a_hall, at_desk, pin_of
from tests.hub.served import Hub
from tests.support.pace import PATIENCE

PASSWORD, WHO = "mat khau rat dai", "A7"
SPANS = {"hours": 3600, "days": 86_400}


@pytest.fixture(scope="module")
def hub(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Hub]:
    with a_hall(tmp_path_factory.mktemp("joining")) as made:
        yield made


@pytest.fixture
def programme(hub: Hub) -> Iterator[Programme]:
    with Programme(hub) as made:
        yield made


def as_display(programme: Programme) -> Any:
    hub = programme.hub
    digits = "".join(re.findall(r"<span>(\d{3})</span>", programme.get("/pair").text))
    assert programme.get("/pair/ready").status_code == 204
    pairing.pair_display(hub.doors, digits, "Micro", "hall", THE_HUB, hub.clock.now())
    assert programme.get("/pair/ready").status_code == 200
    return programme.get("/pair")


def as_delegate(programme: Programme) -> Any:
    number, pin = pin_of(programme.hub, WHO)
    programme.get("/sign-in?other")
    assert programme.send("/sign-in/number", number=number).status_code == 200
    return programme.send("/sign-in/pin", pin=pin)


def as_staff(programme: Programme) -> Any:
    hub = programme.hub
    token = links.issue(hub.doors, CLERK, Purpose.SET_UP, THE_HUB, hub.clock.now())
    page = programme.get(f"/set-up/{token}").text
    code = pyotp.TOTP("".join(re.findall(r"<code>([^<]*)</code>", page)[0].split()))
    chosen = {"password": PASSWORD, "again": PASSWORD, "code": code.at(hub.clock.now() // 10**6)}
    assert programme.send("/set-up", **chosen).status_code == 303
    programme.browser.cookies.clear()
    programme.get("/sign-in/staff")
    later = code.at(hub.clock.now() // 10**6 + 30)  # each code is taken once; phones may be early
    return programme.send("/sign-in/staff", login=CLERK, password=PASSWORD, code=later)


DOORS = {"hall": as_display, "tablet": as_delegate, "desk": as_staff}


async def first_parts(socket: ClientConnection) -> Any:
    frames = [json.loads(await asyncio.wait_for(socket.recv(), PATIENCE)) for _ in range(2)]
    assert [frame["say"] for frame in frames] == ["welcome", "snapshot"]
    return frames[1]["parts"]


@pytest.mark.slow
@pytest.mark.parametrize("door", terms.DOORS, ids=lambda door: door.screen)
@pytest.mark.no_cover
async def test_each_door_gives_its_cookie_for_as_long_as_said(
    programme: Programme, door: terms.Door
) -> None:
    answer = DOORS[door.screen](programme)
    assert answer.status_code == 303
    seconds = getattr(Settings(), door.setting) * SPANS[door.setting.rpartition("_")[2]]
    given = [one for one in answer.headers.get_list("set-cookie") if one.startswith(door.cookie)]
    assert [re.findall(r"Max-Age=(\d+)", one) for one in given] == [[str(seconds)]]
    async with programme.socket(f"screen={door.screen}") as socket:
        assert (await first_parts(socket))["session"]["name"] == "Kỳ họp thứ 31"


def test_a_link_lets_a_delegate_in_once(programme: Programme) -> None:
    hub = programme.hub
    token = links.issue(hub.doors, WHO, Purpose.SEAT, THE_HUB, hub.clock.now())
    programme.get(f"/in/{token}")
    assert programme.send("/in").status_code == 303
    assert "__Host-nt-seat" in programme.browser.cookies
    assert programme.get(f"/in/{token}").status_code == 400


@pytest.mark.slow
def test_pages_answer_with_the_status_that_says_what_to_do(programme: Programme) -> None:
    number, _ = pin_of(programme.hub, "A9")
    assert programme.get("/account").headers["location"] == "/sign-in"
    assert programme.get("/desk").headers["location"] == "/sign-in/staff"
    assert programme.browser.post("/sign-in/number", data={"number": number}).status_code == 400
    assert programme.get("/sign-in", Host="elsewhere.example").status_code == 421
    answer = programme.browser.post("/sign-in/pin", headers={"Origin": "https://elsewhere.example"})
    assert answer.status_code == 421
    programme.get("/sign-in?other")
    programme.send("/sign-in/number", number=number)
    wrong = [programme.send("/sign-in/pin", pin="x") for _ in range(Settings().free_tries)]
    assert [answer.status_code for answer in wrong] == [400, 400, 400, 400, 429]
    assert all('role="alert"' in answer.text for answer in wrong)


@pytest.mark.slow
def test_a_page_for_others_is_forbidden(programme: Programme) -> None:
    as_staff(programme)
    assert programme.get("/office/devices").status_code == 200
    assert programme.get("/office/people").status_code == 403


async def closing(programme: Programme, query: str) -> tuple[int | None, str | None]:
    async with programme.socket(query) as socket:
        with pytest.raises(ConnectionClosed):
            await asyncio.wait_for(socket.recv(), PATIENCE)
        return socket.close_code, socket.close_reason


async def test_a_socket_that_does_not_come_about_says_why(programme: Programme) -> None:
    with pytest.raises(InvalidStatus, match="403"):
        async with programme.socket("screen=hall", origin="https://elsewhere.example"):
            pass
    assert await closing(programme, "screen=hall") == (4401, "not_signed_in")
    as_display(programme)
    assert await closing(programme, "screen=hall&session=99") == (4401, "no_session")
    assert await closing(programme, "screen=hall&room=99") == (4403, "not_allowed")
    assert await closing(programme, "screen=tablet") == (4401, "not_signed_in")


async def test_a_screen_does_not_reconnect_as_another_person(programme: Programme) -> None:
    def page_for(person: str) -> str:
        token = links.issue(hub.doors, person, Purpose.SEAT, THE_HUB, hub.clock.now())
        programme.get(f"/in/{token}")
        programme.send("/in")
        return re.findall(r'<body .*data-owner="(\w+)"', programme.get("/tablet").text)[0]

    hub = programme.hub
    first, _ = page_for("A8"), page_for("A9")
    assert await closing(programme, f"screen=tablet&owner={first}") == (4401, "not_signed_in")
    page_for("A8")
    async with programme.socket(f"screen=tablet&owner={first}") as socket:
        assert "own" in await first_parts(socket)


async def revoked(hub: Hub, _: ClientConnection) -> None:
    sessions.revoke_person(hub.doors, WHO, THE_HUB, hub.clock.now())


async def rights_changed(hub: Hub, _: ClientConnection) -> None:
    [was] = [one for one in people() if one.id == WHO]
    other = replace(was, roles=(Role.INVITEE,), mandate=False)
    async with at_desk(hub, CLERK) as desk:
        await desk.ask(ChangePerson(was=was, person=other, reason="thôi làm nhiệm vụ"))


async def busy(_: Hub, socket: ClientConnection) -> None:
    for _frame in range(3 * MAX_FRAMES_PER_SECOND):  # at least one second gets too many
        await socket.send('{"say":"ping","sent":0}')


async def bad_frame(_: Hub, socket: ClientConnection) -> None:
    await socket.send("no frame")


WAYS_TO_GO = {one.__name__: one for one in (revoked, rights_changed, busy, bad_frame)}


def test_the_guide_knows_these_goodbyes() -> None:
    table = protocol.guide().partition("| `gone` | Meaning")[2].partition("\n\n")[0]
    assert re.findall(r"^\| `(\w+)`", table, re.MULTILINE) == list(WAYS_TO_GO)


async def hear_out(socket: ClientConnection, said: list[Any]) -> None:
    """Listen until the hub closes the socket."""
    with suppress(ConnectionClosed):
        while True:
            said.append(json.loads(await asyncio.wait_for(socket.recv(), PATIENCE)))


@pytest.mark.slow
@pytest.mark.parametrize("reason", WAYS_TO_GO)
async def test_the_hub_says_why_it_closes_a_socket(programme: Programme, reason: str) -> None:
    as_delegate(programme)
    said: list[Any] = []
    async with programme.socket("screen=tablet") as socket:
        await first_parts(socket)
        with suppress(ConnectionClosed):  # it may be closed while more is sent
            await WAYS_TO_GO[reason](programme.hub, socket)
        await hear_out(socket, said)
    assert said[-1] == {"say": "gone", "reason": reason}
