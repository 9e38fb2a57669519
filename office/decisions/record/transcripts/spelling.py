"""Restores names and terms that the model nearly got: "Hội đồng nhân dâng"."""

import re
import string
import unicodedata
from collections import defaultdict
from collections.abc import Iterable

from msgspec.structs import replace

from office.decisions.record.transcripts.model import Heard
from office.kit.old_fonts.encodings import TONES, to_nfc

Sound = tuple[str, ...]  # onset, vowel, coda and tone

SHORTEST, LONGEST = 3, 6  # syllables; shorter phrases resemble too many others
CERTAIN = 0.9  # a word this probable is never replaced
_TONE = re.compile(f"[{TONES}]")
_PARTS = re.compile("(ngh?|[cgknpt]h|tr|gi|qu|[b-dđghk-np-tvx]|)([aăâeêioôơuưy]+)(.*)")
# Onsets, vowels and codas that sound alike, at least in some regions.
_ALIKE = [
    [set(group.split()) for group in groups.split("|")]
    for groups in (
        "ch tr|s x|d gi r v|l n|n nh ng ngh|c k qu|b đ|t th|kh h",
        "a ă â|o ô|ô u uô|ơ â ư ươ|e ê|ê i y iê|ai ay ây|ao au âu|oi ôi ơi",
        "n ng nh m|c t ch p",
    )
]


class Vocabulary:
    """Known phrases, indexed by the sound of each of their syllables."""

    def __init__(self, phrases: Iterable[str]) -> None:
        self._index: dict[Sound, list[tuple[int, tuple[str, ...]]]] = defaultdict(list)
        for phrase in phrases:
            syllables = tuple(to_nfc(phrase).split())
            if SHORTEST <= len(syllables) <= LONGEST and "".join(syllables).isalpha():
                for place, syllable in enumerate(syllables):
                    self._index[_sound(syllable)].append((place, syllables))

    def correct(self, words: list[Heard]) -> list[Heard]:
        """Return the words with near misses of known phrases corrected, and marked as uncertain.

        A word is replaced only if all fitting phrases agree on it.
        """
        sounds = [_sound(word.text) for word in words]
        candidates = {
            (at - place, phrase)
            for at, sound in enumerate(sounds)
            for place, phrase in self._index.get(sound, ())
            if 0 <= at - place <= len(words) - len(phrase)
        }
        spellings: dict[int, set[str]] = defaultdict(set)
        for first, phrase in candidates:
            if _fits(words[first : first + len(phrase)], phrase):
                for at, syllable in enumerate(phrase, first):
                    spellings[at].add(syllable)
        result = list(words)
        for at, (spelling, *others) in spellings.items():
            if not others and _sound(spelling) != sounds[at]:
                text = words[at].text.replace(words[at].text.strip(string.punctuation), spelling)
                result[at] = replace(words[at], text=text, probability=0.0)
        return result


def _fits(words: list[Heard], phrase: tuple[str, ...]) -> bool:
    """Return whether at most half of the syllables differ, all doubtful and alike in sound."""
    pairs = [(w, _sound(w.text), _sound(known)) for w, known in zip(words, phrase, strict=True)]
    slips = [word.probability < CERTAIN and _alike(a, b) for word, a, b in pairs if a != b]
    return all(slips) and 2 * len(slips) <= len(phrase)


def _alike(heard: Sound, known: Sound) -> bool:
    """Return whether two syllables sound alike, at least in some regions."""
    return all(
        a == b or any({a, b} <= group for group in groups)
        for a, b, groups in zip(heard, known, _ALIKE, strict=False)  # any tone may be misheard
    )


def _sound(word: str) -> Sound:
    """Split a syllable into its onset, vowel, coda and tone."""
    letters = unicodedata.normalize("NFD", word.strip(string.punctuation).lower())
    toneless = to_nfc(_TONE.sub("", letters))
    parts = _PARTS.fullmatch(toneless)
    return (*(parts.groups() if parts else (toneless, "", "")), "".join(_TONE.findall(letters)))
