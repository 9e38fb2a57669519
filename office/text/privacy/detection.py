"""Flags names, addresses, numbers, illnesses and hardships. The clerk decides what to do."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple
from unicodedata import normalize

from hub.errors import UserError
from office.kit.fingerprints import fingerprint_of
from office.text.privacy.addresses import address_spans
from office.text.privacy.generality import is_general
from office.text.privacy.names import name_spans, without_listed_places
from office.text.privacy.officials import official_spans
from office.text.privacy.redaction import MASK
from office.text.privacy.reporters import NUMBER, mask_reporter
from office.text.privacy.sentences import sentence_spans
from office.text.privacy.strangers import PLATE, without_people
from office.text.privacy.vocabulary import Clause, clauses

_NUMBERS = (
    NUMBER,
    PLATE,
    re.compile(r"(?i)(?<![\w.+-])[\w.+-]+@(?![\w.-]*\.gov\.vn\b)[\w-]+(?:\.[\w-]+)+"),
    re.compile(r"(?i)\b(?:[a-z]{2}(?: ?\d){13}|[a-z]\d{7,8})\b"),  # health insurance, passport
    re.compile(
        r"(?i)\b(?:cccd|cmnd|c[ăa]n c[ưu][ớo]c|bhyt|bhxh|stk|t[àa]i kho[ảa]n|s[ốo] thu[ếe])"
        r"(?: s[ốo]| l[àa])?:? \d(?:[ -]?\d){7,18}"
    ),
    re.compile(r"(?i)(?<!h[ọo]c )\b(?:sinh (?:ng[àa]y|n[ăa]m)|ng[àa]y sinh):? \d[\d/.-]{2,8}\d"),
)
_SUM = re.compile(r"(?i)(?: (?:hơn|gần|khoảng))? \d[\d.,]* ?(?:triệu|trieu|tr|t[ỷỉy]|nghìn|đồng)\b")


class Segment(NamedTuple):
    text: str
    kind: str = ""  # name, address, number or health (also a hardship); empty for ordinary text


def segments(text: str, *, with_officials: bool = False) -> list[Segment]:
    """Split a text into flagged and ordinary parts.

    An official's name, work phone and workplace are flagged only `with_officials`.
    """
    text = normalize("NFC", text)
    parsed = clauses(text)
    names = without_listed_places(text, [span for clause in parsed for span in name_spans(clause)])
    numbers = [match.span() for pattern in _NUMBERS for match in pattern.finditer(text)]
    found = {"name": names, "number": numbers, "address": list(address_spans(text))}
    public = set() if with_officials else set(official_spans(text, *found.values()))
    results = [(*span, kind) for kind in found for span in found[kind] if span not in public]
    # An illness or hardship is flagged only if the text may be about one person.
    if results or MASK in text or any(_phrases(parsed, "individuals")):
        private = _health_spans(text, parsed)
        results += [(*span, "health") for span in _not_general(text, private, results)]
    return _split(text, results)


def health_spans(text: str) -> list[tuple[int, int]]:
    """Return the spans of all illnesses and hardships in a text in NFC, whoever has them."""
    return _health_spans(text, clauses(text))


def _health_spans(text: str, parsed: Collection[Clause]) -> list[tuple[int, int]]:
    return [*_phrases(parsed, "conditions"), *_hardships(text, parsed)]


def flagged_kinds(texts: Iterable[str]) -> list[str]:
    return list(
        dict.fromkeys(segment.kind for text in texts for segment in segments(text) if segment.kind)
    )


def confirmation_token(texts: Iterable[str]) -> str:
    """Return what a form must send to publish these flagged parts; empty if there are none."""
    flagged = {segment for text in texts for segment in segments(text) if segment.kind}
    return fingerprint_of(sorted(flagged)) if flagged else ""


def is_confirmed(texts: Iterable[str], form: Mapping[str, str]) -> bool:
    return confirmation_token(texts) in ("", form.get("confirmed"))


def require_confirmation(texts: Iterable[str], form: Mapping[str, str]) -> None:
    """Raise UserError if the texts have flagged parts that the form does not confirm."""
    if not is_confirmed(texts, form):
        raise UserError("privacy.unconfirmed")


def mask_flagged(text: str) -> str:
    return _masked(segments(text))


def mask_everybody(text: str, name: str = "", phone: str = "") -> str:
    """Mask a reporter, the others whom the text names, and whatever else is flagged."""
    return _masked(segments(without_people(text, name, phone), with_officials=True))


def mask_answer(text: str) -> str:
    """Mask the numbers and e-mail addresses in what a body wrote, except its work phones."""
    text = mask_reporter(text)
    if not NUMBER.search(text):
        return text
    return "".join(
        NUMBER.sub(MASK, part.text) if part.kind else part.text for part in segments(text)
    )


def mask_addresses(text: str) -> str:
    spans = [(*span, "address") for span in address_spans(text)]
    return _masked(_split(text, spans)) if spans else text


def _masked(parts: Iterable[Segment]) -> str:
    return "".join(MASK if segment.kind else segment.text for segment in parts)


def _phrases(parsed: Iterable[Clause], name: str) -> Iterator[tuple[int, int]]:
    for clause in parsed:
        for at in range(len(clause.words)):
            if (length := clause.phrase_length(name, at)) and not clause.has("groups", at - 1, 2):
                yield clause.span(at, length)


def _not_general(
    text: str, spans: Collection[tuple[int, int]], flagged: Collection[tuple[int, int, str]]
) -> Iterator[tuple[int, int]]:
    """Yield the spans, except in general sentences in which nothing else is flagged."""
    for start, end in sentence_spans(text) if spans else ():
        if inside := [span for span in spans if start <= span[0] < end]:
            has_flag = any(start <= first < end for first, _, _ in flagged)
            yield from inside if has_flag or not is_general(text, start, end) else ()


def _hardships(text: str, parsed: Iterable[Clause]) -> Iterator[tuple[int, int]]:
    """Yield the spans of one person's debt, poverty and the like, with a sum that follows."""
    for clause in parsed:
        at = 0
        while at < len(clause.words):
            length = _hardship_length(clause, at)
            if length and not (clause.follows("policies", at) or clause.word(at - 1).isdigit()):
                start, end = clause.span(at, length)
                yield start, amount.end() if (amount := _SUM.match(text, end)) else end
            at += length or 1


def _hardship_length(clause: Clause, at: int) -> int:
    """Return the length in words of the hardship that starts here, or 0.

    The phrases of "accented_hardships" count only if they are typed with accents.
    """
    accented = clause.phrase_length("accented_hardships", at)
    is_bare = "".join(clause.words[at : at + accented]).isascii()
    return clause.phrase_length("hardships", at) or (0 if is_bare else accented)


def _split(text: str, spans: Iterable[tuple[int, int, str]]) -> list[Segment]:
    """Split a text into segments at the flagged spans. Spans that overlap become one."""
    parts, done = list[Segment](), 0
    for start, end, kind in sorted(spans):
        if start < done:
            parts[-1] = Segment(parts[-1].text + text[done:end], parts[-1].kind)
        else:
            parts += [Segment(text[done:start]), Segment(text[start:end], kind)]
        done = max(done, end)
    return [*parts, Segment(text[done:])]
