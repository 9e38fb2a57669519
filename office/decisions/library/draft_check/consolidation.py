"""An act's text with amendments worked in. It remembers where that was not possible.

`annex` numbers the attached documents, and is 0 for the act itself.
"""

from collections.abc import Sequence
from copy import copy
from typing import NamedTuple, Self

from office.decisions.library.draft_check.amendments import Amendment
from office.decisions.library.sections import Section, section_anchor
from office.decisions.record.resolutions.text.amendments import Amending, Doubt
from office.decisions.record.resolutions.text.fragments import (
    Fragment,
    mark_in,
    paragraph,
    units_of,
)
from office.decisions.record.resolutions.text.orders import Order, Verb
from office.sessions.documents.compare.clauses import Place


class _Unapplied(NamedTuple):
    """A change that could not be worked in. `source` is the number of the amending act."""

    annex: int
    place: Place
    source: str


def contains(outer: Place, inner: Place) -> bool:
    """Return whether `inner` is the place `outer` or lies within it."""
    return inner[: outer.level] == outer[: outer.level]


def overlaps(first: Place, second: Place) -> bool:
    return contains(first, second) or contains(second, first)


class ActText:
    """An act's articles, to which amendments can be applied.

    Only the articles that are asked for are parsed, because a law has hundreds.
    """

    def __init__(self, sections: Sequence[Section]) -> None:
        self._articles: dict[tuple[int, str], list[str]] = {}
        self._anchors: dict[tuple[int, str], str] = {}
        self._unapplied: list[_Unapplied] = []
        for position, section in enumerate(sections):
            if section.article:
                key = section.annex, section.article
                self._articles[key] = self._articles.get(key, []) + section.paragraphs
                self._anchors.setdefault(key, section_anchor(position))
        self._annexes = sorted({annex for annex, _ in self._articles})
        opening = " ".join(self._articles.get((0, "1"), [])[:2])
        # An imported file often ends at the signature, without the regulation that it issues.
        self.lacks_regulation = self._annexes == [0] and "ban hành kèm theo" in opening.lower()

    def __bool__(self) -> bool:
        return bool(self._articles)

    def amended(self, amendments: Sequence[Amendment], source: str) -> Self:
        """Return the text after the amendments of the act with the number `source`."""
        text = copy(self)
        text._articles, text._unapplied = dict(self._articles), list(self._unapplied)
        for amendment in amendments:
            text._apply(amendment, source)
        return text

    def annex_of(self, place: Place, attached: bool) -> int:
        """Return the annex in which a cited place lies, or 0 for the act itself.

        Drafts often cite a regulation's article as the act's, so this takes the part that has the
        place.
        """
        annexes = [annex for annex in self._annexes if annex or not attached]
        if not annexes:
            return int(self.lacks_regulation)
        for level in range(place.level, 0, -1):
            for annex in annexes:
                if self.wording(annex, Place(*place[:level])):
                    return annex
        return annexes[-1]

    def is_repeated(self, article: str) -> bool:
        """Whether both the act and an attached regulation have an article with this number."""
        return sum((annex, article) in self._articles for annex in self._annexes) > 1

    def anchor(self, annex: int, place: Place) -> str:
        """Return the anchor of a place's article on the act's page, or "" if it has none."""
        return self._anchors.get((annex, place.article), "")

    def wording(self, annex: int, place: Place) -> str:
        """Return the text of a place with all below it, or "" if it is not found."""
        fragments = self._fragments(annex, place.article)
        units = units_of(fragments)
        return "\n".join(
            fragment.text for fragment in fragments if contains(place, units[fragment.key].place)
        )

    def unapplied(self, annex: int, place: Place) -> list[str]:
        """Return the acts whose changes to a place are not worked in."""
        sources = (
            change.source
            for change in self._unapplied
            if not change.place.level or (change.annex == annex and overlaps(change.place, place))
        )
        return list(dict.fromkeys(sources))

    def has(self, annex: int, place: Place) -> bool | None:
        """Return whether the act has a place, or None if its text does not tell."""
        if self.wording(annex, place):
            return True
        if not self or self.lacks_regulation or self.unapplied(annex, place):
            return None
        # Older acts number their units "1)", "a." or "2.1", or run them into one paragraph.
        words = " ".join(self._articles.get((annex, place.article), [])).split()[2:]
        if place.clause and self.wording(annex, Place(*place[:2])):
            words = self.wording(annex, Place(*place[:2])).split()
        number = place.own
        marks = {number + mark for mark in (".", ")", "/", "-", *([""] if "." in number else []))}
        return None if marks.intersection(words) else False

    def _fragments(self, annex: int, article: str) -> list[Fragment]:
        """Return an article's paragraphs in the form that `Amending` edits, keyed by position."""
        paragraphs = self._articles.get((annex, article), [])
        return [Fragment(str(index), paragraph(text)) for index, text in enumerate(paragraphs)]

    def _apply(self, amendment: Amendment, source: str) -> None:
        """Work an amendment into the text, or record it as unapplied."""
        place, order = amendment.place, amendment.order
        annex = self.annex_of(place, amendment.attached)
        paragraphs = self._carry_out(annex, order) if order else None
        if order is None or paragraphs is None:
            self._unapplied.append(_Unapplied(annex, place, source))
            return
        self._articles[annex, place.article] = paragraphs
        if order.verb in (Verb.REWRITE, Verb.REMOVE):  # what came before no longer matters
            self._unapplied = [
                change
                for change in self._unapplied
                if change.annex != annex or not contains(place, change.place)
            ]

    def _carry_out(self, annex: int, order: Order) -> list[str] | None:
        """Return an article's paragraphs after an order, or None if the result is in doubt."""
        place = order.place
        if order.verb is Verb.ADD and self.wording(annex, place):
            return None  # the units after it may be renumbered
        if order.verb is Verb.ADD and place.level == 1:
            heading = "" if mark_in(order.new)[0] == 1 else f"Điều {place.article}.\n"
            return (heading + order.new).split("\n")
        article = Amending(self._fragments(annex, place.article), literal=True)
        try:
            article.carry_out(order, "new")
        except Doubt:
            return None
        return [line for fragment in article.fragments for line in fragment.text.split("\n")]
