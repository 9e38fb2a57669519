"""Reads one sentence: which acts it amends, replaces, repeals or suspends."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from office.decisions.library.reading.citations import CONTEXT, Citation, find_citations
from office.decisions.library.reading.dates import THIS_ACT
from office.decisions.library.reading.places import PLACES

_VERBS = {
    "suspends": r"(?:tạm )?(?:ngưng|đình chỉ|tạm dừng|tạm ngừng|ngừng(?= hiệu lực))(?: việc)?"
    r"(?: hiệu lực| thi hành| thực hiện| áp dụng){0,2}",
    "amends": r"sửa đổi|bổ sung|điều chỉnh|đính chính",
    "replaces": r"thay thế",
    "annuls": r"bãi bỏ|h(?:ủy|uỷ) bỏ|công bố hết hiệu lực"
    r"|(?:(?:xóa|xoá|loại|lược) )?bỏ(?= (?:các )?(?:(?:điều|khoản|điểm|chương|mục|phụ lục)"
    r" (?:số )?(?:\d|[a-zđ]\b|[ivx]+\b)))"
    r"|(?:chấm dứt|dừng)(?: việc)?(?: hiệu lực| thi hành| thực hiện| áp dụng){1,2}",
}
VERB = "|".join(_VERBS.values())
_VERB_RUN = rf"(?P<verbs>(?:{VERB})(?:(?:,| và| hoặc)? (?:{VERB})){{0,4}})"
VERB_RUN = re.compile(_VERB_RUN, re.IGNORECASE)
_AGREES = (
    r"(?:(?:nay|thống nhất|nhất trí|đồng ý|thông qua|phê duyệt|quyết định|đồng thời|về|việc),? )"
)
_OPENING_VERB = re.compile(
    rf"(?:(?:hội đồng nhân dân|hđnd)[^,;]{{0,40}}? (?={_AGREES})|(?:kể )?từ ngày[^,;]{{1,60}}, )?"
    rf"{_AGREES}{{0,4}}(?:kéo dài[^,;]{{0,40}}?(?:,| và) )?{_VERB_RUN}",
    re.IGNORECASE,
)
_OWN_SUBJECT = re.compile(rf"{THIS_ACT}|^(?:nghị quyết|quyết định) (?=có|thay)|^quy \w+ này", re.I)
_JOINED_VERB = re.compile(
    rf"(?:[,;]|và| này| đồng thời|^nghị quyết|^quyết định|\d{{4}}| ký) (?:sẽ )?{_VERB_RUN}", re.I
)
_FURTHER_VERB = re.compile(rf"(?P<joined>, | và |đồng thời )?{_VERB_RUN}", re.IGNORECASE)
PASSIVE = re.compile(
    r"(?<!đã )(?<!không )(?<!chưa )(?:(?:hết|không còn|chấm dứt) hiệu lực"
    r"|(?:bị|được) (?:bãi|hủy|huỷ) bỏ(?! bởi| tại| theo))"
    rf"|được {_VERB_RUN}(?= như sau| (?:bằng|bởi) {THIS_ACT})|ng[ưừ]ng hiệu lực"
    r"|(?<!đã )(?<!không )bị (?:tạm )?đình chỉ (?:việc )?thi hành(?! án)"
    r"|(?<!việc )(?<!về )tạm (?:dừng|ngừng|ngưng) (?:thi hành|thực hiện|áp dụng)(?= (?:kể )?từ )",
    re.IGNORECASE,
)
_BEFORE_SUBJECT = re.compile(r"[:;] |^.{0,40} này có hiệu lực[^,;]*?(?:,| thì| và) ")
_CONDITION = re.compile(
    r"(?:trong )?trường hợp|nếu|khi (?!\w+ \w+ này)|đối với|căn cứ|giao |theo |trong quá", re.I
)
_TIME_CLAUSE = re.compile(r"(?:đến|sau|trước) (?:khi|ngày|thời điểm) (?:Nghị|Quyết|Thông|Luật|các)")
_KEPT = re.compile(
    r"giữ nguyên|(?:vẫn|tiếp tục) (?:có hiệu|được|áp dụng|thực hiện)|(?<!không )còn hiệu lực"
)
EXCEPTION = re.compile(r"(?:[,;] |\(|(?<=lực )|(?<=hành )|(?<=ND ))(?:ngoại trừ|trừ|riêng) ")
_REFERENCE = re.compile(
    r"(?:(?<!kèm )(?<!hành )theo(?: quy định)?|với|thực hiện|bởi|bằng)(?: tại| của)? *$"
)
_BEFORE_SUSPENDED = re.compile(r"^(?: toàn bộ)?(?: (?:kể )?từ [^;]{1,80}?)? đối với")
_HISTORY = re.compile(rf"(?:được|đã|bị) (?:{VERB}|kéo dài)|bổ sung (?:bởi|tại)", re.IGNORECASE)
_PART = (
    r"(?:điều|khoản|điểm|mục|chương|phần|tiết) (?:\d|[a-zđ]\d?\b|[ivx]+\b)|phụ lục|một phần"
    r"|(?:một số )?(?:nội dung|quy định|\d+ thủ tục)(?=[^;]{0,200} (?:tại|kèm theo) *$| tại)"
)
_NEXT_ITEM = re.compile(rf"(?:,| và) (?=(?:các |toàn bộ |tại )?(?:$|{_PART}))", re.IGNORECASE)
_ITEM = re.compile(
    rf"(?:các |toàn bộ )?(?:$|{_PART}|quy (?:định|chế)|(?:nghị quyết|quyết định)[ |:]*$)"
    r"|.* (?:tại|kèm theo) ?$",
    re.IGNORECASE,
)
_PARTS = re.compile(rf" (?:các |một số |(?={_PART}))", re.IGNORECASE)
SHORTEST_TITLE = 110  # letters after a number, with the date and the issuer


class Target(NamedTuple):
    """An act that a sentence changes, and the kind of change.

    `words` stand between the verb and the citation, and may name a part of the act.
    """

    kind: str
    words: str
    citation: Citation


def independent_clauses(sentence: str) -> Iterator[str]:
    """Split a sentence at the semicolons between clauses that each have their own verb.

    It splits "A tiếp tục có hiệu lực; B hết hiệu lực", but not "A; B hết hiệu lực".
    """
    start = 0
    for semicolon in re.finditer("; ", sentence) if PASSIVE.search(sentence) else ():
        if not PASSIVE.search(sentence[semicolon.end() :].partition(";")[0]):
            continue  # asked first, since the clause before grows with each semicolon
        clause = sentence[start : semicolon.start()]
        if order_in(clause)[0] or _KEPT.search(clause) or PASSIVE.search(clause):
            yield clause
            start = semicolon.end()
    yield sentence[start:]


def order_in(words: str) -> tuple[str, str]:
    """Return the kind of relation that the words order, and the words after its verb.

    If they order none, return "" and all the words.
    """
    verb = _OPENING_VERB.match(words)
    if not verb and not _CONDITION.match(words) and (subject := _OWN_SUBJECT.search(words)):
        verb = _JOINED_VERB.search(words, subject.start())
        if verb and _HISTORY.search(words, 0, verb.end()):
            verb = None
    return (kind_of(verb["verbs"]), words[verb.end() :]) if verb else ("", words)


def passive_kind(sentence: str) -> str:
    match = PASSIVE.search(sentence)
    if not match or _CONDITION.match(sentence) or _TIME_CLAUSE.search(sentence, 0, match.start()):
        return ""
    return kind_of(match["verbs"] or match[0])


def targets_in(sentence: str, listed: str) -> list[Target]:
    """Return the acts that a sentence changes.

    `listed` is what a lead-in above orders for the items of its list.
    """
    citations = find_citations(sentence)
    if not citations or not (first := _first_target(sentence, citations[0], listed)):
        return []
    targets = [first]
    for previous, citation in pairwise(citations):
        target = _next_target(sentence, previous, citation, targets)
        rest = sentence[citation.end : citation.end + CONTEXT].partition(";")[0]
        if target and not _KEPT.search(EXCEPTION.split(PASSIVE.split(rest)[0])[0]):
            targets.append(target)
    return targets


def kind_of(verbs: str) -> str:
    return next((kind for kind, verb in _VERBS.items() if re.search(verb, verbs.lower())), "annuls")


def _first_target(sentence: str, citation: Citation, listed: str) -> Target | None:
    """Return a sentence's first citation as a target, if the sentence changes that act."""
    kind, words = order_in(sentence[: citation.start])
    if not kind:
        passive = passive_kind(sentence)
        if passive:
            words = PASSIVE.split(_BEFORE_SUBJECT.split(words)[-1])[-1].removeprefix(" đối với ")
        if not _ITEM.match(words.lstrip()) or (not passive and _KEPT.search(sentence)):
            return None
        kind = passive
    if kind == "suspends":
        words = _BEFORE_SUSPENDED.sub("", words)
    other_words = PLACES.sub("", words)
    if _REFERENCE.search(other_words) or EXCEPTION.search(words):
        return None
    # "Bãi bỏ văn bản trái Hiến pháp" describes a power.
    if not (citation.number or citation.year) and len(other_words.split()) > 4:
        return None
    return Target(kind or listed, words, citation) if kind or listed else None


