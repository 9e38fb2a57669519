"""Has a speech model transcribe a known sentence, as it would a speech, before it is put to use.

`python -m scripts.demo_voice` has espeak-ng read the sentence, so the sound is nobody's voice.
"""

import re
from difflib import SequenceMatcher
from importlib.util import find_spec
from pathlib import Path

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.decisions.record.transcripts.process import PATIENCE, start_recogniser
from office.text.ml_models.files import Progress

SOUND = Path(__file__).with_suffix(".mp3")
TEXT = "Hôm nay chúng ta họp về tình hình kinh tế xã hội của Việt Nam. Xin cảm ơn."
MIN_SIMILARITY = 0.5  # low, because a working model also mishears a synthetic voice
MAX_QUOTE_LENGTH = 200


def check_sample(settings: Settings, folder: Path, progress: Progress) -> None:
    """Raise `UserError` unless the model in this folder writes roughly what the sample says."""
    if not find_spec("faster_whisper"):
        raise UserError("ml_models.no_library")
    try:
        with start_recogniser(replace(settings, speech_model=str(folder.absolute()))) as child:
            progress(0, 0)
            heard = " ".join(word.text for words in child.hear(SOUND, PATIENCE) for word in words)
    except UserError as error:
        raise UserError("ml_models.sample_failed") from error
    if not resembles_sample(heard):
        raise UserError("ml_models.sample_wrong", said=TEXT, heard=heard[:MAX_QUOTE_LENGTH] or "…")


def resembles_sample(heard: str) -> bool:
    """Return whether a transcript is close enough to the sample's text.

    Lost and added syllables both count. Case, punctuation and diacritics do not.
    """
    expected, found = (re.findall(r"\w+", fold(text)) for text in (TEXT, heard))
    return SequenceMatcher(None, expected, found).ratio() >= MIN_SIMILARITY
