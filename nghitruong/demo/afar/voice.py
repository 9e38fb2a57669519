"""A made-up voice: the vowels and tones of a greeting to the council, without its consonants."""

import math
from array import array
from random import Random

RATE = 16_000
SYLLABLE = RATE * 28 // 100
PEAK = 9_000
NOISE = 12  # about 73 decibels below the loudest: too faint to hear, or to count as speech
# Each syllable is its vowels and its tone; a dot is a breath. Thirty of them fill the loop.
GREETING = (
    "i1 ue0 u3 oa4 i2 o4 . ue0 ui1 i4 ai4 iu3 . . oi0 i0 a1 iu3 o4 o1 i1 ie1 . e2 u4 ao3 i4 ie1 . ."
)
FORMANTS = {"a": (800, 1300), "e": (500, 1800), "i": (310, 2250), "o": (520, 900), "u": (340, 800)}
THIRD_FORMANT, SHARPNESS = 2700, 0.975
# The pitch at the start, the middle and the end: level, rising, falling, dipping, heavy.
TONES = ((1.05, 1.05, 1.02), (1, 1.1, 1.35), (0.95, 0.87, 0.8), (0.95, 0.8, 1), (0.92, 0.82, 0.7))


def room_noise(samples: int) -> array[int]:
    """Return the noise of a quiet room. The hub takes digital silence for a broken mixer."""
    return array("h", Random(0).choices(range(-NOISE, NOISE + 1), k=samples))


def greeting(pitch: float) -> array[int]:
    """Return the samples of the greeting, spoken around so many hertz."""
    samples = array("h")
    for syllable in GREETING.split():
        samples.extend([0] * SYLLABLE if syllable == "." else _syllable(syllable, pitch))
    return samples


def _syllable(written: str, pitch: float) -> list[int]:
    sound = _buzz(pitch, TONES[int(written[-1])])
    for first, last in zip(FORMANTS[written[0]], FORMANTS[written[-2]], strict=True):
        sound = _resonating(sound, first, last)
    sound = _resonating(sound, THIRD_FORMANT, THIRD_FORMANT)
    gain = PEAK / max(map(abs, sound))
    return [
        round(value * gain * math.sin(math.pi * at / SYLLABLE)) for at, value in enumerate(sound)
    ]


def _buzz(pitch: float, tone: tuple[float, ...]) -> list[float]:
    """Return what the vocal cords give."""
    phase, sound = 0.0, []
    for at in range(SYLLABLE):
        half, rest = divmod(2 * at, SYLLABLE)
        phase += pitch * (tone[half] + (tone[half + 1] - tone[half]) * rest / SYLLABLE) / RATE
        sound.append(phase % 1 - 0.5)
    return sound


def _resonating(sound: list[float], first: float, last: float) -> list[float]:
    """Return a sound through one resonance of the mouth, which glides between two pitches."""
    shaped = [0.0, 0.0]
    for at, value in enumerate(sound):
        angle = math.tau * (first + (last - first) * at / SYLLABLE) / RATE
        shaped.append(
            value + SHARPNESS * (2 * math.cos(angle) * shaped[-1] - SHARPNESS * shaped[-2])
        )
    return shaped[2:]
