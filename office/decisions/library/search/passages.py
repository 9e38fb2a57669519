"""The one search over the library, for the office, the tablets, the portal and the shell.

Passages are scored by their words and, if a model is installed, by meaning.
"""

import re
from collections import Counter
from collections.abc import Container
from typing import Any, NamedTuple

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Select, literal_column, select

from hub.settings import Settings
from office.decisions.library.search.meaning import Similarities
from office.decisions.library.search.named_places import find_own, find_quoted, named_places
from office.decisions.library.sections import section_anchor
from office.decisions.library.tables import PASSAGES_FULL_TEXT, passage_terms, passages
from office.decisions.library.texts import number_terms
from office.kit.search.candidates import MAX_CANDIDATES, VisibleRows, find_candidates
from office.kit.search.index import TermIndex, join_as_written, select_matches
from office.kit.search.question import Question
from office.kit.search.rules import GAP, TITLE, Query
from office.kit.search.scoring import TAIL, Scorer
from office.sessions.documents.compare.clauses import Place

INDEX = TermIndex(passage_terms, PASSAGES_FULL_TEXT)
MAX_RESULTS = 20
MAX_SIMILAR = 60
MAX_MEANING, MIN_MEANING = 2.5, 0.2  # its weight where no words match, and where all do
MIN_TOTAL = 0.55  # of words and meaning together
GOOD_SIMILARITY = 0.7
OUTSIDE_ARTICLES = 0.85  # a preamble names many subjects on which the act says nothing
NAMED_ARTICLE = 1.4
NAMED_CLAUSE = 1.2
ASKED_PLACE = 3  # as exact matches: enough to pass the named act's other passages
HEADING = 0.5  # the gain of an article whose whole heading is in the question
ENDED_ACT = 0.75
REPEATED_ACT = 0.85  # for each better passage of the same act, so that others get a place
_ACT_NUMBER = re.compile(r"\b(?:nghi quyet|nq|quyet dinh|qd|nghi dinh|nd|thong tu)(?: so)? (\d+)\b")


class Passage(Struct, frozen=True):
    """A part of an act. `quote` is its text from the paragraph that fits best."""

    act: str
    annex: int
    article: str
    anchor: str
    text: str
    quote: str
    score: float
    exact: bool  # it has a quoted phrase or number of the question
    close: bool  # else it is only among the nearest, and the page should say so
    paragraph: int = 0  # the line of `text` with which `quote` begins
    id: int = 0  # of its row; 0 if the text is not the library's


class _Candidate(NamedTuple):
    id: int
    act: str
    section: int
    annex: int
    article: str
    text: str
    terms: str
    words: float  # its score by words alone


class _Match(NamedTuple):
    exact: int
    score: float
    meaning: float
    row: _Candidate
    paragraph: int | None = None  # with which the place that was asked for begins


def search_passages(
    connection: Connection,
    question: Question,
    visible: ColumnElement[bool],
    settings: Settings | None = None,
    *,
    limit: int = MAX_RESULTS,
    patient: bool = False,
) -> list[Passage]:
    """Return the best passage of each article that fits, the best first.

    `visible` is a condition on `passages`. With `settings`, an installed model adds meaning; a
    `patient` caller waits for it to load.
    """

    def restrict(query: Select[Any]) -> Select[Any]:
        # `+ 0` keeps the planner from beginning with all passages.
        same = passages.c.id == passage_terms.c.id + literal_column("0")
        return query.join_from(passage_terms, passages, same).where(visible)

    if not question.words:
        return []
    meaning = Similarities(
        connection, None if question.is_exact else settings, question.text, patient=patient
    )
    join_as_written(connection, by_key=True)
    rows = VisibleRows(connection, restrict(select(passages, passage_terms.c.terms)), INDEX)
    ids, scorer = find_candidates(connection, question, INDEX, restrict, rows)
    numbers = _named_numbers(question)
    # Keywords occur in more passages than can be scored. Those of the titles must be among them.
    in_title = [] if question.is_sentence else [[TITLE + word for word in question.words]]
    for terms in (*([number] for number in numbers), *in_title):
        query = select_matches(connection, Query([], [], []), terms, INDEX)
        ids += connection.scalars(restrict(query).add_columns(passages.c.id).limit(MAX_CANDIDATES))

    def score_words(ids: list[int]) -> list[_Candidate]:
        return [_Candidate._make((*row, scorer.score(row.terms))) for row in rows.get(ids)]

    candidates = score_words(ids)  # while the model works
    similar = meaning.result(also=ids)
    nearest = sorted(similar, key=lambda id: (-similar[id], id))
    nearest = rows.first(nearest, MAX_SIMILAR)
    candidates += score_words(list(set(nearest).difference(ids)))
    matches = _score(scorer, sorted(candidates), numbers, similar)
    return [_passage(scorer, match) for match in _diversify(matches)[:limit]]


def prefer_in_force(found: list[Passage], ended: Container[Passage]) -> list[Passage]:
    """Reorder results, lowering the scores of the `ended` ones, which no longer apply.

    Exact matches stay first, in their order.
    """
    others = [passage for passage in found if not passage.exact]
    others.sort(key=lambda passage: -passage.score * (ENDED_ACT if passage in ended else 1))
    return [passage for passage in found if passage.exact] + others


