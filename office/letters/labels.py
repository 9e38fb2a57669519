"""What a letter's columns and their values are called, for forms, lists, exports and history."""

from office.kit.lists import ListColumn
from office.letters.rules import OUTCOMES, Eligibility, Kind, Originals, Relation, Source, State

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
KIND = ListColumn("kind", "letters.kind", {it: f"letters.kind_{it}" for it in Kind})
SOURCE = ListColumn("source", "letters.source", {it: f"letters.source_{it}" for it in Source})
STATE = ListColumn("state", "letters.state", {it: f"letters.state_{it}" for it in State}, SHAPES)
OUTCOME = ListColumn("outcome", "letters.outcome", {it: f"letters.outcome_{it}" for it in OUTCOMES})
ELIGIBILITY = ListColumn(
    "eligibility", "letters.eligibility", {it: f"letters.eligibility_{it}" for it in Eligibility}
)
RELATION = ListColumn(
    "relation", "letters.relation", {it: f"letters.relation_{it}" for it in Relation}
)
ORIGINALS = ListColumn(
    "originals", "letters.originals", {it: f"letters.originals_{it}" for it in Originals}
)
EDITED = (RECEIVED, SOURCE, KIND, SUMMARY, PEOPLE, ELIGIBILITY, RELATION, ORIGINALS)
