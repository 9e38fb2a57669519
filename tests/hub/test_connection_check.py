"""The connection check names the part that fails, and takes that back once a connection is up."""

import asyncio

import pytest

from hub.app.connection_check import PROOF_SECONDS, ConnectionCheck, Reachability
from hub.media_frames import Unreachable
from hub.settings import BadSettings, load
from tests.support.pace import PATIENCE

HOME, OTHER_HOME, HALL = "198.51.100.2", "2001:db8::7", "192.168.10.30"
SERVER, PUBLIC = "192.168.10.2", "203.0.113.2"
SDP = "".join(
    f"a=candidate:1 1 udp 1 {host} {port} typ host\r\n"
    for host, port in ((SERVER, 20_001), (PUBLIC, 8001))
)


@pytest.mark.parametrize(
    ("client", "offered", "has_relay", "fault"),
    [
        (HOME, [SERVER], False, "no_public_address"),
        (HOME, [SERVER, "100.72.3.4"], False, "no_public_address"),
        (f"::ffff:{HOME}", [SERVER, PUBLIC], False, "port_closed"),
        (HOME, [SERVER], True, "relay"),
        (HALL, [SERVER, PUBLIC], True, "local_network"),
        ("", [SERVER], False, "local_network"),
    ],
)
def test_the_fault_follows_from_the_addresses(client, offered, has_relay, fault):
    assert Reachability(has_relay=has_relay).diagnose(client, offered, 0) == fault


def test_only_a_recent_device_from_outside_proves_the_port():
    reachability = Reachability(has_relay=False)
    reachability.on_connected(HALL, 0)
    assert reachability.diagnose(HOME, [PUBLIC], 1) == "port_closed"
    reachability.on_connected(OTHER_HOME, 0)
    assert reachability.diagnose(HOME, [PUBLIC], 1) == "device_network"
    assert reachability.diagnose(HOME, [PUBLIC], PROOF_SECONDS) == "port_closed"


async def test_a_fault_is_sent_for_a_late_connection_and_withdrawn(monkeypatch):
    monkeypatch.setattr("hub.app.connection_check.CHECK_SECONDS", 0)
    sent, quiet = asyncio.Queue(), []
    in_time = ConnectionCheck(HALL, Reachability(has_relay=False), quiet.append)
    in_time.expect("connects", SDP)
    in_time.on_connected("connects")
    in_time.expect("hangs up", SDP)
    in_time.cancel("hangs up")
    late = ConnectionCheck(HOME, Reachability(has_relay=False), sent.put_nowait)
    late.expect("late", SDP)
    assert await asyncio.wait_for(sent.get(), PATIENCE) == Unreachable("port_closed", 8001)
    late.on_connected("late")
    assert (sent.get_nowait(), late.failure, quiet) == (Unreachable(), Unreachable(), [])


@pytest.mark.parametrize("host", ["203.0.113.7", "hop.example.vn", "3g.Example.vn"])
def test_the_announced_address_is_an_ipv4_address_or_a_name(tmp_path, host):
    lines = f'media_engine = "janus"\nmedia_announced_address = "{host}"\n'
    (tmp_path / "settings.toml").write_text(lines)
    assert list(load(tmp_path).media_ports) == [8001]


@pytest.mark.parametrize(
    "host", ["203.0.113.7:8001", "https://a.vn", "203.0.113.300", "::1", "a b"]
)
def test_any_other_announced_address_is_refused(tmp_path, host):
    (tmp_path / "settings.toml").write_text(f'media_announced_address = "{host}"\n')
    with pytest.raises(BadSettings) as refused:
        load(tmp_path)
    assert "no IPv4 address or DNS name" in refused.value.describe("en")
