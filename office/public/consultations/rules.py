"""Splits a draft into the parts that take comments, and says what became of each."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum, auto
from itertools import count

from msgspec import Struct

from hub.meeting.rules.time_limits import usual_days
from office.decisions.record.resolutions.text.fragments import ENACTED, Fragment, tidy, units_of
from office.sessions.documents.compare.clauses import MARKS
from office.sessions.documents.compare.rules import merged_words
from office.text.official.document import Block, Official, Paragraph, Style

USUAL_DAYS = usual_days("consultation")
_LEAST_LIKENESS = 0.4
GENERAL = "general"  # the key of comments on the whole draft
_ANNEX_LABEL = re.compile(r"phụ lục(?: số)?(?: [\dIVX]+)?[.:]?", re.IGNORECASE)
_RECIPIENTS = "Nơi nhận:"  # some drafts are signed below their annex
_ANNEX_TITLE = re.compile(r"PHỤ LỤC\b|QUY (ĐỊNH|CHẾ)$")


class State(StrEnum):
    """Only an approved comment is public."""

    WAITING = auto()
    APPROVED = auto()
    REJECTED = auto()
    ERASED = auto()


class Verdict(StrEnum):
    """How the drafter answers a comment: accepted, partly accepted, or only explained."""

    ACCEPTED = auto()
    PARTLY = auto()
    EXPLAINED = auto()


class Part(Struct, frozen=True):
    """An article or an annex. Without a key it is the text between them, such as the bases."""

    key: str
    blocks: tuple[Block, ...] = ()
    article: str = ""
    annex: bool = False

    @property
    def lines(self) -> list[str]:
        return [Fragment("", block).text for block in self.blocks]

    @property
    def wording(self) -> str:
        """Its words without its number, and without the marks of a table or of the text's end."""
        lines = (line for line in self.lines if not _ANNEX_LABEL.fullmatch(line))
        words = tidy(" ".join(lines).replace("|", " ").replace("./.", "."))
        return words[mark.end() :] if (mark := MARKS[0].match(words)) else words

    @property
    def heading(self) -> str:
        """Its first line without the number."""
        return Part("", self.blocks[:1]).wording.lower().rstrip(".:")


class Fate(Struct, frozen=True):
    """What became of a part: unchanged, renumbered, changed or dropped."""

    kind: str
    old: Part
    new: Part | None

    @property
    def words(self) -> list[tuple[str, str]]:
        """Both wordings in one, as stretches that are "removed", "added" or kept ("")."""
        return merged_words(self.old.wording, self.new.wording if self.new else "")


WHOLE_DRAFT = Part(GENERAL)


def split(fragments: Sequence[Fragment]) -> list[Part]:
    """Return a text's parts in order. An article's key is its number, unless that came before."""
    parts: list[Part] = []
    others = count(1)
    for article, run in _runs(fragments):
        annex = run[0].annex
        if article and not annex and all(part.key != article for part in parts):
            key = article
        elif article or (annex and _is_annex(run)):
            key = f"part-{next(others)}"
        else:
            key = ""
        parts.append(Part(key, tuple(fragment.block for fragment in run), article, annex))
    return parts


def _runs(fragments: Sequence[Fragment]) -> Iterator[tuple[str, list[Fragment]]]:
    """Yield the consecutive fragments of each article or annex, after the article's number."""
    units = units_of(fragments)
    article, run = "", list[Fragment]()
    for fragment in fragments:
        unit = units[fragment.key]
        if article and len(run) == 1 and _is_title(run[0]) and ENACTED.match(fragment.text):
            run.append(fragment)  # the enacting clause is the whole of the last article
            continue
        begins = unit.level == 1 or _begins_annex(fragment, run)
        if run and (begins or unit.place.article != article or fragment.annex != run[0].annex):
            yield article, run
            run = []
        article = unit.place.article
        run.append(fragment)
    if run:
        yield article, run


