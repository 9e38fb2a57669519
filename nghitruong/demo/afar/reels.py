"""Sound and picture of a made-up camera, encoded once to be sent in a loop."""

import math
from array import array
from collections.abc import Callable
from fractions import Fraction
from functools import cache
from typing import NamedTuple

import av

from hub.meeting.media.gates import Track
from media.clips.encoder import Vp8Encoder
from nghitruong.demo.afar import voice
from nghitruong.demo.afar.pictures import Pose, draw_picture
from nghitruong.demo.cast import Scene

TICK = 0.02  # seconds: one packet of voice
LOOP = 420  # ticks
WHOLE_EVERY = 28  # ticks between key frames: a reel can't make one when it is asked for
SAMPLES = round(voice.RATE * TICK)
SILENT = 127  # decibels below the loudest
PITCHES = {"home": 210, "room": 125, "hall": 150}
PICTURES = {Track.THUMBNAIL: (7, (320, 180)), Track.FULL: (4, (960, 540))}  # ticks, size


class Reel(NamedTuple):
    """One loop: each track's frames by the tick at which they are due, and each tick's level."""

    frames: dict[Track, dict[int, bytes]]
    levels: list[int]


class Reels(NamedTuple):
    """What one camera sends while its people listen, and while one of them speaks."""

    listening: Reel
    speaking: Reel


@cache
def reels_of(scene: Scene) -> Reels:
    """Draw, voice and encode a scene; this takes a second or two."""

    @cache
    def picture(pose: Pose) -> av.VideoFrame:
        image = draw_picture(scene, pose)
        frame = av.VideoFrame.from_bytes(image.convert("RGBA").tobytes(), *image.size)
        return frame.reformat(format="yuv420p")

    quiet = voice.room_noise(LOOP * SAMPLES)
    return Reels(_reel(quiet, picture), _reel(voice.greeting(PITCHES[scene]), picture))


def _reel(sound: array[int], picture: Callable[[Pose], av.VideoFrame]) -> Reel:
    ticks = [sound[tick * SAMPLES : (tick + 1) * SAMPLES] for tick in range(LOOP)]
    levels = [_level(samples) for samples in ticks]
    frames = {Track.VOICE: _voice(ticks)}
    for track, (every, size) in PICTURES.items():
        encoder = Vp8Encoder(size, qmin="8", qmax="8")  # or flat colours flicker
        frames[track] = {
            tick: encoder.encode(picture(_pose(tick, levels[tick])), key=tick % WHOLE_EVERY == 0)
            for tick in range(0, LOOP, every)
        }
    return Reel(frames, levels)


def _level(samples: array[int]) -> int:
    power = sum(sample * sample for sample in samples) / len(samples) / 32_768**2
    return round(-10 * math.log10(power)) if power else SILENT


def _pose(tick: int, level: int) -> Pose:
    lean = round(4 * math.sin(2 * math.tau * tick / LOOP))
    return Pose(lean, mouth=(level < 30) + (level < 22), blinks=tick % (LOOP // 2) in range(50, 57))


def _voice(ticks: list[array[int]]) -> dict[int, bytes]:
    codec = av.CodecContext.create("libopus", "w")
    codec.sample_rate, codec.layout, codec.format = voice.RATE, "mono", "s16"
    codec.bit_rate, codec.time_base = 24_000, Fraction(1, voice.RATE)
    packets: list[bytes] = []
    for tick, samples in enumerate(ticks):
        frame = av.AudioFrame(format="s16", layout="mono", samples=SAMPLES)
        frame.planes[0].update(samples.tobytes())
        frame.sample_rate, frame.pts = voice.RATE, tick * SAMPLES
        packets += map(bytes, codec.encode(frame))
    return dict(enumerate(packets))
