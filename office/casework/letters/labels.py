"""What a letter's columns and their values are called, for forms, lists, exports and history."""

from office.casework.letters.rules import (
    OUTCOMES,
    Eligibility,
    Kind,
    Originals,
    Relation,
    Source,
    State,
)
from office.kit.lists import ListColumn

SHAPES: dict[str, str] = {
    State.RECEIVED: "todo",
    State.MONITORING: "wait",
    State.ANSWERED: "doing",
    State.EVALUATED: "part",
    State.TOLD: "part",
    State.CLOSED: "done",
}
CODE = ListColumn("code", "letters.code")
RECEIVED = ListColumn("received", "letters.received")
SUMMARY = ListColumn("summary", "letters.summary")
PEOPLE = ListColumn("people", "letters.people")
BODY = ListColumn("body", "letters.body")
DUE = ListColumn("due", "letters.due")
KIND = ListColumn("kind", "letters.kind", {kind: f"letters.kind_{kind}" for kind in Kind})
SOURCE = ListColumn(
    "source", "letters.source", {source: f"letters.source_{source}" for source in Source}
)
STATE = ListColumn(
    "state", "letters.state", {state: f"letters.state_{state}" for state in State}, SHAPES
)
OUTCOME = ListColumn(
    "outcome", "letters.outcome", {outcome: f"letters.outcome_{outcome}" for outcome in OUTCOMES}
)
ELIGIBILITY = ListColumn(
    "eligibility",
    "letters.eligibility",
    {eligibility: f"letters.eligibility_{eligibility}" for eligibility in Eligibility},
)
RELATION = ListColumn(
    "relation",
    "letters.relation",
    {relation: f"letters.relation_{relation}" for relation in Relation},
)
ORIGINALS = ListColumn(
    "originals",
    "letters.originals",
    {originals: f"letters.originals_{originals}" for originals in Originals},
)
EDITED = (RECEIVED, SOURCE, KIND, SUMMARY, PEOPLE, ELIGIBILITY, RELATION, ORIGINALS)
