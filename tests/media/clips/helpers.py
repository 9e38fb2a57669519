"""What `test_builder.py` shares with other tests."""

from hub.meeting.media.clips import Plan, Progress
from media.clips.builder import ClipBuilder
from tests.media.clips.tones import (
    Recording,
)

A, B, HALL = 440, 1000, 2200
TARGET = -23.0


def make(recording: Recording, wished: Plan, told: list[Progress] | None = None) -> Progress:
    return ClipBuilder(
        recording.folder, wished, TARGET, (told if told is not None else []).append
    ).make()
