"""Sound and picture are reached at addresses that come later than the process."""

import asyncio
import re
import socket
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from hub.meeting.people import Party
from media.control import messages
from media.engines.interface import RequestError, SlotSpec, SubscribeRequest
from tests.media.control.helpers import Hub, a_process
from tests.media.devices import HALL, MEETING, until
from tests.media.transport.stun_helpers import binding_request
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.places import places

pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]
FLAGS = re.MULTILINE
ADDRESS, TABLET = "10.77.0.2", "10.77.0.9"
ASKED = SubscribeRequest(
    meeting=MEETING,
    connection="c1",
    party=Party(person="A1"),
    room=HALL,
    slots=(SlotSpec("audio", "stage"),),
)


async def offered(hub: Hub) -> tuple[dict[str, str], dict[str, int]]:
    """Ask how a device is to come in: name and password, and the port at each address."""
    try:
        offer = await hub.client.request(lambda id: messages.Subscribe(id, ASKED))
    except RequestError:  # Janus is being started
        return {}, {}
    found = re.findall(r"^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) ", offer, FLAGS)
    return dict(re.findall(r"^a=(ice-\w+):(\S+)", offer, FLAGS)), {at: int(to) for at, to in found}


async def reached_at(hub: Hub, address: str) -> tuple[dict[str, str], int]:
    """Ask again until it is by this address alone; return how."""
    async with asyncio.timeout(PATIENCE):
        while True:
            told, ports = await offered(hub)
            if set(ports) == {address}:
                return told, ports[address]
            await asyncio.sleep(0.1)


@pytest.mark.parametrize("engine", ["embedded", pytest.param("janus", marks=needs("janus"))])
async def test_an_address_that_comes_later_is_offered_and_answers(
    tmp_path: Path, engine: str
) -> None:
    (tmp_path / "settings.toml").write_text(f'media_engine = "{engine}"\n')
    with places(2) as (office, hall):
        async with AsyncExitStack() as stack:
            with office.inside():
                await stack.enter_async_context(a_process(tmp_path))
            hub = Hub(tmp_path)
            stack.push_async_callback(hub.die)
            await until(lambda: not hub.away)
            if engine == "embedded":  # Janus has no way where there is only the loopback
                await reached_at(hub, "127.0.0.1")
            office.connect(hall)
            office.take(f"{ADDRESS}/24")
            hall.take(f"{TABLET}/24")
            told, port = await reached_at(hub, ADDRESS)
            with hall.inside():
                tablet = stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
            tablet.setblocking(False)
            tablet.sendto(
                binding_request(f"{told['ice-ufrag']}:x", told["ice-pwd"]), (ADDRESS, port)
            )
            answer = asyncio.get_running_loop().sock_recv(tablet, 2048)
            assert (await asyncio.wait_for(answer, PATIENCE))[:2] == b"\1\1"