def _begins_annex(fragment: Fragment, before: Sequence[Fragment]) -> bool:
    """Return whether a fragment is an annex's label, its title, or the signature below it.

    A title that follows a label begins nothing new.
    """
    labelled = before and _ANNEX_LABEL.fullmatch(before[-1].text)
    titled = _ANNEX_TITLE.match(fragment.text) and not labelled
    signed = fragment.text.startswith(_RECIPIENTS)
    return fragment.annex and bool(titled or signed or _ANNEX_LABEL.fullmatch(fragment.text))


def _is_annex(run: Sequence[Fragment]) -> bool:
    """Return whether a group is a real annex, and not only headings or the list of recipients."""
    return not (run[0].text.startswith(_RECIPIENTS) or all(map(_is_heading, run)))


def _is_title(fragment: Fragment) -> bool:
    return isinstance(fragment.block, Paragraph) and fragment.block.style is Style.HEADING


def _is_heading(fragment: Fragment) -> bool:
    """Return whether a fragment is centred, in brackets, or a chapter's heading."""
    centred = isinstance(fragment.block, Paragraph) and fragment.block.style is Style.CENTRED
    return centred or fragment.text.startswith(("(", "Chương "))


def adopted_parts(paper: Official) -> list[Part]:
    """Split an adopted resolution and its annexes into parts, in the same way as a draft."""
    blocks = [(block, False) for block in paper.blocks]
    for annex in paper.annexes:
        heads = (Paragraph(words, Style.CENTRED) for words in ("Phụ lục", annex.title))
        blocks += [(block, True) for block in (*heads, *annex.blocks)]
    return split([Fragment(str(at), *both) for at, both in enumerate(blocks)])


def propose_pairs(draft: Sequence[Part], adopted: Sequence[Part]) -> dict[str, str]:
    """Pair the parts' keys by heading and wording, in any order, the likeliest first."""
    old, new = _weighed_words(draft), _weighed_words(adopted)
    scored = [
        (_likeness(words, others) + (heading == other != ""), old_key == new_key, old_key, new_key)
        for old_key, heading, words in old
        for new_key, other, others in new
    ]
    pairs: dict[str, str] = {}
    for score, _, old_key, new_key in sorted(scored, reverse=True):
        if score >= _LEAST_LIKENESS and old_key not in pairs and new_key not in pairs.values():
            pairs[old_key] = new_key
    return pairs


def _weighed_words(parts: Sequence[Part]) -> list[tuple[str, str, dict[str, float]]]:
    """Return each part's key, heading and words. A word that several parts share weighs little."""
    words = [(part, set(re.findall(r"\w+", part.wording.lower()))) for part in parts if part.key]
    uses = Counter(word for _, vocabulary in words for word in vocabulary)
    return [
        (part.key, part.heading, {word: 1 / uses[word] ** 2 for word in sorted(vocabulary)})
        for part, vocabulary in words
    ]


def _likeness(first: Mapping[str, float], second: Mapping[str, float]) -> float:
    """Return the share of two parts' word weights that they have in common, from 0 to 1."""
    shared = sum(first[word] + second[word] for word in first if word in second)
    return shared / (sum(first.values()) + sum(second.values()) or 1)


def fates(
    draft: Sequence[Part], adopted: Sequence[Part], pairs: Mapping[str, str]
) -> dict[str, Fate]:
    """Return by key what became of each part of a draft. `pairs` gives its adopted part's key."""
    new = {part.key: part for part in adopted if part.key}
    return {part.key: _fate(part, new.get(pairs.get(part.key, ""))) for part in draft if part.key}


def _fate(old: Part, new: Part | None) -> Fate:
    if new is None:
        return Fate("dropped", old, new)
    if new.wording != old.wording:
        return Fate("changed", old, new)
    return Fate("unchanged" if new.article == old.article else "renumbered", old, new)
