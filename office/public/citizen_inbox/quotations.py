"""Finds the sentences of a summary that repeat its sender's own words, and takes them out.

A summary is the text under which staff entered what a citizen sent: a report's title and text, a
petition's text, or a question's wording. The forms propose the citizen's words for it.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from itertools import pairwise

from sqlalchemy import Connection, Table, select

from hub.catalogue import LANGUAGES, text
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.casework.feedback.rules import Step
from office.casework.feedback.tables import Reporter, cases, steps
from office.casework.petitions.tables import petitions
from office.kit.changes import history
from office.public.citizen_inbox import origins
from office.public.citizen_inbox.matters import Matter
from office.public.submissions import store
from office.public.voter_questions.tables import texts as question_texts
from office.text.privacy.redaction import MASK

_FEWEST_PAIRS = 4  # anybody may have written a shorter sentence
_LEAST_SHARED = 0.7  # of a sentence's pairs of words, since a clerk may have corrected it
_SENTENCE = re.compile(r"\S.*?(?:[.!?]+(?=\s|$)|$)", re.MULTILINE)
_MASKS = re.compile(rf"{re.escape(MASK)}(?: +{re.escape(MASK)})+")

type _Pairs = set[tuple[str, str]]


class Quotations:
    """Some sentences, which it recognises again when they are shortened or partly masked."""

    def __init__(self, sentences: Collection[str] = (), *, shared: Iterable[str] = ()) -> None:
        """`shared` are other people's texts. A sentence that they have too is not taken out."""
        self.sentences = set(sentences)
        self._pairs = _pairs_of(sentences)
        self._shared = _pairs_of(shared)

    def __contains__(self, sentence: str) -> bool:
        return _repeats(sentence, self._pairs) and not _repeats(sentence, self._shared)

    def remove_from(self, words: str) -> str:
        """Return a text without these sentences. If nothing is left, return a note that says so."""
        if not self.sentences:
            return words
        left = _SENTENCE.sub(lambda found: MASK if found[0] in self else found[0], words)
        if left == words:
            return words
        if re.search(r"\w", left):
            return _MASKS.sub(MASK, left)
        return text(LANGUAGES[0], "citizen_inbox.words_removed")


def quotations_of(
    connection: Connection,
    settings: Settings,
    matter: Matter,
    submission: int | None,
    reporter: Reporter | None,
    words: str,
) -> Quotations:
    """Return the sentences of a sender's own summaries that repeat their `words`.

    Nothing else is compared: anybody could join a report and paste its summary or its answer.
    """
    own_cases = {reporter.feedback} if reporter and reporter.decides else set()
    own_petitions = {
        id
        for id in matter.petitions
        for sent in [origins.of_petition(connection, id)]
        if submission in sent.submissions or not own_cases.isdisjoint(sent.cases)
    }
    summaries = [
        *_wordings(connection, cases, own_cases, "title", "text", "village"),
        *_wordings(connection, petitions, own_petitions, "text"),
    ]
    if reporter:
        relayed = select(steps.c.text).filter_by(feedback=reporter.feedback, step=Step.RELAYED)
        summaries += connection.scalars(relayed)
    seal = store.key_of(settings)
    wording = connection.scalar(select(question_texts.c.wording).filter_by(id=submission))
    if wording and seal.can_unseal(wording):
        summaries.append(store.unseal(seal, wording).text)
    said = _pairs_of([words])
    sentences = (sentence for summary in summaries for sentence in _SENTENCE.findall(summary))
    return Quotations(
        {sentence for sentence in sentences if _repeats(sentence, said)},
        shared=_summaries_of_others(connection, matter, own_petitions, own_cases),
    )


def _wordings(
    connection: Connection, table: Table, ids: Iterable[int], *names: str
) -> Iterator[str]:
    """Yield every value that some rows have had in these columns."""
    for id in ids:
        for revision in history(connection, table, id):
            yield from (str((revision.after or {}).get(name) or "") for name in names)


def _summaries_of_others(
    connection: Connection, matter: Matter, own_petitions: set[int], own_cases: set[int]
) -> Iterator[str]:
    """Yield the present texts of the matter's petitions and reports that other people sent."""
    theirs = petitions.c.id.in_(matter.petitions - own_petitions)
    yield from connection.scalars(select(petitions.c.text).where(theirs))
    reported = select(*cases.c["title", "text"]).where(cases.c.id.in_(matter.cases - own_cases))
    for row in connection.execute(reported).all():
        yield from row


def _repeats(sentence: str, pairs: _Pairs) -> bool:
    """Return whether a sentence is long enough, and made mostly of these pairs of words."""
    own = _pairs_of([sentence])
    return len(own) >= _FEWEST_PAIRS and len(own & pairs) >= _LEAST_SHARED * len(own)


def _pairs_of(texts: Iterable[str]) -> _Pairs:
    """Return each pair of neighbouring words, without accents. No pair spans a mask."""
    fragments = (fragment for words in texts for fragment in words.split(MASK))
    return {pair for fragment in fragments for pair in pairwise(re.findall(r"\w+", fold(fragment)))}