def _named_numbers(question: Question) -> list[str]:
    whole = [phrase for phrase in question.exact if phrase[0].isdigit()]
    numbers = whole or _ACT_NUMBER.findall(" ".join(question.words))
    return [number_terms(number)[-1] for number in numbers[:3]]


def _score(
    scorer: Scorer, rows: list[_Candidate], numbers: list[str], similar: dict[int, float]
) -> list[_Match]:
    """Score the candidates by words, meaning and named places, and drop those that fit badly."""
    asked = set(scorer.question.words)
    places = named_places(scorer.question.text)
    articles = {place.article for place in places}
    starts = _find_place(scorer, rows, numbers, places[0]) if len(places) == 1 else {}
    # Where a text has the question's own words, they are better evidence than a small model.
    weight = max(MIN_MEANING, MAX_MEANING * (1 - max((row.words for row in rows), default=0)))
    # A passage that is not encoded yet should neither win nor lose by that.
    known = sorted(similar[row.id] for row in rows if row.id in similar)
    usual = known[len(known) * 3 // 4] if known else 0
    matches = []
    for row in rows:
        is_named = _is_named(row, numbers)
        exact = scorer.exact_matches(row.terms) + is_named
        total = row.words + similar.get(row.id, 0)
        fits = total >= MIN_TOTAL if row.id in similar else scorer.fits(row.terms, row.words)
        if not (exact or fits):
            continue
        score = row.words * (1 + HEADING * _heading_share(asked, row) ** 2)
        score += min(row.words, scorer.synonym_score(row.terms))
        score += weight * similar.get(row.id, usual)
        if row.article in articles:
            score *= NAMED_ARTICLE
            exact += is_named
        elif row.text and not (row.article or row.annex):
            score *= OUTSIDE_ARTICLES
        if row.id in starts and numbers:
            exact += ASKED_PLACE
        elif row.id in starts and places[0].level > 1:
            score *= NAMED_CLAUSE
        matches.append(_Match(exact, score, similar.get(row.id, 0), row, starts.get(row.id)))
    floor = TAIL * max((match.score for match in matches), default=0)
    return [match for match in matches if match.exact or match.score >= floor]


def _is_named(row: _Candidate, numbers: list[str]) -> bool:
    return any(f" {number} " in row.terms for number in numbers)


def _find_place(
    scorer: Scorer, rows: list[_Candidate], numbers: list[str], place: Place
) -> dict[int, int]:
    """Return, by passage id, the index of the paragraph with which a place begins.

    A place that the named act lacks is sought in the acts that cite it, which may insert it.
    """
    in_named_act = (row for row in rows if _is_named(row, numbers) or not numbers)
    starts = {row.id: find_own(place, row.article, row.text.split("\n")) for row in in_named_act}
    if numbers and all(start is None for start in starts.values()):
        citing = (row for row in rows if scorer.exact_matches(row.terms) or _cites(row, numbers))
        starts = {row.id: find_quoted(place, row.text.split("\n")) for row in citing}
    return {id: start for id, start in starts.items() if start is not None}


def _cites(row: _Candidate, numbers: list[str]) -> bool:
    """Return whether a passage cites an act that the question names by its serial number alone."""
    serials = (number[1:] for number in numbers if number[1:].isdecimal())
    return any(
        re.search(rf"(?<![\d/])0*{serial}/(?:\d{{4}}/)?[A-Z]", row.text) for serial in serials
    )


def _heading_share(asked: set[str], row: _Candidate) -> float:
    """Return the share of the article's heading that the question has.

    Short headings count less, since they may agree by chance.
    """
    heading = row.terms.partition(GAP)[0].partition(f" dieu {row.article} ")[2].split()
    return sum(map(asked.__contains__, heading)) / (len(heading) + 1)


def _diversify(matches: list[_Match]) -> list[_Match]:
    """Keep one passage of each section, and rank an act's further sections lower."""
    best: dict[tuple[str, int], _Match] = {}
    seen: Counter[str] = Counter()
    for match in sorted(matches, key=lambda match: match[:2], reverse=True):
        act = match.row.act
        if (act, match.row.section) not in best:
            factor = REPEATED_ACT ** min(seen[act], 2)
            best[act, match.row.section] = match._replace(score=match.score * factor)
            seen[act] += 1
    return sorted(best.values(), key=lambda match: match[:2], reverse=True)


def _passage(scorer: Scorer, match: _Match) -> Passage:
    row = match.row
    is_similar = match.meaning >= GOOD_SIMILARITY and not scorer.question.exact
    paragraphs = row.text.split("\n")
    # Of a whole article, the paragraph that fits the rest of the question is quoted.
    start = match.paragraph or scorer.best_paragraph(paragraphs)
    return Passage(
        act=row.act,
        annex=row.annex,
        article=row.article,
        anchor=section_anchor(row.section),
        text=row.text,
        quote=" ".join(paragraphs[start:]),
        score=match.score,
        exact=match.exact > 0,
        close=match.exact > 0 or is_similar or scorer.is_close(row.terms, row.words),
        paragraph=start,
        id=row.id,
    )
