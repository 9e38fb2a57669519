"""The announced address follows its DNS name, and outlasts a failing resolver."""

import asyncio
import socket
from contextlib import closing

from media.transport import addresses
from media.transport.udp import UdpPort
from tests.media.devices import until


async def test_a_name_is_followed_and_offered_after_the_local_address(monkeypatch):
    answers, offered = [None, "203.0.113.7", None, "203.0.113.8"], []

    def resolve(host):
        offered.append([host for host, _ in udp.addresses])
        if answers and (answer := answers.pop(0)):
            return answer
        raise socket.gaierror

    monkeypatch.setattr(socket, "gethostbyname", resolve)
    monkeypatch.setattr(addresses, "RESOLVE_SECONDS", 0)
    monkeypatch.setattr(addresses, "RESOLVE_RETRY_SECONDS", 0)
    with closing(UdpPort(["127.0.0.1"], 0)) as udp:
        following = asyncio.create_task(addresses.follow_announced(udp, "hop.example.vn"))
        await until(lambda: len(offered) >= 5)
        following.cancel()
        assert len({port for _, port in udp.addresses}) == 1
    assert [hosts[0] for hosts in offered[:5]] == ["127.0.0.1"] * 5
    first, second = ["203.0.113.7"], ["203.0.113.8"]
    assert [hosts[1:] for hosts in offered[:5]] == [[], [], first, first, second]
