"""What the tap copies, and what the encoder makes of it."""

import time
from array import array
from cmath import exp, pi
from io import BytesIO
from math import sin
from unittest.mock import AsyncMock, Mock

import av
import pytest

from hub.meeting.media.gates import Gate, Track
from hub.meeting.people import Party
from media.broadcast.compositor import Compositor
from media.broadcast.encoder import STEPS
from media.clips.encoder import Vp8Encoder
from media.control.messages import Tap, TappedPacket
from media.control.tap import Tee
from media.forwarding.policy import LEASE_SECONDS, Policy
from media.rtp.retransmission import ForwardedPacket

HALL, HOME, GROUP = Party(room="hall"), Party(person="A82"), Party(person="A83")


def voice(party: Party, hertz: int):
    codec = av.CodecContext.create("libopus", "w")
    codec.sample_rate, codec.layout, codec.format = 48_000, "mono", "s16"
    wave = array("h", (int(8000 * sin(2 * pi * hertz * n / 48_000)) for n in range(960)))
    for n in range(200):
        frame = av.AudioFrame("s16", "mono", 960)
        frame.planes[0].update(wave.tobytes())
        frame.sample_rate, frame.pts = 48_000, n * 960
        for packet in codec.encode(frame):
            yield TappedPacket(
                party, Track.VOICE, ForwardedPacket(n, n * 960, 0, bytes(packet)), n / 50, 7
            )


def picture(party: Party, grey: int, at: float) -> TappedPacket:
    frame = av.VideoFrame.from_bytes(bytes([grey]) * 90 * 160 * 4, 90, 160)
    data = b"\x10" + Vp8Encoder((90, 160)).encode(frame)
    return TappedPacket(party, Track.FULL, ForwardedPacket(0, 0, 1, data), at, 7)


def segments(count: int, *packets: TappedPacket):
    studio = Compositor(0)
    studio.stage = HOME, HALL
    for packet in packets:
        studio.receive(packet)
    return [it for _ in range(count * STEPS) if (it := studio.step())]


@pytest.mark.slow
def test_voices_are_mixed_without_a_seam_at_the_cost_that_the_page_names():
    home = list(voice(HOME, 1000))
    home[90], home[91] = home[91], home[90]
    made = segments(2, *voice(HALL, 400), *home)
    assert [(it.heard, it.seen, it.number) for it in made] == [(True, False, 7)] * 2
    assert len(made[1].audio) * 60 / 1.92 < 420_000
    with av.open(BytesIO(b"".join(it.audio for it in made))) as file:
        sound = array("f", b"".join(bytes(it.planes[0])[:4096] for it in file.decode(audio=0)))
    for hertz in (400, 1000):
        for start in range(80_000, 100_000, 960):
            turned = (sound[start + n] * exp(2j * pi * hertz * n / 48_000) for n in range(960))
            assert 0.2 < abs(sum(turned)) / 480 < 0.3


@pytest.mark.slow
def test_the_hall_replaces_a_lost_speaker_and_each_segment_plays_alone():
    broken = TappedPacket(HOME, Track.VOICE, ForwardedPacket(0, 0, 0, b"\xff\xff"), 0, 7)
    made = segments(4, broken, picture(HOME, 255, 0), picture(HALL, 120, 1.8))
    assert [it.seen for it in made] == [True, True, False, False]
    for segment, grey in zip(made, (235, 119, 16, 16), strict=True):
        with av.open(BytesIO(segment.video)) as file:
            frames = list(file.decode(video=0))
        row = bytes(frames[-1].planes[0])
        assert (len(frames), row[0]) == (STEPS, 16)
        assert abs(row[320] - grey) < 5


async def test_only_the_plenary_is_tapped_and_the_recorder_loses_nothing():
    engine, recorder, got, now = AsyncMock(), Mock(), [], time.monotonic()
    tee = Tee(engine, "1")
    await tee.record("1", recorder)
    engine.record.assert_awaited_with("1", recorder)
    rooms = {HALL: "hall", HOME: "hall", GROUP: "group1"}
    gates = [Gate(party, track, room) for party, room in rooms.items() for track in Track]
    tee.lease.renew(1, Policy(frozenset(gates)), now)
    tee.tap(Tap("1", (HALL, GROUP), ()), got.append)
    for at in (now, now + LEASE_SECONDS):
        for gate in gates:
            tee.receive(gate.party, gate.track, ForwardedPacket(0, 0, 0, b"x"), at)
    assert [(it.party, it.track) for it in got] == [
        (HALL, "voice"),
        (HALL, "full"),
        (HOME, "voice"),
    ]
    assert recorder.receive.call_count == 2 * len(gates)
