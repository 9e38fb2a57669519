"""A tampered device, or a stranger on the network, gains nothing and disturbs nobody."""

import asyncio
import socket
from itertools import pairwise
from struct import pack
from typing import Any

import pytest
from aiortc import rtp

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.embedded.publisher import Publisher
from media.engines.embedded.subscriber import RTX_BURST
from media.engines.interface import Disconnected, PublishRequest, RequestError
from media.rtp.keyframes import INTERVAL
from media.rtp.token_bucket import TokenBucket
from media.transport.ice import MAX_PATHS
from media.transport.sdp import MAX_BYTES
from media.transport.udp import STUN_BURST
from media.transport.webrtc import MAX_RTCP_SSRCS
from tests.media.devices import MEETING, Device, Grey, Tone, World, until
from tests.media.packets import packet
from tests.media.transport.stun_helpers import binding_request
from tests.support.pace import PATIENCE

VOICE, THUMBNAIL = Track.VOICE, Track.THUMBNAIL


def publisher(world: World, device: Device) -> Publisher:
    found: Publisher = world.engine._routers[MEETING].publishers[device.connection]
    return found


def declared(device: Device) -> int:
    """Return the stream a device has declared for its voice."""
    return int(device.pc.getTransceivers()[0].sender._ssrc)


def ahead(world: World, device: Device) -> int:
    """Return a sequence number the device has not come to yet."""
    return (world.producer(device)._stream.highest + 100) & 0xFFFF


async def send(device: Device, data: bytes) -> None:
    """Send anything, properly sealed, as only a tampered device does."""
    await device.transport._send_rtp(data)


def eavesdrop(device: Device) -> list[bytes]:
    """Return a list that fills with every datagram the device sends from now on."""
    sent, line = list[bytes](), device.transport.transport
    before = line._send

    async def noted(data: bytes) -> None:
        sent.append(data)
        await before(data)

    line._send = noted
    return sent


async def test_a_stream_never_declared_is_not_even_opened(world: World) -> None:
    speaker, listener = await world.speaker("A82"), await world.listener("A1")
    await world.order(("A82", VOICE), listening="A1")
    await world.show(listener, 0, "A82")
    await listener.hears(440)
    mine = publisher(world, speaker)
    foreign = {declared(speaker) ^ (1 << bit) for bit in range(20)}
    for ssrc in foreign:
        await send(speaker, packet(1, ssrc=ssrc, payload_type=96))
    await until(lambda: mine.unknown_ssrc == len(foreign))
    await listener.hears(440)


async def test_a_picture_can_not_be_smuggled_in_as_a_voice(world: World) -> None:
    speaker = await world.speaker("A82")
    await world.order(("A82", VOICE))
    mine, voice = publisher(world, speaker), world.producer(speaker)
    await until(lambda: voice.packets > 5)
    forged = packet(ahead(world, speaker), ssrc=declared(speaker), payload_type=97)
    await send(speaker, forged)
    await until(lambda: mine.invalid == 1)


async def test_what_was_sent_before_is_not_passed_on_again(world: World) -> None:
    speaker = await world.speaker("A82")
    sent = eavesdrop(speaker)
    await world.order(("A82", VOICE))
    mine, voice = publisher(world, speaker), world.producer(speaker)
    await until(lambda: len(sent) > 30)
    voices = [one for one in sent if not rtp.is_rtcp(one)]
    for one in voices:
        await speaker.transport.transport._connection.send(one)
    await until(lambda: mine.invalid >= len(voices))
    assert voice.packets + voice.blocked + voice.duplicates == voice._stream.count


async def test_a_recording_played_from_elsewhere_opens_no_door(world: World) -> None:
    speaker = await world.speaker("A82")
    sent = eavesdrop(speaker)
    await until(lambda: len(sent) > 10)
    dropped = world.engine.udp.dropped
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
        recording = tuple(sent)
        for one in recording:
            stranger.sendto(one, world.engine.udp.addresses[0])
        await until(lambda: world.engine.udp.dropped == dropped + len(recording))


