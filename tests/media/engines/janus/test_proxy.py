"""Peers that know only the announced candidate reach Janus through the single port."""

import re

import pytest

from hub.meeting.media.gates import Track
from media.engines.janus.proxy import JanusProxy
from media.transport.udp import UdpPort
from tests.media.devices import a_world
from tests.media.servers import Server, reachable


@pytest.mark.slow
async def test_a_voice_passes_the_single_port_and_nothing_stays_behind(
    janus: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    announce = JanusProxy.announce

    def only_announced(proxy: JanusProxy, description: str) -> str:
        return re.sub(r"a=candidate:(?!announced).*\n", "", announce(proxy, description))

    monkeypatch.setattr(JanusProxy, "announce", only_announced)
    monkeypatch.setattr("aioice.ice.get_host_addresses", lambda **_: [*reachable()])
    async with a_world(janus) as world:
        udp = world.engine.udp = UdpPort(reachable(), 0)
        udp.announced_host = reachable()[0]
        speaker, listener = await world.speaker("A82"), await world.listener("A1")
        await world.order(("A82", Track.VOICE), listening="A1")
        await world.show(listener, 0, "A82")
        await listener.hears(440)
        assert len(udp._by_path) == 2
        for device in (speaker, listener):
            await world.engine.kick(device.connection)
        assert (udp._by_ufrag, udp._by_path, world.engine._proxies) == ({}, {}, {})
