"""Judges whether other words for a line of the record still say the same.

A specific token is a figure, a name or a negation.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from enum import IntEnum, auto

from office.kit.tabular.words import canonical_words
from office.papers.paperwork.facts import Fact, RecordBlock, Rule, facts_in
from office.papers.paperwork.tokens import (
    BLANK,
    NEGATIONS,
    Token,
    find_run,
    keys_of,
    people_in,
    tokenize,
)
from office.text.official.document import Table
from office.text.official.inline_styles import display_block

# The words that say what a figure counts, and what came of a vote.
_COUNTED = frozenset(
    canonical_words("tán thuận chống trắng lệ vắng mặt thông đạt trúng bác hủy thiếu đủ").split()
)
_LIST_WORDS = frozenset(canonical_words("và hoặc cùng").split())
# Words that follow a name or a figure without being a part of it.
_FILLERS = frozenset(canonical_words("đã sẽ đang vừa cũng xin trân kính là có được để nay").split())
# Words before a name that leave it the same person or body.
_TITLES = frozenset(
    map(
        canonical_words,
        ["ông", "bà", "ông bà", "đồng chí", "quý", "giám đốc", "chủ tịch", "lãnh đạo"],
    )
)
_ARTICLE = re.compile(r"^Điều \d+\w?[.:]?\s*")
_DECISIVE = NEGATIONS | {"phó"}
_ASSIGNING = re.compile(
    r"(?<!theo )(?<!xét )(?<!được )"
    r"\b(giao|yêu cầu|đề nghị|phân công|kiến nghị|chủ trì|trách nhiệm|phải)\b(?! của| thông\b)",
    re.IGNORECASE,
)
_ASSIGNEE = re.compile(
    r"\b(?:(?:Sở|Ban|Phòng|Cục|Tổ|[Ôô]ng|[Bb]à|[Đđ]ồng chí) \w|UBND|(?:Ủy|Uỷ) ban|Văn phòng|Công an"
    r"|Chi cục|Trung tâm|Thanh tra|Giám đốc|Chủ tịch|Bệnh viện|Bảo hiểm|Kho bạc|Tòa án|Viện)"
)
_OPENS_WITH_TASK = re.compile(r"(?i)(?:^\W*|^\w{1,4}[.)] |[.;:] )(?:giao|phân công)\b(?! thông)")


class Severity(IntEnum):
    """What a difference from the record needs before the paper is submitted, the least first."""

    WORDING = auto()  # nothing
    UNCLEAR = auto()  # somebody says that it changes no fact
    WORK = auto()  # somebody says whether it is a task
    VOTED = auto()  # a reason
    CHANGED = auto()  # the record's words, or a change of the record
    FIXED = auto()  # the record's words


def gives_work(line: str, *, recommends: bool = False) -> bool:
    """Return whether a line seems to tell a body or a person to do something.

    In a paper that `recommends`, only an outright assignment counts.
    """
    asks = not recommends and _ASSIGNING.search(line) and _ASSIGNEE.search(line)
    return bool(asks or _OPENS_WITH_TASK.search(line))


def kinds_named(line: str) -> set[str]:
    """Return what a line names: some of date, time, number, body and person."""
    kinds = {token.kind for token in tokenize(line)} & {"date", "time", "number"}
    found = {"body": _ASSIGNEE.search(line), "person": people_in(line)}
    return kinds | {kind for kind, is_named in found.items() if is_named}


def keeps_counts(recorded: str, written: str) -> bool:
    """Return whether a line keeps its people, and its figures, choices and negations in order."""
    return _counts(recorded) == _counts(written) and people_in(recorded) <= people_in(written)


def keeps_verdict(voted: str, written: str) -> bool:
    """Return whether a reworded voted line still decides the same way, on the same post."""
    if not (voted and written):
        return True
    if _opens_with_negation(voted) != _opens_with_negation(written):
        return False
    if not people_in(voted, addressed=True):
        return True
    was, now = Counter(keys_of(voted)), Counter(keys_of(written))
    names = {token.key for token in tokenize(voted) if token.kind == "name"}
    return all(now[name] for name in names) and all(was[key] == now[key] for key in _DECISIVE)


def _opens_with_negation(line: str) -> bool:
    words = keys_of(_ARTICLE.sub("", line))
    return bool(words) and words[0] in NEGATIONS


def _counts(line: str) -> list[str]:
    """Return a line's figures, dates, hours, negations and words for a vote's outcome."""
    return [
        token.key
        for token in tokenize(line)
        if token.kind in ("number", "date", "time") or token.key in _COUNTED | NEGATIONS
    ]


def judge(lines: Sequence[RecordBlock], written: str, quoted: Iterable[str]) -> Severity:
    """Return how serious it is that `written` stands for these lines. It is empty if removed."""
    recorded, rule = "\n".join(line.text for line in lines), max(line.rule for line in lines)
    if rule is Rule.VOTED:
        is_kept = people_in(recorded) <= people_in(written) and keeps_verdict(recorded, written)
        return Severity.VOTED if is_kept else Severity.FIXED
    if keys_of(recorded) == keys_of(written):
        return Severity.WORDING
    has_table = any(isinstance(display_block(line.block), Table) for line in lines)
    if has_table and rule is Rule.COUNT:
        return Severity.FIXED
    if rule is Rule.TASK or (has_table and rule is Rule.RECORD):
        return Severity.CHANGED
    if rule is Rule.COUNT and not keeps_counts(recorded, written):
        return Severity.FIXED
    severity = max(_Rewording(lines, written, list(quoted)).findings(), default=Severity.WORDING)
    return Severity.FIXED if (rule, severity) == (Rule.COUNT, Severity.CHANGED) else severity


def words_in_place_of(words: str, recorded: str, written: str) -> str | None:
    """Return what `written` has where `recorded` had `words`.

    Return None if `recorded` lacks those words, or they are unchanged.
    """
    old, new, run = keys_of(recorded), tokenize(written), keys_of(words)
    start = find_run(old, run)
    if start is None:
        return None
    keys = [token.key for token in new]
    places = _kept_places(old, keys)
    before = max((to for at, to in places.items() if at < start), default=-1)
    after = min((to for at, to in places.items() if at >= start + len(run)), default=len(new))
    if keys[before + 1 : after] == run:
        return None
    return written[new[before + 1].start : new[after - 1].end] if after > before + 1 else ""


def _kept_places(old: Sequence[str], new: Sequence[str]) -> dict[int, int]:
    runs = SequenceMatcher(None, old, new, autojunk=len(old) > 2000).get_matching_blocks()
    return {a + step: b + step for a, b, size in runs for step in range(size)}


class _Rewording:
    """The word-by-word difference between lines of the record and what was written for them."""

    def __init__(self, lines: Sequence[RecordBlock], written: str, quoted: list[str]) -> None:
        self.old: list[Token] = []
        self.facts: list[Fact] = []
        for line in lines:
            tokens, offset = tokenize(line.text), len(self.old)
            line_facts = facts_in(line, tokens, quoted)
            self.facts += [
                Fact(start + offset, end + offset, exact) for start, end, exact in line_facts
            ]
            self.old += tokens
        self.is_text = all(line.rule is Rule.TEXT for line in lines)
        self.recorded = " ".join(line.text for line in lines)
        self.written = written
        self.new = tokenize(written)
        self.old_keys = [token.key for token in self.old]
        self.new_keys = [token.key for token in self.new]

    def findings(self) -> Iterator[Severity]:
        """Yield a severity for each changed stretch of words, and for each fact that it touches."""
        is_reordered = self._keeps_all_facts()
        matcher = SequenceMatcher(None, self.old_keys, self.new_keys, len(self.old) > 2000)
        for how, a, b, c, d in matcher.get_opcodes():
            if how == "equal" or (how == "insert" and " ".join(self.new_keys[c:d]) in _TITLES):
                continue
            if set(self.old_keys[a:b]) == {BLANK}:
                continue  # it was left to be filled in
            touched = [fact for fact in self.facts if fact.start < b and a < fact.end]
            if touched and is_reordered:
                yield Severity.UNCLEAR
            else:
                yield from (self._judge_fact(fact, a, b, self.new[c:d]) for fact in touched)
                yield self._judge_wording(a, b, c, d)

    def _keeps_all_facts(self) -> bool:
        """Return whether each fact is still there whole, and those of one kind in their order."""
        searched: dict[str, int] = {}
        for fact in sorted(set(self.facts)):
            kind = self.old[fact.start].kind if fact.end > fact.start else ""
            run = self.old_keys[fact.start : fact.end]
            at = find_run(self.new_keys, run, searched.get(kind, 0))
            if at is None:
                return False
            searched[kind] = at
        return True

    def _judge_fact(self, fact: Fact, a: int, b: int, added: list[Token]) -> Severity:
        """Judge the replacement of the tokens from `a` to `b`, which touches a fact."""
        adds_specific = any(token.is_specific for token in added)
        if self.is_text:  # a proposed text may leave a fact out, but not give another
            is_inside = bool(added) and fact.start <= a and b <= fact.end
            is_inside &= b - a < fact.end - fact.start
            is_other = fact.exact and (adds_specific or is_inside)
            return Severity.CHANGED if is_other else Severity.UNCLEAR
        # A name's second word is mostly in lower case: "Sở Tài chính".
        follows_name = a > fact.start and self.old[a - 1].kind == "name" and b > a
        removed = self.old[max(a, fact.start) : min(b, fact.end)]
        matters = adds_specific or follows_name or any(token.is_specific for token in removed)
        return Severity.CHANGED if fact.exact or matters else Severity.UNCLEAR

    def _judge_wording(self, a: int, b: int, c: int, d: int) -> Severity:
        """Judge the replacement of the old tokens `a:b` by the new `c:d`, apart from the facts."""
        removed, added = self.old[a:b], self.new[c:d]
        words = self.written[added[0].start : added[-1].end] if added else ""
        novel = [token for token in added if token.is_specific and token.key not in self.old_keys]
        follows_fact = bool(added) and any(fact.exact and fact.end == a for fact in self.facts)
        precedes_fact = any(fact.exact and fact.start == b for fact in self.facts)
        appends = novel and follows_fact and (added[0].key in _LIST_WORDS or added[0].is_specific)
        prepends = novel and precedes_fact and added[-1].key in _LIST_WORDS
        if appends or prepends:  # it lengthens a name, a figure or a list
            return Severity.UNCLEAR if self.is_text else Severity.CHANGED
        if gives_work(words) or (_ASSIGNEE.search(words) and novel and gives_work(self.written)):
            return Severity.WORK
        if self.is_text and not self.facts:
            return Severity.WORDING
        negates = any(token.key in NEGATIONS for token in (*removed, *added))
        drops_figure = not self.is_text and any(token.kind == "number" for token in removed)
        extends_fact = follows_fact and not (removed or self.is_text or added[0].key in _FILLERS)
        is_unclear = negates or drops_figure or extends_fact or bool(novel)
        return Severity.UNCLEAR if is_unclear else Severity.WORDING
