"""The council's earlier decisions, and an index that finds those on similar petitions.

A precedent is a decision on a similar text.
"""

from collections import Counter, defaultdict
from functools import cache, lru_cache
from itertools import chain
from math import fsum, log
from sys import intern
from typing import NamedTuple

from sqlalchemy import Connection, func, select

from office.casework.petitions.rules import Level, State
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import petitions
from office.casework.petitions.triage.bodies import CurrentBodies
from office.casework.petitions.triage.phrases import TokenizedText

LATEST = 1500  # about a term
READ = 1000  # letters of a text; its topic is said by then
PER_PAIR, CANDIDATES = 30, 20  # these bound the work of one search
ALIKE = 0.1  # of a petition's pairs of words, the rare ones counting most
SAME = 0.7  # of the pairs of both texts
_FORMULAS = "de nghi, kien nghi, cu tri, nhieu lan, nghi nhieu, da kien, xem xet, quan tam"
_EMPTY = frozenset(_FORMULAS.split(", "))


class Decision(NamedTuple):
    """A classified petition as it stands now, with the bodies' present names."""

    id: int
    code: str
    text: str
    local_body: str  # the People's Committee of its place
    repeat_of: int | None
    level: str
    field: str
    body: str


class Precedent(NamedTuple):
    decision: Decision
    score: float
    same_wording: bool


def read_decisions(connection: Connection, bodies: CurrentBodies) -> tuple[Decision, ...]:
    """Return the latest decisions of the current workspace, the oldest first."""
    columns = petitions.c["id", "code", "commune", "place", "repeat_of", "level", "field"]
    query = (
        select(*columns, petitions.c.body, petitions.c.unit, func.substr(petitions.c.text, 1, READ))
        .where(COUNTED, petitions.c.state != State.RECEIVED)
        .order_by(petitions.c.received.desc(), petitions.c.id.desc())
        .limit(LATEST)
    )
    name, of_place = cache(bodies.name), cache(bodies.of_place)
    decisions = []
    for row in connection.execute(query):
        id, code, commune, place, repeat_of, level, field, body, unit, text = row
        if level == Level.DISTRICT:  # most of their work has passed to the communes
            level, body, unit = Level.COMMUNE, "", None
        local_body = of_place(commune, place)
        decisions.append(
            Decision(id, code, text, local_body, repeat_of, level, field, name(body, unit))
        )
    return tuple(reversed(decisions))


class DecisionIndex:
    """Finds decisions by shared pairs of words. A search sees only those added so far."""

    def __init__(self) -> None:
        self._entries: list[tuple[Decision, frozenset[str]]] = []
        self._by_pair: dict[str, list[int]] = defaultdict(list)
        self._by_topic: dict[tuple[str, str], dict[frozenset[str], Decision]] = defaultdict(dict)

    def add(self, decision: Decision) -> None:
        pairs, position = word_pairs(decision.text), len(self._entries)
        self._entries.append((decision, pairs))
        for pair in pairs:
            self._by_pair[pair].append(position)
        field, level = decision.field, decision.level
        for topic in ((field, ""), ("", level), (field, level)):
            latest = self._by_topic[topic]
            latest.pop(pairs, None)  # a copy replaces the earlier one
            latest[pairs] = decision
            if len(latest) > CANDIDATES:
                del latest[next(iter(latest))]

    def latest(self, *, field: str = "", level: str = "") -> list[Decision]:
        """Return the last decisions in a field, at a level, or both; the latest first."""
        return list(reversed(self._by_topic.get((field, level), {}).values()))

    def search(self, text: str) -> list[Precedent]:
        """Return the decisions most like a text. Among equals, the latest comes first."""
        pairs = word_pairs(text[:READ])
        found = {pair: self._by_pair.get(pair, []) for pair in sorted(pairs)}
        weights = {pair: log(2 + len(self._entries) / (len(at) or 1)) for pair, at in found.items()}
        hits = Counter(chain.from_iterable(at[: -PER_PAIR - 1 : -1] for at in found.values()))
        whole, precedents = fsum(weights.values()), []
        for position, _ in sorted(hits.most_common(CANDIDATES), reverse=True):
            decision, other = self._entries[position]
            shared = pairs & other
            score = fsum(map(weights.__getitem__, shared)) / whole
            if len(shared) > 1 and score >= ALIKE:
                same = is_same_wording(pairs, other)
                precedents.append(Precedent(decision, 1 if same else score, same))
        return sorted(precedents, key=lambda precedent: -precedent.score)


@lru_cache(maxsize=2 * LATEST)
def word_pairs(text: str) -> frozenset[str]:
    """Return a text's pairs of neighbouring words, without stock phrases."""
    return frozenset(intern(" ".join(pair)) for pair in TokenizedText(text).pairs()) - _EMPTY


def is_same_wording(pairs: frozenset[str], other: frozenset[str]) -> bool:
    return 2 * len(pairs & other) >= SAME * (len(pairs) + len(other))