@pytest.mark.slow
async def test_a_flood_of_knocks_changes_nothing_for_the_others(world: World) -> None:
    speaker, listener = await world.speaker("A82"), await world.listener("A1")
    await world.order(("A82", VOICE), listening="A1")
    await world.show(listener, 0, "A82")
    await listener.hears(440)
    udp, voice = world.engine.udp, world.producer(speaker)
    name = next(iter(udp._by_ufrag))
    flood = [
        binding_request(f"{name}:x", "wrong"),
        binding_request("nobody:x"),
        b"\0",
        b"\0\1" + bytes(600),
    ]
    paths, dropped, lost = len(udp._by_path), udp.dropped, voice._stream.lost
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
        for _ in range(500):
            for one in flood:
                stranger.sendto(one, udp.addresses[0])
            await asyncio.sleep(0)
        await until(lambda: udp.dropped > dropped + 1000)
    await listener.hears(440)
    assert len(udp._by_path) == paths
    assert voice._stream.lost == lost


async def test_knocks_that_fail_are_soon_not_even_looked_at(world: World) -> None:
    await world.speaker("A82")
    udp = world.engine.udp
    name, session = next(iter(udp._by_ufrag.items()))
    udp._stun_budgets[name] = TokenBucket(rate=0, burst=STUN_BURST)
    right, wrong = (
        binding_request(f"{name}:x", word) for word in (session.password(name), "wrong")
    )
    paths = dict(udp._by_path)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
        dropped = udp.dropped
        for data in (*[wrong] * STUN_BURST, right):
            stranger.sendto(data, udp.addresses[0])
        await until(lambda: udp.dropped > dropped + STUN_BURST)
    assert udp._by_path == paths


async def test_what_is_not_understood_is_said_and_opens_no_way(world: World) -> None:
    await world.speaker("A82")
    udp, loop = world.engine.udp, asyncio.get_running_loop()
    name, session = next(iter(udp._by_ufrag.items()))
    paths = dict(udp._by_path)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
        stranger.setblocking(False)
        for more, kind in (({0x7FFF: b""}, 0x0111), ({0xC070: bytes(1380)}, 0x0101)):
            assert udp._by_path == paths
            data = binding_request(f"{name}:x", session.password(name), more=more)
            stranger.sendto(data, udp.addresses[0])
            said = await asyncio.wait_for(loop.sock_recv(stranger, 2048), PATIENCE)
            assert int.from_bytes(said[:2], "big") == kind
    assert len(udp._by_path) == len(paths) + 1


async def test_one_device_holds_few_ways_open(world: World) -> None:
    await world.speaker("A82")
    udp = world.engine.udp
    name, session = next(iter(udp._by_ufrag.items()))
    way: Any = getattr(session, "way", None)
    strangers = [socket.socket(socket.AF_INET, socket.SOCK_DGRAM) for _ in range(MAX_PATHS * 2)]
    for stranger in strangers:
        stranger.sendto(binding_request(f"{name}:x", session.password(name)), udp.addresses[0])
        stranger.setblocking(False)
        await asyncio.get_running_loop().sock_recv(stranger, 2048)
        stranger.close()
    assert len(udp._by_path) <= MAX_PATHS
    assert getattr(session, "way", None) == way  # none of these was chosen


async def test_who_asks_for_everything_again_is_soon_not_served(world: World) -> None:
    await world.speaker("A82", grey=90)
    listener = await world.listener("A1", "video")
    await world.order(("A82", THUMBNAIL), listening="A1")
    await world.show(listener, 0, "A82", THUMBNAIL)
    await listener.sees(90)
    (slot,) = world.engine._routers[MEETING].subscribers[listener.connection].slots
    to, source = slot.consumer, slot.source
    assert to is not None
    assert source is not None
    assert source.position is not None
    newest = (source.position.sequence + to.offsets.sequence) & 0xFFFF
    missed = pack("!HH", newest, 0) * 300
    storm = pack("!BBHLL", 0x81, rtp.RTCP_RTPFB, 2 + 300, 1, to.ssrc) + missed
    for _ in range(10):
        await send(listener, storm)
    await until(lambda: to.retransmitted >= RTX_BURST)
    assert to.retransmitted < RTX_BURST * 3 < 3000


