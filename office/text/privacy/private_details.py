"""Masks ID numbers, private phones and a named person's illness in an official text.

Minutes name a delegate in most lines, and a debate on health care names illnesses. So names stay,
and an illness is masked only where the sentence says that somebody has it.
"""

import re
from collections.abc import Collection, Iterator
from itertools import accumulate, count
from unicodedata import normalize

from office.text.privacy.detection import Segment, health_spans, segments
from office.text.privacy.redaction import MASK
from office.text.privacy.sentences import Sentence, Span, sentence_spans

NEAR = 120  # letters between a detail and the person who may have it
AROUND = 60  # letters on each side that may tell whose a number is
_MOBILE = re.compile(r"(?:0|840?)[35789]\d{8}")
_LANDLINE = re.compile(r"(?:0|840?)2\d{8,9}")
_CITIZEN_ID = re.compile(r"0\d{11}")
_DATE = re.compile(r"\d\d[.-]\d\d[.-](19|20)\d\d\b")
_OLD_ID = re.compile(r"(?i)cmnd|cmt\b|chứng minh")
_OF_AN_OFFICE = re.compile(r"(?i)fax|website|văn phòng|nơi nhận|đường dây nóng")
_OF_A_BUSINESS = re.compile(r"(?i)t[àa]i kho[ảa]n|stk|thu[ếe]|@")
_MAY_HAVE_NUMBER = re.compile(r"\d(?:\D{0,2}\d){6}|@|(?i:sinh)")  # most lines need no parsing
_DIGEST = re.compile(r"(?i)\b(?:[\da-f]{4,8} ){4,}[\da-f]{4,8}\b|\b[\da-f]{32,}\b")
_BY_GIVEN_NAME = re.compile(r"(?i)\b(?:đại biểu|đb|đ/c) (?!quốc hội|hội đồng)(?=(\w+))")


def mask_private(text: str) -> str:
    """Return a text with its private details masked. One that has none is returned unchanged."""
    plain = normalize("NFC", text)
    parts, done = list[str](), 0
    for start, end in sorted((*_numbers(plain), *_illnesses(plain))):
        if start > done or not parts:
            parts += [plain[done:start], MASK]
        done = max(done, end)
    return "".join((*parts, plain[done:])) if parts else text


def is_private_number(number: str, text: str, start: int, *, is_near_a_name: bool) -> bool:
    """Return whether a flagged number, at `start` in a text, may be a private person's."""
    figures = re.sub(r"\D", "", number)
    around = text[max(start - AROUND, 0) : start + len(number) + AROUND]
    if re.search(r"[^\W\d]", number):  # it has a label, or is a passport or a plate
        return is_near_a_name or not _OF_A_BUSINESS.search(number)
    if _DATE.match(number):  # with the hour after it, it is as long as a phone number
        return False
    if _MOBILE.fullmatch(figures) or _CITIZEN_ID.fullmatch(figures):
        return True
    if _LANDLINE.fullmatch(figures):
        return is_near_a_name and not _OF_AN_OFFICE.search(around)
    return len(figures) == 9 and bool(_OLD_ID.search(text))  # any other is a sum or a code


def _spans(parts: list[Segment], kind: str) -> list[Span]:
    ends = accumulate(len(part.text) for part in parts)
    placed = zip(ends, parts, strict=True)
    return [(end - len(part.text), end) for end, part in placed if part.kind == kind]


def _numbers(text: str) -> Iterator[Span]:
    """Yield the private numbers. A part of a digest may look like one."""
    if not _MAY_HAVE_NUMBER.search(text):
        return
    parts, digests = segments(text), [match.span() for match in _DIGEST.finditer(text)]
    names = _spans(parts, "name")
    for start, end in _spans(parts, "number"):
        near = any(first - NEAR < end and start < last + NEAR for first, last in names)
        is_digest = any(first <= start and end <= last for first, last in digests)
        if not is_digest and is_private_number(text[start:end], text, start, is_near_a_name=near):
            yield start, end


def _illnesses(text: str) -> Iterator[Span]:
    """Yield each clause that gives a named person's illness or hardship, without the name.

    The whole clause goes, because the word lists know only a part of what it tells.
    """
    if not (illnesses := health_spans(text)):
        return
    names = _spans(segments(text, with_officials=True), "name")
    names += [match.span(1) for match in _BY_GIVEN_NAME.finditer(text) if match[1].istitle()]
    for start, end in sentence_spans(text) if names else ():
        if not (inside := [span for span in illnesses if start <= span[0] < end]):
            continue
        sentence = Sentence(text, start, end)
        named = {at for span in names for at in sentence.words_in(span)}
        is_introduced = min(names)[0] < start
        for illness in filter(None, (sentence.words_in(span) for span in inside)):
            if _is_somebodys(sentence, illness, named, is_introduced=is_introduced):
                first, last = _clause(sentence, illness, named)
                yield sentence.spans[first][0], sentence.spans[last][1]


def _clause(sentence: Sentence, words: range, named: Collection[int]) -> tuple[int, int]:
    """Return the first and last word of the clause around some words, short of any name."""
    first = next(at for at in count(words[0], -1) if not sentence.is_joined(at) or at - 1 in named)
    last = next(at for at in count(words[-1]) if not sentence.is_joined(at + 1) or at + 1 in named)
    return first, last


def _is_somebodys(
    sentence: Sentence, illness: range, named: Collection[int], *, is_introduced: bool
) -> bool:
    """Return whether the words before an illness lead back to one person who has it.

    `named` are the words of names. `is_introduced` says that an earlier sentence has a name.
    """
    has_it, is_away = sentence.has_phrase("having", illness[0]), False
    for at in range(illness[0] - 1, -1, -1):
        if at in named:
            between = sentence.words[at + 1 : illness[0]]
            is_short = _clause(sentence, illness, named)[1] <= illness[-1] + 2
            return has_it or (is_short and not any(map(str.islower, between)))  # as in a list
        if _is_topic(sentence, at, has_it=has_it, is_away=is_away):
            return False
        pronoun = sentence.phrase_length("pronouns", at)
        if has_it and pronoun and sentence.is_joined(at + pronoun) and (named or is_introduced):
            return True
        is_away = is_away or sentence.has_phrase("absences", at)
        has_it = has_it or is_away or sentence.has_phrase("having", at)
    # No subject comes first: `Do bị đột quỵ, ông Bảo vắng`, or `Ông Bảo vắng. Lý do: ung thư`.
    lists, words = ("suffering", "absences"), range(len(sentence.words))
    is_personal = any(sentence.has_phrase(name, at) for name in lists for at in words)
    if named:
        return is_personal and (has_it or sentence.has_phrase("patients", 0))
    return is_introduced and (sentence.has_phrase("causes", 0) or is_away)


def _is_topic(sentence: Sentence, at: int, *, has_it: bool, is_away: bool) -> bool:
    """Return whether this word makes the illness after it a topic, and not somebody's own."""
    before = sentence.word(at - 1).lower()
    is_group = any(sentence.has_phrase(name, at) for name in ("everybody", "patients", "topics"))
    if (is_group and before != "là" and not is_away) or sentence.has("topics", at - 1, 2):
        return not sentence.has_phrase("relatives", at)
    if sentence.has_phrase("institutions", at):
        return not has_it
    return sentence.has_phrase("speaking", at) and not is_away and before not in ("không", "thể")
