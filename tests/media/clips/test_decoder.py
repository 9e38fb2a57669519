"""A recording whose tags are damaged is heard all the same, whichever PyAV reads it."""

from pathlib import Path

import pytest

from media.clips.decoder import SECOND, length_of
from media.clips.pcm import AudioWriter
from tests.media.clips.tones import frames, tone


def test_a_tag_that_is_no_text_costs_no_sound(tmp_path: Path) -> None:
    file, title = tmp_path / "voice.mp3", "Phát biểu"
    with AudioWriter(file, file.suffix, {"title": title}) as writing:
        for frame in frames(tone(440, 1)):
            writing.put(frame)
    before, after = file.read_bytes().split(title.encode())
    file.write_bytes(before + b"\xff" * len(title.encode()) + after)
    assert length_of(file) == pytest.approx(SECOND, rel=0.1)
