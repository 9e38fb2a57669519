"""Writes a title that is printed in capitals as a sentence, with its proper names."""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence

from office.decisions.library.reading.issuers import PROVINCES
from office.kit.act_numbers import NUMBER
from office.kit.text import capfirst

SAMPLE = 30_000  # letters of the text in which spellings are looked up
_WORD = re.compile(r"\w+")
_TOKEN = re.compile(r"\w+|[.:;)|“\"\n]")
_CAPITALS = re.compile(rf"{NUMBER}|\b(?:[B-DĐF-HJ-NP-TV-XZ]{{2,}}|UB[A-Z]+|(?!VI\b)[IVX]+)\b")
_NAMES = (
    *("Hội đồng nhân dân", "Ủy ban", "Uỷ ban", "Việt Nam", "Mặt trận Tổ quốc", "Quốc hội"),
    *("Nghị quyết số", "Quyết định số", "Nghị định số", "Thông tư số"),
)
_PROVINCES = [f"{level} {name}" for name in PROVINCES for level in ("tỉnh", "thành phố")]

Spellings = dict[tuple[str, str, str], Counter[str]]  # by a word between its neighbours


def sentence_case(title: str, paragraphs: Sequence[str], issuer: str) -> str:
    """Return a title in sentence case, if it is printed in capitals.

    Each word is spelt as the act's text spells it beside the same neighbours.
    """
    if sum(map(str.islower, title)) > sum(map(str.isupper, title)):
        return capfirst(title)
    words = [word.lower() for word in _WORD.findall(title)]
    spellings = _spellings(paragraphs, set(words))
    neighbours = zip(["", *words], words, [*words[1:], ""], strict=False)
    spelt = (_spell(spellings, *three) for three in neighbours)
    result = _WORD.sub(lambda _: next(spelt), title)
    for match in _CAPITALS.finditer(title):
        result = result[: match.start()] + match[0].replace("TTG", "TTg") + result[match.end() :]
    names = (*_NAMES, *_PROVINCES, issuer.partition("nhân dân ")[2])
    for name in (name for name in names if name and name.lower() in title.lower()):
        result = re.sub(rf"\b{re.escape(name)}\b", name, result, flags=re.IGNORECASE)
    return capfirst(re.sub(r"\bđiều(?= \d)", "Điều", result))


def _spellings(paragraphs: Sequence[str], wanted: set[str]) -> Spellings:
    text = "\n".join(paragraph for paragraph in paragraphs if not paragraph[:40].isupper())
    tokens = _TOKEN.findall(f"{text[:SAMPLE]}\n")
    spellings: Spellings = defaultdict(Counter)
    for before, word, after in zip(tokens, tokens[1:], tokens[2:], strict=False):
        # The first word of a sentence has a capital anyway.
        if (lower := word.lower()) in wanted and (before.isalnum() or after.istitle()):
            left, right = before.lower(), after.lower()
            for key in ((left, lower, right), (left, lower, ""), ("", lower, right)):
                spellings[key][word] += 1
    return spellings


def _spell(spellings: Spellings, before: str, word: str, after: str) -> str:
    seen = (
        spellings[before, word, after] or spellings[before, word, ""] + spellings["", word, after]
    )
    return max([word, *seen], key=seen.__getitem__)
