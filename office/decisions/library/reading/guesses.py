"""Guesses what an act does to others that it names in words that the parser did not understand.

The words only choose the kind of relation, so even an unforeseen phrasing leaves a proposal for a
clerk.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.library.reading.citations import (
    KINDS,
    Citation,
    find_citations,
    kind_of_number,
)
from office.decisions.library.reading.places import DIVISIONS, PLACES, places_in
from office.decisions.library.reading.provisions import order_in
from office.decisions.library.reading.relations import (
    LONGEST_PASSAGE,
    ProposedRelation,
    guessed_repeal,
)
from office.decisions.library.reading.sentences import Sentence
from office.kit.act_numbers import find_numbers, read_number
from office.sessions.documents.compare.quotations import blank_quotations

SOME_PART = "một số quy định"  # names no place, so it leaves every place in doubt
_ENDING = re.compile(
    r"(?<!không )(?<!chưa )(?:b[aã]i b[oỏ]|h(?:ủy|uỷ)\b|thay (?:thế|cho|bằng)|thu hồi"
    r"|vô hiệu|chấm dứt|(?:không còn|hết|mất) (?:hi[eệê]u l[uựư]c|giá trị)"
    r"|(?:không còn|không tiếp tục|^không|thôi|(?<!tạm )ngừng)(?: được)?"
    r" (?:áp dụng|thực hiện|thi hành))",
    re.IGNORECASE,
)
_PAUSING = re.compile(r"\b(?:hoãn|ngưng|đình chỉ|tạm (?:dừng|ngừng|thời))\b", re.IGNORECASE)
_KEPT = re.compile(r"giữ nguyên|khôi phục|(?<!không )tiếp tục", re.IGNORECASE)
_UNTOUCHED = re.compile(r"(?:các|những|mọi) [^;/]{0,40}(?:khác|còn lại|không)\b", re.IGNORECASE)
# After these words, a number belongs to another act's title or is only referred to.
_MENTIONED = re.compile(
    r"sửa đổi|bổ sung|hướng dẫn|\b(?:(?<!kèm )(?<!tiếp )theo|bởi|bằng|với)\b", re.I
)
_CITING = re.compile(r"\b(?:căn cứ|(?<!kèm )(?<!tiếp )theo|phù hợp với)\b", re.IGNORECASE)
_USING = re.compile(r"\b(?:tại|thực hiện|áp dụng)\b", re.IGNORECASE)
_AFFIRMED = re.compile(r"giữ nguyên|(?:vẫn|tiếp tục) (?:có hiệu lực|được áp dụng)|là căn cứ")
# What may happen to the act one day, or what somebody is to prepare.
_SUPPOSING = re.compile(r"^(?:(?:trong )?trường hợp|nếu|giao) [^,;]*$|\bđến khi $", re.IGNORECASE)
# With one of these, a sentence may take away what it seems only to cite.
_NEGATING = re.compile(
    r"\b(?:không(?! quá| thấp| vượt)|chưa|thôi|nữa|ng[ưừ]ng|dừng|hoãn|chấm dứt|kết thúc|đình chỉ"
    r"|bỏ|h(?:ủy|uỷ)|thay(?! đổi)|hết|chỉ còn)\b",
    re.IGNORECASE,
)
_CALLED = re.compile(
    r"(?:(?P<kind>nghị quyết|quyết định)|NQ|QĐ) (?:số:? ?)?(?:[\d/]+(?:,|;| và) (?:số )?)*$", re.I
)
_SERIALS = re.compile(
    r"(?:số|quyết|định|NQ|QĐ):? ((?:\d{1,4}(?:,|;|,? và) (?:số )?)+)$", re.IGNORECASE
)


class Reading(NamedTuple):
    """How one sentence was understood, with the words that were left over."""

    sentence: Sentence
    relations: Sequence[ProposedRelation]
    is_understood: bool
    is_closing: bool
    leftover: str


def guess_relations(
    readings: Sequence[Reading], known: Sequence[ProposedRelation], own_number: str
) -> list[ProposedRelation]:
    """Return what an act may do to others beside the `known` relations, each with its sentence."""
    ended = {
        relation.citation.number
        for relation in known
        if relation.kind != "amends" and not relation.part
    }
    related = {own_number, *(relation.citation.number for relation in known)}
    seen = {(relation.kind, relation.citation.number, relation.part) for relation in known}
    guesses = []
    for _, article in groupby(
        readings, lambda reading: (reading.sentence.annex, reading.sentence.place.article)
    ):
        for guess in _guesses_in(list(article), related, own_number):
            name = guess.kind, guess.citation.number, guess.part
            if name not in seen and guess.citation.number not in {"", own_number, *ended}:
                seen.add(name)
                guesses.append(guess)
    return guesses


def _guesses_in(
    article: Sequence[Reading], related: set[str], own_number: str
) -> Iterator[ProposedRelation]:
    """Yield a guess for each act that an article may change beyond what was read."""
    is_about_force = any(reading.is_closing or reading.relations for reading in article)
    changed: Citation | None = None  # the act whose changes the article is listing
    for reading in article:
        sentence, relations = reading.sentence, reading.relations
        words = blank_quotations(sentence.text)
        named = _named_acts(words, own_number)
        for relation in relations:
            changed = relation.citation if relation.kind == "amends" or relation.part else None
            if relation.is_vague:
                yield _anywhere(relation)
        if changed and not (relations or named) and _may_change(reading):
            yield ProposedRelation(_kind(words), changed, _passage(sentence), SOME_PART)
        read = {relation.citation.number for relation in relations}
        for citation in (
            cited for cited in named if cited.number not in read and not _stays(words, cited)
        ):
            is_left = words[citation.start : citation.end] in reading.leftover and words[-1] != "|"
            if (is_left or not reading.is_understood) or _is_unexplained(
                reading, citation, related, strict=is_about_force
            ):
                yield _guess(sentence, words, citation)


def _stays(words: str, citation: Citation) -> bool:
    """Return whether the words only affirm the cited act: "X tiếp tục có hiệu lực"."""
    opens_clause = not words[: citation.start].rpartition("; ")[2]
    return opens_clause and bool(_AFFIRMED.fullmatch(words[citation.end :].strip(" .")))


def _may_change(reading: Reading) -> bool:
    """Return whether an amending list's item that gave no relation may change a provision."""
    words = reading.sentence.bare
    if reading.is_closing or re.search(r"\bnày\b", words) or _KEPT.search(words):
        return False
    lead_in = reading.sentence.lead_in
    if lead_in and places_in(lead_in.bare) and order_in(words)[0] == "amends":
        return not reading.is_understood  # it stays within the places that its lead-in names
    return not reading.is_understood or bool(PLACES.search(words) or DIVISIONS.search(words))


