"""Word errors of a Vietnamese transcript. A word is what stands between spaces: a syllable."""

import random
import re
import unicodedata
from collections.abc import Sequence
from typing import NamedTuple

DIGITS = ("không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín")
SCALES = ((10**9, "tỷ"), (10**6, "triệu"), (1000, "nghìn"), (100, "trăm"))
# Digits don't tell which of these was said.
READINGS = {"ngàn": "nghìn", "lăm": "năm", "mốt": "một", "bẩy": "bảy"}
READINGS_AFTER = {("mươi", "tư"): "bốn", ("trăm", "lẻ"): "linh"}
TONE = re.compile("[\u0300\u0301\u0303\u0309\u0323]")
RESAMPLES = 2000


class Comparison(NamedTuple):
    errors: int  # substitutions, insertions and deletions
    matches: dict[int, int]  # for each right word of the transcript, its place in the reference


def normalise(text: str) -> list[str]:
    """Return words that don't depend on case, punctuation, digits or the place of the tone."""
    text = unicodedata.normalize("NFC", text).lower().replace("%", " phần trăm ")
    text = re.sub(r"(?<=\d)[.,](?=\d{3}\b)", "", text)
    text = re.sub(r"(?<=\d)[.,](?=\d)", " phẩy ", text)
    text = re.sub(r"\d{1,12}", lambda digits: f" {spell_number(int(digits[0]))} ", text)
    words = re.findall(r"[^\W_]+", text)
    pairs = zip(["", *words], words, strict=False)
    return [_one_spelling(READINGS_AFTER.get(p) or READINGS.get(p[1], p[1])) for p in pairs]


def spell_number(number: int) -> str:
    for scale, name in SCALES:
        if number >= scale:
            count, rest = divmod(number, scale)
            head = f"{spell_number(count)} {name}"
            zeros = " không trăm" * (rest < 100 < scale) + " linh" * (rest < 10)
            return f"{head}{zeros} {spell_number(rest)}" if rest else head
    tens, ones = divmod(number, 10)
    if not tens:
        return DIGITS[ones]
    head = "mười" if tens == 1 else f"{DIGITS[tens]} mươi"
    return f"{head} {DIGITS[ones]}" if ones else head


def _one_spelling(word: str) -> str:
    """Make "hòa" equal "hoà", and "kỹ" equal "kĩ"."""
    letters = unicodedata.normalize("NFD", word)
    toneless = re.sub(r"^([hklmstv]|qu)y$", r"\1i", TONE.sub("", letters))
    return toneless + "".join(TONE.findall(letters))


def compare(reference: Sequence[str], heard: Sequence[str]) -> Comparison:
    """Align two lists of words by their edit distance."""
    cost = [list(range(len(heard) + 1))]
    for word in reference:
        above, row = cost[-1], [len(cost)]
        for j, other in enumerate(heard):
            row.append(min(above[j] + (word != other), above[j + 1] + 1, row[j] + 1))
        cost.append(row)
    matches = {}
    i, j = len(reference), len(heard)
    while i and j:
        if reference[i - 1] == heard[j - 1]:
            i, j = i - 1, j - 1
            matches[j] = i
        else:
            i, j = min((i - 1, j), (i, j - 1), (i - 1, j - 1), key=lambda at: cost[at[0]][at[1]])
    return Comparison(cost[-1][-1], matches)


def paired_interval(differences: Sequence[int], lengths: Sequence[int]) -> tuple[float, float]:
    """Return the 95 % bootstrap interval of a difference in errors, in points of error rate."""
    chance = random.Random(0)
    pairs = list(zip(differences, lengths, strict=True))
    draws = (chance.choices(pairs, k=len(pairs)) for _ in range(RESAMPLES))
    rates = sorted(100 * sum(d for d, _ in draw) / sum(n for _, n in draw) for draw in draws)
    return round(rates[RESAMPLES // 40], 1), round(rates[-1 - RESAMPLES // 40], 1)
