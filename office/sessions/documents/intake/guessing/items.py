"""Finds the items of an agenda that a document may belong to, by the rare words they share."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import pairwise
from math import log, sqrt
from pathlib import PurePosixPath
from typing import NamedTuple

from hub.meeting.kinds import ItemKind
from office.kit.tabular.words import normalize_text, unbracketed
from office.kit.text import capfirst
from office.sessions.documents.intake.guessing.heading import Heading, number_in
from office.sessions.documents.rules import Kind

OFFERED = 3
LEAST, ENOUGH, LEAD = 0.12, 0.45, 1.3  # to be offered; to be sure; over the next best
UNSUITED = 0.7
_EMPTY = re.compile(
    r"\b(?:thong qua|du thao|nghi quyet|to trinh|bao cao|quy dinh|ve viec|tren dia ban|tom tat"
    r"|hoi dong nhan dan|uy ban nhan dan|hdnd|ubnd|ve|va|cua|cac|tinh(?! hinh))\b"
)
_DECIDING = {ItemKind.VOTE, ItemKind.DRAFT_RESOLUTION, ItemKind.SUBMISSION}
_SUITED = {
    Kind.DRAFT_RESOLUTION: _DECIDING,
    Kind.RESOLUTION: _DECIDING,
    Kind.SUBMISSION: _DECIDING,
    Kind.APPRAISAL: _DECIDING,
    Kind.VERIFICATION: _DECIDING | {ItemKind.APPRAISAL_REPORT},
    Kind.REPORT: {ItemKind.REPORT},
}


class Point(NamedTuple):
    id: str
    number: int
    title: str
    kind: str

    @property
    def subject(self) -> str:
        """The title without the words that half of an agenda begins with."""
        return capfirst(re.sub(r"(?i)^(?:biểu quyết )?thông qua dự thảo ", "", self.title))


class Offer(NamedTuple):
    """A proposed item, or "" for the whole session, with the catalogue key and values of the
    reason.
    """

    item: str
    why: str
    values: dict[str, object]
    sure: bool = False


def offers(
    heading: Heading, name: str, agenda: Sequence[Point], numbers: Mapping[str, str], placed: str
) -> list[Offer]:
    """Return the likeliest items, the best first.

    `numbers` gives the item of each filed document's number, `placed` the item that the path names.
    """
    results = _by_words(heading, name, agenda)
    cited = number_in(heading.attached_to)
    if cited and cited in numbers:
        results.insert(
            0, Offer(numbers[cited], "intake.why_attached", {"number": cited}, sure=True)
        )
    if heading.kind.value is Kind.PROGRAMME and "ky hop" in normalize_text(heading.title.value):
        results.insert(0, Offer("", "intake.why_programme", {}, sure=True))
    if placed:
        # The sender may count the items differently, so the words have to agree.
        agreed = bool(results) and results[0].item == placed
        results.insert(0, Offer(placed, "intake.why_path", {}, agreed))
    firsts = {offer.item: offer for offer in reversed(results)}
    return [offer for offer in results if firsts[offer.item] is offer][:OFFERED]


def item_in_path(path: str, agenda: Sequence[Point]) -> str:
    """Return the item that a file's path names: "Mục 12", or a folder called like it."""
    named = re.findall(r"\bmuc ?(?:so )?(\d{1,3})\b", normalize_text(path.replace("_", " ")))
    if named:
        return next((point.id for point in agenda if point.number == int(named[-1])), "")
    folder = PurePosixPath(path).parent.name.replace("_", " ")
    ranked = _ranked([folder.lstrip("0123456789")], agenda, None) if folder else []
    return ranked[0][1].id if _is_clear(ranked) else ""


def terms_of(words: str) -> set[str]:
    """Return a text's meaningful syllables and their pairs. Most Vietnamese words have two."""
    syllables = _EMPTY.sub(" ", normalize_text(words)).split()
    return {*syllables, *map(" ".join, pairwise(syllables))}


def _by_words(heading: Heading, name: str, agenda: Sequence[Point]) -> list[Offer]:
    kind, title = heading.kind.value, heading.title.value
    texts = [f"{title} {heading.attached_to}", title, re.sub(r"_|\.\w+$", " ", unbracketed(name))]
    if kind is Kind.VERIFICATION:
        texts.append(f"thẩm tra {heading.body.value} {title}")
    ranked = _ranked(texts, agenda, _SUITED.get(kind))
    likely = [point for share, point in ranked if share >= max(LEAST, ranked[0][0] / 3)]
    return [_offer(point, title, _is_clear(ranked) and not at) for at, point in enumerate(likely)]


def _ranked(
    texts: Sequence[str], agenda: Sequence[Point], suited: set[ItemKind] | None
) -> list[tuple[float, Point]]:
    """Return the items most like any of the texts, with their scores.

    An unsuited kind scores less.
    """
    asked, points = (
        [terms_of(value) for value in texts],
        {point: terms_of(point.title) for point in agenda},
    )
    spread = Counter(term for terms in points.values() for term in terms)

    def score(point: Point) -> float:
        best = max(_cosine(terms, points[point], spread, len(agenda)) for terms in asked)
        return best * (1 if not suited or point.kind in {*suited, ItemKind.OTHER} else UNSUITED)

    return sorted(((score(point), point) for point in agenda), key=lambda entry: -entry[0])[
        :OFFERED
    ]


def _is_clear(ranked: Sequence[tuple[float, Point]]) -> bool:
    best, second = [*(share for share, _ in ranked), 0.0, 0.0][:2]
    return best >= ENOUGH and best >= LEAD * second


def _offer(point: Point, title: str, sure: bool) -> Offer:
    count = len(set(normalize_text(title).split()) & set(normalize_text(point.title).split()))
    reason = "intake.why_words" if count else "intake.why_name"
    return Offer(point.id, reason, {"count": count}, sure)


def _cosine(first: set[str], other: set[str], spread: Counter[str], items: int) -> float:
    """Return the similarity of two sets of terms. Terms that few items have weigh more."""

    def weight(terms: set[str]) -> float:
        return sum(log(1 + items / (spread[term] or 1)) for term in terms)

    if len(first & other) < 2:  # without its diacritics, a lone syllable may mean anything
        return 0.0
    return weight(first & other) / sqrt(weight(first) * weight(other))
