"""The child process that transcribes clips.

It reads a file's name and hints on each line, and writes the words in batches, then `null`.
"""

import sys
from pathlib import Path

from msgspec import json

from office.decisions.record.transcripts.model import Heard, Model

SURE = 0.5  # below this probability a word is shown as uncertain


def main(folder: str, device: str) -> None:
    """Load the model, write `null` to say so, and transcribe each clip that is asked for."""
    model = Model(folder, device)
    from office.decisions.record.transcripts.voice import read_samples

    _write_output(None)
    for line in sys.stdin.buffer:
        file, hints = json.decode(line, type=tuple[str, list[str]])
        for words in model.hear(read_samples(Path(file)), hints):
            _write_output([_word(word) for word in words])
        _write_output(None)


def _word(heard: Heard) -> dict[str, object]:
    unsure = heard.probability < SURE
    return {"text": heard.text, "start": heard.start, "end": heard.end, "unsure": unsure}


def _write_output(words: list[dict[str, object]] | None) -> None:
    sys.stdout.buffer.write(json.encode(words) + b"\n")
    sys.stdout.buffer.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
