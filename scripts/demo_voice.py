"""`python -m scripts.demo_voice` has espeak-ng read the demonstration's speeches into MP3 files.

It also reads the sample that tests a new speech model. The files are kept in the repository, so
that the product needs no synthesiser.
"""

import io
import subprocess
import tomllib
from itertools import cycle
from pathlib import Path

import av

from nghitruong.demo.office.speech_sound import BIT_RATE, FOLDER, file_for
from nghitruong.demo.office.transcripts import TEXTS
from office.decisions.record.transcripts import sample

RATE = 16_000


def speeches() -> list[str]:
    questioning = tomllib.loads(FOLDER.with_name("published_session.toml").read_text("utf-8"))
    unmarked = (" ".join(word.lstrip("~+") for word in text.split()) for text in TEXTS)
    return [*unmarked, *(turn for turns in questioning.values() for turn in turns)]


def read(words: str, voice: str, file: Path) -> None:
    command = ["espeak-ng", "-v", voice, "-s", "160", "--stdout", words]
    wave = subprocess.run(command, capture_output=True, check=True, timeout=60).stdout
    with av.open(io.BytesIO(wave), "r") as source, av.open(str(file), "w", "mp3") as target:
        stream = target.add_stream("mp3", RATE, layout="mono")
        stream.codec_context.bit_rate = BIT_RATE
        for frame in (*source.decode(audio=0), None):
            target.mux(stream.encode(frame))


if __name__ == "__main__":
    for old in FOLDER.glob("*.mp3"):
        old.unlink()
    for words, voice in zip(speeches(), cycle(("vi", "vi+m3"))):
        read(words, voice, file_for(words))
    read(sample.TEXT, "vi", sample.SOUND)
