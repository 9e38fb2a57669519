"""The places in a session that a correction would change, and the replacements made so far."""

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import groupby, islice
from typing import NamedTuple

from msgspec import convert
from sqlalchemy import Connection, func, select

from office.decisions.record.transcripts.queries import Word, speech_texts
from office.decisions.record.transcripts.replacing.rules import (
    PUNCTUATION,
    Correction,
    Match,
    corrections_between,
    find_matches,
)
from office.decisions.record.transcripts.rules import text_of
from office.decisions.record.transcripts.tables import replacements, transcripts
from office.kit.fingerprints import fingerprint_of

CONTEXT = 8  # words on each side of a place
MAX_CHANGES, MAX_OFFERS, MAX_LISTED = 12, 6, 20


class Place(NamedTuple):
    """One occurrence of a phrase in a speech, with the words around it."""

    key: str  # changes with anything that the preview shows of the place
    speech: str
    confirmed: bool
    match: Match
    before: str
    old: str
    after: str


class Replacement(NamedTuple):
    """A batch that was applied, with its number of places and the first as an example."""

    batch: str
    at: int
    places: int
    example: Correction


class SessionText:
    def __init__(self, connection: Connection, session: int, speeches: Iterable[str]) -> None:
        texts = speech_texts(connection, session)
        self._words = {id: texts[id].text.split() for id in speeches if id in texts}
        self._confirmed = {id for id, text in texts.items() if text.confirmed}

    def count(self, correction: Correction) -> int:
        return sum(1 for words in self._words.values() for _ in find_matches(words, correction))

    def needs_accents(self, correction: Correction) -> bool:
        """Return whether a phrase was typed without accents and is found nowhere like that."""
        return correction.old.strip(PUNCTUATION).isascii() and not self.count(correction)

    def places(self, correction: Correction) -> list[Place]:
        """Return the places in the order of speaking, those in confirmed speeches last."""
        ignore_accents = self.needs_accents(correction)
        places: list[Place] = []
        for speech in sorted(self._words, key=self._confirmed.__contains__):
            matches = find_matches(self._words[speech], correction, ignore_accents=ignore_accents)
            places += self._in_context(speech, matches)
        return places

    def _in_context(self, speech: str, matches: Iterable[Match]) -> Iterator[Place]:
        words, confirmed = self._words[speech], speech in self._confirmed
        contexts = {
            match: (
                " ".join(words[max(0, match.start - CONTEXT) : match.start]),
                " ".join(words[match.start : match.end]),
                " ".join(words[match.end : match.end + CONTEXT]),
            )
            for match in matches
        }
        repeats = Counter(contexts.values())
        for match, shown in contexts.items():
            # A sentence that is said twice has only its position to tell it apart.
            position = match.start if repeats[shown] > 1 else None
            key = fingerprint_of((speech, confirmed, shown, position, match.new))
            yield Place(key, speech, confirmed, match, *shown)

    def offers(self, edits: Iterable[tuple[str, str]]) -> list[Correction]:
        """Return the corrections in edited passages that would change other places too.

        `edits` has each passage's text before and after. The page offers to repeat the results.
        """
        changes = (change for edit in edits for change in corrections_between(*edit))
        offers = []
        for candidates in islice(changes, MAX_CHANGES):
            most = 0
            for candidate in candidates:
                if (count := self.count(candidate)) > most:
                    offers.append(candidate)
                    most = count
        return list(dict.fromkeys(offers))[:MAX_OFFERS]


def recent_replacements(
    connection: Connection, session: int, speeches: Iterable[str], person: str
) -> list[Replacement]:
    """Return a person's replacements, the latest first."""
    batches = (
        select(func.min(replacements.c.id).label("first"), func.count().label("places"))
        .join_from(replacements, transcripts)
        .where(transcripts.c.session == session, transcripts.c.speech.in_(list(speeches)))
        .where(replacements.c.person == person)
        .group_by(replacements.c.batch)
        .subquery()
    )
    query = select(replacements, batches.c.places).join_from(
        replacements, batches, batches.c.first == replacements.c.id
    )
    return [
        Replacement(
            row.batch,
            row.at,
            row.places,
            Correction(_phrase(row.old_words), _phrase(row.new_words)),
        )
        for row in connection.execute(query.order_by(replacements.c.id.desc()).limit(MAX_LISTED))
    ]


def _phrase(stored_words: object) -> str:
    """Return the text of stored words, without the punctuation around it."""
    return text_of(convert(stored_words, list[Word])).strip(PUNCTUATION)


def by_speech(places: Iterable[Place]) -> dict[str, list[Place]]:
    """Group places by speech. Those of one speech must be consecutive."""
    return {speech: list(group) for speech, group in groupby(places, lambda place: place.speech)}
