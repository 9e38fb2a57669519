"""Finds the petitions that share words with a text, fast enough to ask while somebody types."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, case, func, literal, or_, select

from office.casework.petitions.likeness.places import Place, Places
from office.casework.petitions.likeness.rules import common_terms, likeness
from office.casework.petitions.likeness.terms import Wording, analyze_text
from office.casework.petitions.store import COUNTED, list_petitions
from office.casework.petitions.tables import Petition, petitions
from office.council.places.queries import gazetteer
from office.kit.tabular.words import normalize_text

SHOWN = 5
NEAR, FAR = 60, 15  # how many the interpreter reads; the database chooses them
CLUES = 6
LATEST = 1500  # about a term: so far back are other places searched; its own place always is


class Likeness(NamedTuple):
    row: Petition
    score: float
    shared_words: list[str]


def similar(
    connection: Connection, text: str, commune: int | None, place: str, *, without: int = 0
) -> list[Likeness]:
    return similar_at(connection, text, Places(gazetteer(connection)).of(commune, place), [without])


def similar_at(
    connection: Connection, text: str, here: Place, without: Sequence[int]
) -> list[Likeness]:
    """Return the petitions whose words are most like a text from `here`, the best first."""
    places = Places(gazetteer(connection))
    typed, results = analyze_text(text, here.names), []
    for row in _candidates(connection, typed, here, without):
        there = places.of(row.commune, row.place)
        other = analyze_text(row.text, there.names)
        if score := likeness(typed, other, same_place=here.may_be(there)):
            results.append(Likeness(row, score, other.said(common_terms(typed, other))))
    return sorted(results, key=lambda entry: (-entry.score, entry.row.id))[:SHOWN]


def clues(wording: Wording) -> ColumnElement[int]:
    """Count in SQL how many of a text's weightiest terms a petition has."""
    heavy = sorted(wording.terms, key=lambda term: -term.weight)
    words = list(
        dict.fromkeys(normalize_text(wording.text[term.start : term.end]) for term in heavy)
    )[:CLUES]
    hits = (case((petitions.c.words.like(f"% {word}%"), 1), else_=0) for word in words)
    return sum(hits, literal(0))


def _candidates(
    connection: Connection, typed: Wording, here: Place, without: Sequence[int]
) -> list[Petition]:
    if not typed.terms:
        return []
    best = select(petitions.c.id).where(COUNTED, petitions.c.id.not_in(without))
    best = best.order_by(clues(typed).desc(), petitions.c.id.desc())
    ids = set(connection.scalars((best.where(_from(here)) if here.key else best).limit(NEAR)))
    if here.key and not typed.local:
        newest = select(func.max(petitions.c.id)).correlate(None).scalar_subquery()
        ids |= set(connection.scalars(best.where(petitions.c.id > newest - LATEST).limit(FAR)))
    return list_petitions(connection, petitions.c.id.in_(ids))


def _from(here: Place) -> ColumnElement[bool]:
    named = (petitions.c.words.like(f"% {name}%") for name in here.names)
    unlisted = petitions.c.commune.is_(None) & or_(petitions.c.place == "", *named)
    return petitions.c.commune.in_(here.communes) | unlisted
