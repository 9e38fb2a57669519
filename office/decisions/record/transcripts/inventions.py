"""Recognises text that Whisper makes up: loops, lines from video subtitles, and its own prompt."""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher

from hub.meeting.sitting.names import fold
from office.decisions.record.transcripts.model import Heard

# "Đăng ký kênh" alone could be about a canal or the council's own channel.
_SUBTITLE = re.compile(
    r"\b(?:(?:cac ban )?(?:hay |nho )?(?:like va )?(?:subscribe|dang k[iy]) (?:cho )?kenh"
    r" (?:ghien mi go|la ?la ?school|de ung ho kenh(?: cua (?:chung )?minh)?(?: nhe)?)"
    r"|hay subscribe cho kenh"
    r"|de khong bo lo nhung video(?: hap dan)?"
    r"|cam on cac ban da (?:theo doi va hen gap lai|xem video)"
    r"|(?:xin chao (?:tam biet )?va )?hen gap lai (?:cac ban |moi nguoi )?"
    r"(?:trong|o) (?:nhung |cac )?video(?: tiep theo| sau| nay)?)\b"
)
_LOOP = re.compile(r"\b((?:\w+ ){1,20}?)(\1{3,})")
ECHO_WORDS = 6  # longer than a name, which is improbable even when spoken
ECHO_PROBABILITY = 0.1
FASTEST_WORD = 0.1  # seconds


def without_inventions(words: list[Heard], prompt: str) -> list[Heard]:
    """Return the words without subtitle phrases, repeated loops and echoes of the prompt."""
    plain = [_plain(word.text) for word in words]
    text = "".join(f"{word} " for word in plain)
    spans = [match.span() for match in _SUBTITLE.finditer(text)]
    spans += [(match.start(2), match.end() - 1) for match in _LOOP.finditer(text)]
    invented = set(_echoes(words, plain, prompt))
    for start, end in spans:
        invented.update(range(text.count(" ", 0, start), text.count(" ", 0, end) + 1))
    return [word for at, word in enumerate(words) if at not in invented]


def _echoes(words: list[Heard], plain: list[str], prompt: str) -> Iterator[int]:
    """Yield the positions of words that only repeat the prompt, and were not spoken.

    An echo is a long run of the prompt's words with low probability. A mumbled title looks the same
    but must stay, so the run must also be too fast, or run on from one phrase of the prompt into
    the next.
    """
    matcher = SequenceMatcher(None, plain, [_plain(w) for w in prompt.split()], autojunk=False)
    for first, source, size in matcher.get_matching_blocks():
        run = range(first, first + size)
        unheard = sum(words[at].probability < ECHO_PROBABILITY for at in run)
        rushed = 2 * sum(words[at].end - words[at].start < FASTEST_WORD for at in run) > size
        runs_on = any(word[-1] in ",." for word in prompt.split()[source : source + size - 1])
        if size >= ECHO_WORDS and 2 * unheard > size and (rushed or runs_on):
            yield from run


def _plain(word: str) -> str:
    """Return a word without accents and punctuation; `_` if nothing is left."""
    return re.sub(r"\W", "", fold(word)) or "_"
