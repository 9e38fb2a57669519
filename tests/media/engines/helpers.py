"""What `test_browsers.py` shares with other tests."""

import wave
from array import array
from math import pi, sin
from pathlib import Path

from tests.media.devices import RATE


def a_tone(folder: Path) -> Path:
    """Return a file with a tone of 600 hertz."""
    file = folder / "tone.wav"
    sound = array("h", (int(9000 * sin(2 * pi * 600 * n / RATE)) for n in range(RATE)))
    with wave.open(str(file), "wb") as written:
        written.setparams((1, 2, RATE, 0, "NONE", ""))
        written.writeframes(sound.tobytes())
    return file
