"""Finds a text's topics from a list of phrases, since a small model lacks many rural words."""

import re
from collections import defaultdict
from functools import cache
from importlib.resources import files
from math import sqrt
from zlib import crc32

from office.text.similarity.spelling import syllables

LONGEST_PHRASE = 7  # syllables
SINGLE_SYLLABLE = 0.6  # counts less, because it may be half of another word
CLEAR = 0.55  # more than one word that stands under two topics
# Common words that contain a topic's word and have nothing to do with it.
UNRELATED = (
    "yêu cầu, nhu cầu, gia đình, đình chỉ, môi trường, thị trường, trường hợp, chính sách, "
    "ngân sách, danh sách, khu vực, lĩnh vực, cá nhân, cam kết, đào tạo, tính mạng, cách mạng, "
    "kỳ họp, điện tử, giống như, ví dụ, ủy thác, khai thác, thu hẹp, hạn hẹp, mặn mà, "
    "hết trơn, giật mình, sốt ruột, cháy lá, đường dây nóng, mạng lưới, hiện trường"
)


def _read_topics() -> dict[str, list[str]]:
    """Read `topics.txt`. Each topic's phrases begin with its name."""
    lines = (files(__name__.rpartition(".")[0]) / "topics.txt").read_text("utf-8").splitlines()
    entries = (line.split(": ") for line in lines if line and not line.startswith("#"))
    return {name: [name, *phrases.split(", ")] for name, phrases in entries}


@cache
def _topics_by_phrase() -> dict[tuple[str, ...], list[str]]:
    """Map each phrase's syllables to its topics. An unrelated phrase has none."""
    result = defaultdict(list)
    for name, phrases in TOPICS.items():
        for phrase in phrases:
            result[tuple(syllables(phrase))].append(name)
    return dict(result) | {tuple(syllables(phrase)): [] for phrase in UNRELATED.split(", ")}


TOPICS = _read_topics()
TOPICS_DIGEST = f"{crc32(repr((TOPICS, UNRELATED)).encode()):08x}"


def topics_of(text: str, min_syllables: int = 1) -> dict[str, float]:
    """Return each topic that the text's words point to, and how strongly."""
    weights: dict[str, float] = defaultdict(float)
    clauses = re.split(r"[,.;:]", text)
    for phrase in {phrase for clause in clauses for phrase in _phrases(syllables(clause))}:
        names = _topics_by_phrase()[phrase] if len(phrase) >= min_syllables else []
        for name in names:
            weights[name] += (1 if len(phrase) > 1 else SINGLE_SYLLABLE) / len(names)
    return {name: sqrt(weight) for name, weight in weights.items()}


def shared_topic(first: str, second: str) -> str:
    """Return the topic to which both texts point most, if it is clear enough to name."""
    one, other = topics_of(first), topics_of(second)
    weights = ((one[name] * other[name], name) for name in one.keys() & other.keys())
    weight, name = max(weights, default=(0, ""))
    return name if weight > CLEAR else ""


def _phrases(words: list[str]) -> list[tuple[str, ...]]:
    """Return the known phrases, except those that lie within a longer one."""
    known, found, covered = _topics_by_phrase(), [], 0
    for start in range(len(words)):
        for end in range(min(len(words), start + LONGEST_PHRASE), max(start, covered), -1):
            if (phrase := tuple(words[start:end])) in known:
                found.append(phrase)
                covered = end
                break
    return found