def _next_target(
    sentence: str, previous: Citation, citation: Citation, targets: Sequence[Target]
) -> Target | None:
    """Return a further citation as a target, if it is the next act of the list.

    It is none if it only stands in the title or history of the last target.
    """
    last = targets[-1]
    since = re.sub(r"\([^()]*\)", "", sentence[last.citation.end : citation.start])
    _, semicolon, clause = sentence[previous.end : citation.start].rpartition("; ")
    clause = clause.removeprefix("và ")
    if "|" in since or EXCEPTION.search(since, max(since.rfind(";"), 0)):
        return None
    if semicolon and (order := order_in(clause))[0]:
        return Target(*order, citation)
    if semicolon and _ITEM.match(clause) and not _REFERENCE.search(clause):
        return Target(last.kind, clause, citation)
    item = _NEXT_ITEM.search(clause)
    if not clause.endswith((", ", " và ")):
        for verb in list(_FURTHER_VERB.finditer(clause))[-1:]:
            kind, words = kind_of(verb["verbs"]), clause[verb.end() :]
            if verb["joined"] and kind != "amends" and _ITEM.match(words.lstrip()):
                return Target(kind, words, citation)
            if not item or (_PARTS.match(words) and item.start() > verb.end()):
                return None
    if not item or not (citation.number or citation.year):
        return None
    if previous is not last.citation and not _ends_title(since, previous, citation, targets):
        return None
    return Target(last.kind, clause[item.end() :], citation)


def _ends_title(since: str, named: Citation, citation: Citation, targets: Sequence[Target]) -> bool:
    """Return whether, in "A sửa đổi B và C", C is listed beside A rather than beside B."""
    last = targets[-1].citation
    apart = citation.start - named.end > SHORTEST_TITLE
    if _HISTORY.search(since):
        return apart or bool(citation.name)
    listed_before = bool(citation.day) and any(t.citation.number == named.number for t in targets)
    alike = citation.kind == last.kind
    return _is_later(citation, last) or (
        alike and (apart or listed_before or named.kind != last.kind)
    )


def _is_later(citation: Citation, other: Citation) -> bool:
    """Return whether a cited act is no older than another, whose title then cannot name it."""
    if citation.day and other.day:
        return citation.day >= other.day
    return (citation.year or 0) >= (other.year or 1)
