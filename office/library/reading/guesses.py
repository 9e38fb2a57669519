"""Proposes the repeals that unclear sentences may hold, so that their targets are in doubt too."""

import re
from collections.abc import Iterator, Sequence

from office.kit.act_numbers import find_numbers, read_number
from office.library.reading.citations import KINDS, Citation, find_citations, kind_of_number
from office.library.reading.relations import LONGEST_PASSAGE, ProposedRelation, guessed_repeal
from office.library.reading.sentences import blank_asides

_ENDING = re.compile(
    r"(?<!không )(?<!chưa )(?:b[aã]i b[oỏ]|h(?:ủy|uỷ)\b|thay (?:thế|cho|bằng)|thu hồi"
    r"|vô hiệu|chấm dứt|(?:không còn|hết|mất) (?:hi[eệê]u l[uựư]c|giá trị)"
    r"|(?:không còn|không tiếp tục|thôi|(?<!tạm )ngừng)(?: được)? (?:áp dụng|thực hiện|thi hành))",
    re.IGNORECASE,
)
_KEPT = re.compile(r"giữ nguyên|khôi phục|(?<!không )tiếp tục", re.IGNORECASE)
# After these words, a number belongs to another act's title or is only referred to.
_MENTIONED = re.compile(r"sửa đổi|bổ sung|hướng dẫn|(?<!kèm )\btheo\b|\b(?:bởi|bằng|với)\b", re.I)
_CALLED = re.compile(r"(?:(?P<kind>nghị quyết|quyết định)|NQ|QĐ) (?:số:? ?)?$", re.IGNORECASE)


def guess_repeals(
    unclear: Sequence[str], known: Sequence[ProposedRelation], own_number: str
) -> list[ProposedRelation]:
    """Return a repeal for each further act that a sentence about losing effect names."""
    seen = {own_number, *(it.citation.number for it in known if it.kind != "amends")}
    guesses = []
    for sentence in unclear:
        bare = blank_asides(sentence[:LONGEST_PASSAGE])
        if not (verb := _ENDING.search(bare)) or _KEPT.search(bare):
            continue
        for citation in [*find_citations(bare), *_short_citations(bare, own_number)]:
            before = bare[: citation.start].rpartition(";")[2]
            if citation.number and citation.number not in seen and not _MENTIONED.search(before):
                seen.add(citation.number)
                start = verb.end() if verb.end() <= citation.start else 0
                guesses.append(guessed_repeal(sentence, bare[start : citation.start], citation))
    return guesses


def _short_citations(text: str, own_number: str) -> Iterator[Citation]:
    """Read "Nghị quyết 17/2019" in a resolution as a resolution with the same code."""
    own, kind = read_number(own_number), kind_of_number(own_number)
    for span, number in find_numbers(text):
        called = _CALLED.search(text, 0, span.start)
        if not own or not called or number.code or not number.year:
            continue
        if kind == (KINDS.get((called["kind"] or "").lower()) or kind_of_number(called[0])):
            whole = str(number._replace(code=own.code))
            yield Citation(called.start(), span.stop, kind, whole, int(number.year))
