"""Synthetic sounds of a hall in which nobody speaks."""

from typing import TYPE_CHECKING, Any

import numpy as np

from office.decisions.record.transcripts.model import RATE

if TYPE_CHECKING:
    from office.decisions.record.transcripts.voice import Samples


def noises(seconds: int, seed: int) -> dict[str, Samples]:
    chance = np.random.default_rng(seed)
    time = np.arange(seconds * RATE) / RATE
    hiss = chance.normal(size=len(time))
    sounds: dict[str, Any] = {
        "applause": _applause(len(time), chance),
        "hum": sum(np.sin(2 * np.pi * 50 * n * time) / n for n in range(1, 9)) + hiss / 50,
        "music": np.concatenate([_chord(chance) for _ in range(2 * seconds)]),
        "hiss": hiss,
        "rumble": np.convolve(hiss, np.exp(-np.arange(400) / 60), "same"),
    }
    scaled = {name: (0.4 * s / np.abs(s).max()).astype(np.float32) for name, s in sounds.items()}
    return {"silence": np.zeros(len(time), np.float32), **scaled}


def _applause(length: int, chance: np.random.Generator) -> Samples:
    """Twenty people, each clapping at a pace and with a pitch of their own."""
    result = np.zeros(length, np.float32)
    time = np.arange(RATE // 10) / RATE
    for _ in range(20):
        ring = np.sin(2 * np.pi * chance.uniform(700, 2500) * time) * np.exp(-time * 900)
        clap = np.convolve(chance.normal(size=len(time)) * np.exp(-time * 70), ring[:100], "same")
        pace, loudness = chance.uniform(0.2, 0.35) * RATE, chance.uniform(0.2, 1)
        at = 0
        while (at := at + round(pace * chance.uniform(0.8, 1.2))) < length - len(clap):
            result[at : at + len(clap)] += loudness * clap
    return result


def _chord(chance: np.random.Generator) -> Samples:
    time = np.arange(RATE // 2) / RATE
    root = 196 * 2 ** (chance.choice([0, 2, 4, 7, 9, 12]) / 12)
    partials = [(root * step * n, 1 / n) for step in (1, 1.26, 1.5) for n in range(1, 6)]
    wave = sum(level * np.sin(2 * np.pi * pitch * time) for pitch, level in partials)
    return np.asarray(wave * np.exp(-4 * time) * np.minimum(1, time * 100), np.float32)