@pytest.mark.slow
async def test_a_storm_of_wishes_for_pictures_is_not_handed_on(world: World) -> None:
    speaker = await world.speaker("A82", grey=90)
    listener = await world.listener("A1", "video")
    await world.order(("A82", THUMBNAIL), listening="A1")
    await world.show(listener, 0, "A82", THUMBNAIL)
    await listener.sees(90)
    (slot,) = world.engine._routers[MEETING].subscribers[listener.connection].slots
    picture, asked = world.producer(speaker, THUMBNAIL), list[float]()
    ask = picture._send_pli

    def noted() -> None:
        asked.append(picture._key_frames._sent_at)  # by the engine's clock, read before
        ask()

    picture._send_pli = noted
    wish, wishes = bytes(rtp.RtcpPsfbPacket(rtp.RTCP_PSFB_PLI, 1, slot.offered.ssrc)), 0
    async with asyncio.timeout(PATIENCE):
        while len(asked) < 3 or wishes < 200:
            await send(listener, wish)
            wishes += 1
            await asyncio.sleep(0)  # the engine is in this loop
    assert all(later - sooner >= INTERVAL for sooner, later in pairwise(asked))


async def test_feedback_under_many_names_takes_no_memory(world: World) -> None:
    speaker = await world.speaker("A82")
    mine = publisher(world, speaker)
    for ssrc in range(MAX_RTCP_SSRCS * 4):
        await send(speaker, pack("!BBHL", 0x80, 201, 1, ssrc + 1))
    await until(lambda: len(mine.transport._rtcp_ssrcs) == MAX_RTCP_SSRCS)


async def test_broken_feedback_and_packets_disturb_nobody(world: World) -> None:
    speaker, listener = await world.speaker("A82"), await world.listener("A1")
    await world.order(("A82", VOICE), listening="A1")
    await world.show(listener, 0, "A82")
    await listener.hears(440)
    lying = pack("!BBHLL", 0xA0, 96, ahead(world, speaker), 2, declared(speaker)) + b"\xff"
    reports = (bytes([0x9F, 200, 0, 9]) + bytes(8), bytes([0x8F, 205, 0, 2]) + bytes(9))
    await send(speaker, lying)
    for junk in (lying, *reports):
        for device in (speaker, listener):
            await device.transport.transport._connection.send(junk)
            await device.transport.transport._connection.send(b"\x16\xfe\xfd" + junk)
    for report in reports:
        await send(speaker, report)
        await send(listener, report)
    await until(lambda: publisher(world, speaker).invalid >= 2)
    await listener.hears(440)


async def test_a_giant_description_is_refused_before_it_is_read(world: World) -> None:
    for text in ("v=0\n" * MAX_BYTES, "a" * (MAX_BYTES + 1), "m=audio 9 X 111\n" * 3000):
        asked = PublishRequest(
            meeting=MEETING,
            connection="giant",
            party=Party(person="A82"),
            tracks={"0": VOICE},
            offer=text,
        )
        with pytest.raises(RequestError, match="bad_description"):
            await world.engine.publish(asked)
    assert not world.engine._meetings
    assert not world.engine.udp._by_ufrag


@pytest.mark.slow
async def test_somebody_elses_connection_can_not_be_taken_over(world: World) -> None:
    speaker, listener = await world.speaker("A82", 440), await world.listener("A1")
    await world.order(("A82", VOICE), listening="A1")
    await world.show(listener, 0, "A82")
    for who in ("A83", "A82"):
        thief = world.device(Party(person=who))
        thief.connection = speaker.connection
        with pytest.raises(RequestError, match="connection_taken"):
            await thief.publish(world.engine, {VOICE: Tone(880)})
    thief = world.device(Party(person="A82"))
    thief.connection = listener.connection
    with pytest.raises(RequestError, match="connection_taken"):
        await thief.subscribe(world.engine, "audio")
    await listener.hears(440)


async def test_a_device_that_is_not_the_one_described_gets_no_keys(world: World) -> None:
    impostor = world.device(Party(person="A82"))
    offer = await impostor.offer([Grey(9)])
    start = offer.index("a=fingerprint:sha-256 ") + len("a=fingerprint:sha-256 ")
    changed = offer[:start] + ("00" if offer[start : start + 2] != "00" else "11")
    asked = PublishRequest(
        meeting=MEETING,
        connection=impostor.connection,
        party=impostor.party,
        tracks={"0": THUMBNAIL},
        offer=changed + offer[start + 2 :],
    )
    answer = await world.engine.publish(asked)
    taking = asyncio.create_task(impostor.take_answer(answer))
    await until(lambda: world.told == [Disconnected(MEETING, impostor.connection, "never_came")])
    taking.cancel()
    assert not world.engine.udp._by_ufrag
