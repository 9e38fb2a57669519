"""The media process by itself: steered by hubs over its socket, and silent without them."""

import asyncio
import os
import re
import signal
import stat
from pathlib import Path

import pytest

from hub.meeting.media.gates import Track
from media.control import messages
from media.control.messages import InForce, Levels
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    RequestError,
    SubscribeRequest,
)
from media.forwarding.policy import Policy
from tests.media.control.helpers import A1, A82, OPEN, Hub, a_process, data, started
from tests.media.devices import HALL, MEETING, Device, until
from tests.support.pace import PATIENCE, Pace

__all__ = ["data"]

# a busy machine takes its time to connect devices
pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]


async def test_a_burst_of_questions_is_answered_and_not_turned_away(data: Path) -> None:
    async with a_process(data):
        hub = Hub(data)
        await until(lambda: not hub.away)
        burst = (
            hub.client.request(lambda id: messages.Switch(id, "nobody", 0, A82, Track.VOICE))
            for _ in range(300)
        )
        answers = await asyncio.gather(*burst, return_exceptions=True)
        await hub.die()
    assert {getattr(one, "reason", one) for one in answers} == {"unknown_connection"}


async def test_hubs_steer_it_and_one_dead_hub_cuts_nobody(data: Path, loopback: None) -> None:
    async with a_process(data):
        one, other = Hub(data), Hub(data)
        await until(lambda: not one.away and not other.away)
        assert stat.S_IMODE((data / "media.sock").stat().st_mode) == 0o600
        speaker = await one.publish(Device(A82), 440)
        listener = await other.subscribe(Device(A1))
        one.client.order(MEETING, 5, OPEN)
        other.client.order(MEETING, 5, OPEN)
        await until(lambda: InForce(MEETING, 5) in one.heard and InForce(MEETING, 5) in other.heard)
        await listener.hears(440)
        joined = {item.connection for item in one.heard if isinstance(item, Connected)}
        assert joined == {speaker.connection, listener.connection}
        await until(lambda: any(isinstance(one, Levels) for one in other.heard))
        await one.die()
        del other.heard[:]
        await until(lambda: other.heard.count(InForce(MEETING, 5)) > 5)
        assert LeaseExpired(MEETING) not in other.heard
        await listener.hears(440)
        await other.die()
        third = Hub(data)
        await until(lambda: LeaseExpired(MEETING) in third.heard)
        await third.die()
        await asyncio.gather(speaker.close(), listener.close())


async def test_a_cut_is_confirmed_at_once_and_what_is_older_is_not(
    data: Path, loopback: None, pace: Pace
) -> None:
    async with a_process(data):
        hub, late = Hub(data), Hub(data)
        await until(lambda: not hub.away and not late.away)
        hub.client.order(MEETING, 8, OPEN)
        await until(lambda: InForce(MEETING, 8) in late.heard)
        began = asyncio.get_running_loop().time()
        hub.client.order(MEETING, 9, Policy())
        await until(lambda: InForce(MEETING, 9) in hub.heard)
        assert asyncio.get_running_loop().time() - began < pace.bar(1)
        late.client.order(MEETING, 8, OPEN)
        await until(lambda: hub.heard.count(InForce(MEETING, 9)) > 3)
        after = hub.heard[hub.heard.index(InForce(MEETING, 9)) :]
        assert InForce(MEETING, 8) not in after
        await hub.die()
        await late.die()


async def test_an_order_that_is_not_urgent_goes_with_the_next_renewal(data: Path) -> None:
    async with a_process(data):
        hub = Hub(data)
        await until(lambda: not hub.away)
        hub.client.order(MEETING, 8, OPEN, urgent=False)
        hub.client.order(MEETING, 9, OPEN, urgent=False)
        await until(lambda: InForce(MEETING, 9) in hub.heard)
        assert InForce(MEETING, 8) not in hub.heard
        await hub.die()


async def test_it_comes_back_and_the_hub_finds_it_again(data: Path) -> None:
    hub = Hub(data)
    with pytest.raises(RequestError, match="media_away"):
        await hub.client.request(lambda id: messages.Kick(id, "c1"))
    for _ in range(2):
        async with a_process(data) as process:
            await until(lambda: not hub.away)
            hub.client.order(MEETING, 5, OPEN)
            await until(lambda: InForce(MEETING, 5) in hub.heard)
            process.kill()
            await until(lambda: hub.away)
            del hub.heard[:]
    await hub.die()


async def test_a_question_has_one_answer_and_nonsense_ends_the_line(data: Path) -> None:
    async with a_process(data):
        hub = Hub(data)
        await until(lambda: not hub.away)
        asked = SubscribeRequest(meeting="m", connection="c", party=A1, room=HALL, slots=())
        with pytest.raises(RequestError, match="too_many_slots"):
            await hub.client.request(lambda id: messages.Subscribe(id, asked))
        with pytest.raises(RequestError, match="unknown_connection"):
            await hub.client.request(lambda id: messages.Switch(id, "c", 0))
        assert await hub.client.request(lambda id: messages.Kick(id, "c")) == ""
        for nonsense in (b"{}\n", b"x" * (messages.MAX_BYTES + 1) + b"\n", b'{"type":"order"}\n'):
            reader, writer = await asyncio.open_unix_connection(data / "media.sock")
            messages.decode_from_process(await reader.readline())
            writer.write(nonsense)
            async with asyncio.timeout(PATIENCE):
                assert await reader.read() == b""
            writer.close()
        assert await hub.client.request(lambda id: messages.Kick(id, "c")) == ""
        await hub.die()


async def test_it_says_good_bye_to_devices_when_it_is_stopped(data: Path, loopback: None) -> None:
    async with a_process(data) as process:
        hub = Hub(data)
        await until(lambda: not hub.away)
        speaker = await hub.publish(Device(A82), 440)
        process.send_signal(signal.SIGTERM)
        assert await asyncio.wait_for(process.wait(), PATIENCE) == 0
        await until(lambda: Disconnected(MEETING, speaker.connection, "stopped") in hub.heard)
        await until(lambda: speaker.pc.connectionState == "closed")
        await hub.die()


async def test_a_port_that_is_taken_is_said(data: Path) -> None:
    async with a_process(data):
        hub = Hub(data)
        await until(lambda: not hub.away)
        second = await started(data)
        _, error = await asyncio.wait_for(second.communicate(), PATIENCE)
        assert second.returncode == 2
        [(_, port)] = hub.client.addresses
        assert re.fullmatch(rf".* UDP (port )?{port}\b.*\n", error.decode())
        await hub.die()


async def test_an_unknown_setting_is_said(data: Path) -> None:
    (data / "settings.toml").write_text("media_gate = 1\n", encoding="utf-8")
    process = await started(data)
    _, error = await asyncio.wait_for(process.communicate(), PATIENCE)
    assert process.returncode == 2
    assert b"media_gate" in error
    assert os.listdir(data) == ["settings.toml"]
