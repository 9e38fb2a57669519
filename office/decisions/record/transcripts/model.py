"""The speech model: whether one is installed, and how a child process runs it."""

import os
import sys
from collections.abc import Iterator, Sequence
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any

from msgspec import Struct

from office.kit.priority import lower_priority
from office.kit.processes import python_command, python_environment
from office.text.ml_models.choices import choices_for
from office.text.ml_models.processor import processor_is_too_old
from office.text.ml_models.store import model_folder, read_manifest

if TYPE_CHECKING:
    from hub.settings import Settings
    from office.decisions.record.transcripts.voice import Samples

# Without its tokenizer in the folder, faster-whisper would fetch one.
FILES = ("model.bin", "config.json", "tokenizer.json")
RATE = 16_000
NO_MODEL = 3  # the exit status of a child whose model can't be loaded
_REACHING_OUT = frozenset({"socket.connect", "socket.getaddrinfo", "socket.sendto"})
# Makes glibc reuse the model's large buffers. Mapping them anew is a quarter of the encoder's time.
_KEEP_MEMORY = {
    "MALLOC_ARENA_MAX": "1",
    "MALLOC_MMAP_MAX_": "0",
    "MALLOC_TRIM_THRESHOLD_": str(2**29),
}


class Heard(Struct, frozen=True):
    """A word with its punctuation, timed in seconds."""

    text: str
    start: float
    end: float
    probability: float


def missing_requirement(settings: Settings) -> str:
    """Return what recognition lacks, as the end of a catalogue key; nothing if all is there."""
    if processor_is_too_old():
        return "processor"
    if not (folder := model_folder(settings, "speech")):
        return "setting"
    if not all(os.access(folder / name, os.R_OK) for name in FILES):
        return "files"
    return "" if find_spec("faster_whisper") else "library"


def uses_timestamps(folder: str) -> bool:
    """Return whether the model in a folder should decode with timestamps.

    Any Whisper model can decode without them; a fine-tuned one may fail with them.
    """
    manifest = read_manifest(Path(folder))
    choice = choices_for("speech").get(manifest.name) if manifest else None
    return bool(choice and choice.timestamps)


def child_command(module: str, settings: Settings) -> list[str]:
    """Return how to start a module that makes a `Model` of its arguments."""
    return python_command(module, model_folder(settings, "speech"), settings.speech_device)


def child_environment() -> dict[str, str]:
    """Return an environment that finds our modules and the graphics card, without settings."""
    # onnxruntime reports to its maker while it is imported, before a call could stop it.
    offline = {"HF_HUB_OFFLINE": "1", "ORT_DISABLE_TELEMETRY": "1", "OPENBLAS_NUM_THREADS": "1"}
    return python_environment("CUDA_", "COVERAGE_") | _KEEP_MEMORY | offline


class Model:
    """A loaded speech model.

    It takes over its process: it lowers the priority, forbids the network and may exit.
    """

    def __init__(self, folder: str, device: str) -> None:
        lower_priority()
        sys.addaudithook(_stay_offline)
        try:
            from office.decisions.record.transcripts.decoding import Decoder

            self._decoder = Decoder(
                _load_whisper(folder, device), timestamps=uses_timestamps(folder)
            )
        except Exception as failure:  # the libraries raise all kinds
            sys.stderr.write(f"the speech model can't be loaded: {failure}\n")
            sys.exit(NO_MODEL)

    def hear(
        self, samples: Samples, hints: Sequence[str] = (), *, live: bool = False
    ) -> Iterator[list[Heard]]:
        """Yield the words of samples at `RATE`, a few sentences at a time."""
        return self._decoder.hear(samples, hints, live=live)


def _load_whisper(folder: str, device: str) -> Any:
    """Load a Whisper model from a folder, and run it once to prove that it works."""
    import numpy as np
    import onnxruntime
    from faster_whisper import WhisperModel

    onnxruntime.disable_telemetry_events()
    whisper = WhisperModel(
        folder,
        device=device,
        compute_type="int8" if device == "cpu" else "auto",
        cpu_threads=max(1, (os.cpu_count() or 1) // 2),
        local_files_only=True,
    )
    # A missing CUDA library, or a model for English alone, shows only at the first use.
    whisper.detect_language(np.zeros(RATE, np.float32))
    return whisper


def _stay_offline(event: str, _arguments: tuple[object, ...]) -> None:
    """Refuse every use of the network. This is an audit hook."""
    if event in _REACHING_OUT:
        raise PermissionError("speech recognition uses no network")
