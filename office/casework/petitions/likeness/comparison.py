"""Lays two petitions side by side, with the reasons for and against their being one matter."""

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import Connection

from office.casework.petitions import store
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.matter import matter_of
from office.casework.petitions.likeness.places import Places
from office.casework.petitions.likeness.rules import Verdict, common_terms, other_hamlets
from office.casework.petitions.likeness.suggestions import earlier_answers
from office.casework.petitions.likeness.terms import USUAL, Wording, analyze_text
from office.casework.petitions.rules import UNCOUNTED, State
from office.casework.petitions.tables import Petition, PetitionAnswer
from office.council.places.queries import gazetteer
from office.text.similarity.topics import shared_topic

OWN_PHRASES = 4


class Fact(NamedTuple):
    key: str
    left: str
    right: str
    differs: bool = False


class Comparison(NamedTuple):
    """Two petitions side by side. `one` would be merged into `other`, or repeat it."""

    other: Petition
    one: Petition
    texts: list[list[tuple[str, bool]]]
    facts: list[Fact]
    said: str  # the verdict so far
    acts: list[str]  # the advised one last
    answers: list[PetitionAnswer | None]


def compare_petitions(connection: Connection, first: int, second: int) -> Comparison:
    other, row = _ordered(*(store.load_petition(connection, value) for value in (first, second)))
    places = Places(gazetteer(connection))
    there, here = (places.of(row.commune, row.place) for row in (other, row))
    left, right = analyze_text(other.text, there.names), analyze_text(row.text, here.names)
    both, verdict = common_terms(left, right), lineage.verdict_on(connection, first, second)
    facts = [
        *_place_facts(other.place, row.place, same=here.key == there.key),
        *_text_facts(left, right),
        *_column_facts(other, row),
    ]
    decided = verdict.verdict if verdict and verdict.verdict != Verdict.MERGED else ""
    if row.merged_into == other.id:
        decided = Verdict.MERGED
    texts = [left.marked(both), right.marked(both)]
    answered = earlier_answers(connection, (other, row))
    earlier, later = answered[other.id], answered[row.id]
    answers = [earlier, None if later == earlier else later]
    return Comparison(
        other, row, texts, facts, decided, _possible_verdicts(row, other, decided), answers
    )


def _ordered(*rows: Petition) -> tuple[Petition, Petition]:
    """Return the petition to keep, then the one to merge or link to it.

    The earlier one is kept, unless only the later one is on its way to a body or is already linked
    to.
    """
    earlier, later = sorted(rows, key=lambda row: (row.received, row.id))
    cannot_follow = not lineage.is_free(later) and not lineage.is_again(earlier, later)
    keeps_later = cannot_follow or later.id in (earlier.merged_into, earlier.repeat_of)
    return (later, earlier) if keeps_later else (earlier, later)


def _possible_verdicts(first: Petition, other: Petition, decided: str) -> list[str]:
    """Return the decisions that a person may take on a pair, the advised one last."""
    if decided == Verdict.MERGED:
        return [] if other.state == State.MOVED else ["unmerged"]
    if first.state in UNCOUNTED or other.state in UNCOUNTED:
        return []
    same = Verdict.REPEAT if lineage.is_again(first, other) else Verdict.MERGED
    return [action for action in (Verdict.APART, Verdict.RELATED, same) if action != decided]


def _place_facts(left: str, right: str, *, same: bool) -> Iterator[Fact]:
    if not (left and right):
        yield Fact("place_unknown", left, right, differs=True)
    elif same:
        yield Fact("place_same" if left == right else "place_renamed", left, right)
    else:
        yield Fact("place_other", left, right, differs=True)


def _text_facts(left: Wording, right: Wording) -> Iterator[Fact]:
    both, sides = common_terms(left, right), (left, right)
    if left.hamlets or right.hamlets:
        same = not left.hamlets.keys().isdisjoint(right.hamlets)
        key = "hamlet_same" if same else "hamlet_other" if other_hamlets(*sides) else "hamlet_one"
        named = [", ".join(side.hamlets.values()) for side in sides]
        yield Fact(key, named[0], named[1], differs=not same)
    if topic := shared_topic(matter_of(left), matter_of(right)):
        yield Fact("topic_same", topic, topic)
    if both:
        yield Fact("words_same", ", ".join(left.said(both)), ", ".join(right.said(both)))
    distinct = [_distinct_words(side, both) for side in sides]
    if any(distinct):
        yield Fact("words_own", distinct[0], distinct[1])


def _distinct_words(side: Wording, both: set[str]) -> str:
    weighty = {key for key, weight in side.weights.items() if weight >= USUAL}
    phrases = side.said(weighty - both - side.hamlets.keys())
    return ", ".join(sorted(phrases, key=len, reverse=True)[:OWN_PHRASES])


def _column_facts(other: Petition, first: Petition) -> Iterator[Fact]:
    if other.body and first.body:
        differs = other.body != first.body
        yield Fact("body_other" if differs else "body_same", other.body, first.body, differs)
    if other.round != first.round:
        yield Fact("round_other", other.round, first.round, differs=True)
