"""Puts a vote's result into words for the portal, its feeds and open data, and for news drafts.

A `Vote` is a published result, and `Declared` a live one from the sitting's bulletin.
"""

import re
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from hub.bulletin import Declared, Rated
from hub.catalogue import text
from hub.meeting.kinds import VoteKind
from hub.meeting.personnel.sheets import SheetMark
from hub.meeting.votes.descriptions import INCIDENTAL, ON_A_PART, Description
from hub.meeting.votes.matters import wording
from office.public.publishing.sessions.shapes import Session, Vote

ADOPTING = re.compile(r"(?i)^(biểu quyết )?(thông qua )?(dự thảo )?(?=\S)")


class ResultText(NamedTuple):
    """A result in words. Each part may be empty, except the title and the verdict."""

    title: str
    kind: str  # "Election, round 2"; empty if the edition does not know it
    verdict: str  # "Amendment adopted", "Elected", "Annulled"
    passed: bool | None  # None for a ballot on persons, and for a result that does not stand
    support: str  # "61/85 in favour"
    people: tuple[str, ...]  # those elected; if nobody was, or in a rating, everybody
    about: tuple[str, ...]  # the drafts or the item, unless the title names them
    notes: tuple[str, ...]

    @property
    def headline(self) -> str:
        """The verdict, with the kind of a ballot on persons or of a result that does not stand."""
        bare = self.passed is None and self.kind
        return f"{self.kind}: {self.verdict}" if bare else self.verdict

    @property
    def summary(self) -> str:
        """All but the title, as sentences."""
        figures = self.support or "; ".join(self.people)
        outcome = f"{self.headline} ({figures})" if figures else self.headline
        return " ".join(f"{part.rstrip('.')}." for part in (outcome, *self.about, *self.notes))

    @property
    def sentence(self) -> str:
        return f"“{self.title}”: {self.summary}"


def word_result(
    language: str, session: Session, vote: Vote | Declared, *, overturned: bool = False
) -> ResultText:
    """Put a published or a live result into words. It names only the items in `session`."""
    t, description = partial(text, language), vote.description
    outcome, in_favour, lines = _figures(vote)
    kind = word_kind(language, description)
    about = word_items(language, session, vote.title, description, _item(vote))
    if overturned or outcome in ("annulled", "replaced"):
        verdict = t(f"bulletin.outcome_{'overturned' if overturned else outcome}")
        return ResultText(vote.title, kind, verdict, None, "", (), about, ())
    notes: tuple[str, ...] = (t("words.partly_replaced"),) if vote.partly_replaced else ()
    if outcome == "counted":
        verdict, people = _ballot(language, lines, vote.base, description)
        return ResultText(vote.title, kind, verdict, None, "", people, about, notes)
    if description and description.kind in ON_A_PART:
        notes += (t("bulletin.only_a_part"),)
    passed, count = outcome == "passed", t("bulletin.in_favour", got=in_favour, base=vote.base)
    verdict = _verdict(language, description, passed=passed)
    return ResultText(vote.title, kind, verdict, passed, count, (), about, notes)


def word_kind(language: str, description: Description | None) -> str:
    """Name a vote's kind, with the round of an election that is past its first."""
    if description is None or description.kind is VoteKind.OTHER:
        return ""
    kind, number = text(language, f"bulletin.kind_{description.kind}"), round_of(description)
    return f"{kind}, {text(language, 'bulletin.round', number=number)}" if number > 1 else kind


def round_of(description: Description | None) -> int:
    """Return an election's round; 0 for another vote, or if its posts are in different rounds."""
    numbers = {line.round for line in description.lines} if description else set()
    return numbers.pop() if len(numbers) == 1 else 0


def word_items(
    language: str, session: Session, title: str, description: Description | None, item: str = ""
) -> tuple[str, ...]:
    """Name the drafts or the item of a vote, where its title does not."""
    kind, keys = (description.kind, description.items) if description else (None, (item,))
    items = (session.item_by_id[key] for key in keys if key in session.item_by_id)
    if kind in (*ON_A_PART, VoteKind.DRAFTS):
        return tuple(
            text(
                language,
                "bulletin.of_draft",
                number=entry.place,
                title=ADOPTING.sub("", entry.title),
            )
            for entry in items
        )
    return tuple(
        text(language, "bulletin.of_item", number=entry.place, title=entry.title)
        for entry in items
        if (kind in (None, VoteKind.OTHER, *INCIDENTAL) or not title)
        and wording(entry.title) != wording(title)
    )


def _item(vote: Vote | Declared) -> str:
    return "" if isinstance(vote, Declared) else vote.item


def _figures(vote: Vote | Declared) -> tuple[str, int, tuple[Rated, ...]]:
    if isinstance(vote, Declared):
        return vote.outcome, vote.tally.in_favour if vote.tally else 0, vote.lines
    if vote.passed is not None:
        return "passed" if vote.passed else "failed", vote.counts["for"], ()
    lines = (
        Rated(candidate.name, "", candidate.counts, candidate.outcome == "elected")
        for candidate in vote.candidates
    )
    return "counted", 0, tuple(lines)


def _verdict(language: str, description: Description | None, *, passed: bool) -> str:
    """Return the hall's verdict as a sentence writes it."""
    verdict = text(language, "words.adopted" if passed else "words.rejected")
    if description and description.kind is not VoteKind.OTHER:
        thing = text(language, f"words.decided_{description.kind}")
        verdict = text(language, "words.verdict", verdict=verdict, thing=thing)
    return verdict.capitalize()


def _ballot(
    language: str, lines: tuple[Rated, ...], base: int, description: Description | None
) -> tuple[str, tuple[str, ...]]:
    """Return the verdict of a ballot on persons, and a line for each person who is named."""
    if not any(SheetMark.CHOSEN in line.counts for line in lines):
        rated = (f"{line.name}: {', '.join(_marks(language, line))}" for line in lines)
        return text(language, "bulletin.outcome_counted"), tuple(rated)
    elected = any(line.elected for line in lines)
    people = tuple(
        text(language, "bulletin.chosen", who=who, got=line.counts[SheetMark.CHOSEN], base=base)
        for line, who in zip(lines, _candidates(language, lines, description), strict=True)
        if line.elected or not elected
    )
    verdict = "ballots.outcome.elected" if elected else "ballots.nobody_elected"
    return text(language, verdict), people


def _candidates(
    language: str, lines: tuple[Rated, ...], description: Description | None
) -> Iterator[str]:
    """Yield each name with the post stood for, and its round if the posts' rounds differ."""
    if not (description and description.lines):
        yield from (line.name for line in lines)
        return
    mixed = not round_of(description)
    for line, described in zip(lines, description.lines, strict=True):
        again = f", {text(language, 'bulletin.round', number=described.round)}" if mixed else ""
        yield f"{line.name}, {described.post}{again}"


def _marks(language: str, line: Rated) -> Iterator[str]:
    """Yield each choice on one person's line with its count, in words."""
    for mark, count in line.counts.items():
        yield f"{text(language, f'ballots.mark.{mark}').lower()} {count}"