def _is_unexplained(
    reading: Reading, citation: Citation, related: set[str], *, strict: bool
) -> bool:
    """Return whether a sentence that seemed clear does more than cite an act.

    `strict` is for an article that ends or amends acts. Elsewhere only "Không …" and the like
    at the start of a sentence count against a citation.
    """
    sentence = reading.sentence
    if reading.relations:  # the others stand in titles, unless they share a target's year and code
        return not citation.kind
    lead_in = sentence.lead_in.bare if sentence.lead_in else ""
    words = f"{lead_in} {sentence.bare}".strip()
    if not sentence.place.article or (sentence.annex and not strict):
        return False
    is_affirmed = _AFFIRMED.search(words)
    if _UNTOUCHED.match(sentence.bare) and (is_affirmed or citation.number in related):
        return False
    if _SUPPOSING.search(sentence.text[: citation.start]):
        return False
    if _NEGATING.search(words) if strict else _NEGATING.match(words):
        return True
    before = f"{lead_in} {sentence.text[: citation.start]}"
    if is_affirmed or _CITING.search(before) or (not strict and _USING.search(before)):
        return False
    return citation.number not in related or (strict and bool(PLACES.search(before)))


def _guess(sentence: Sentence, words: str, citation: Citation) -> ProposedRelation:
    citation = replace(citation, kind=citation.kind or kind_of_number(citation.number))
    before = words[: citation.start].rpartition(";")[2]
    kind = _kind(f"{sentence.lead_in.bare} {words}" if sentence.lead_in else words)
    if kind == "amends" or _MENTIONED.search(before):
        return ProposedRelation("amends", citation, _passage(sentence))
    verb = _ENDING.search(before)
    guess = guessed_repeal(_passage(sentence), before[verb.end() if verb else 0 :], citation)
    is_vague = guess.is_vague or (not guess.part and before.endswith((" tại ", " trong ")))
    return replace(_anywhere(guess) if is_vague else guess, kind=kind)


def _anywhere(relation: ProposedRelation) -> ProposedRelation:
    """Return the relation with its part left open, so that every place is in doubt."""
    return replace(relation, part=SOME_PART, places=[])


def _kind(words: str) -> str:
    """Guess the kind of relation from the words.

    It is "amends", which takes least away, unless they suggest more.
    """
    if _KEPT.search(words):
        return "amends"
    return "suspends" if _PAUSING.search(words) else "annuls" if _ENDING.search(words) else "amends"


def _passage(sentence: Sentence) -> str:
    return sentence.with_lead_in[:LONGEST_PASSAGE]


def _named_acts(text: str, own_number: str) -> list[Citation]:
    """Return the acts that words name by number. One whose number is shortened has no kind."""
    whole = [cited for cited in find_citations(text) if cited.number]
    cited = [*whole, *_short_citations(text, own_number)]
    return [*cited, *(listed for last in cited for listed in _listed_before(text, last))]


def _short_citations(text: str, own_number: str) -> Iterator[Citation]:
    """Yield the citations that lack a code, completed with the citing act's own.

    In a resolution, "Nghị quyết 17/2019" is a resolution with the same code.
    """
    own_parts, kind = read_number(own_number), kind_of_number(own_number)
    for span, number in find_numbers(text):
        if not own_parts or number.code or not number.year:
            continue
        called = _CALLED.search(text, max(0, span.start - 200), span.start)
        if called and kind == KINDS.get((called["kind"] or "").lower(), kind_of_number(called[0])):
            whole = str(number._replace(code=own_parts.code))
            yield Citation(span.start, span.stop, "", whole, int(number.year))


def _listed_before(text: str, last: Citation) -> Iterator[Citation]:
    """Yield the acts that share the year and code of `last`: 12 in "số 12, 13/2015/NQ-HĐND"."""
    digit = re.compile(r"\d").search(text, last.start)
    listed = digit and _SERIALS.search(text, max(0, last.start - 200), digit.start())
    number = read_number(last.number)
    for serial in re.findall(r"\d+", listed[1]) if listed else ():
        if listed and number:
            whole = str(number._replace(serial=f"{int(serial):02}"))
            yield Citation(listed.start(1), listed.end(1), "", whole, last.year, issuer=last.issuer)
