"""The labels of a petition's columns and values, for the list, the history and the exports."""

from office.casework.petitions.rules import Confirmation, Level, Result, State
from office.kit.lists import ListColumn

STATES = {state.value: f"petitions.state_{state}" for state in State}
RESULTS = {result.value: f"petitions.result_{result}" for result in Result}
LEVELS = {level.value: f"petitions.level_{level}" for level in Level}
CONFIRMATIONS = {
    confirmation.value: f"petitions.confirmation_{confirmation}" for confirmation in Confirmation
}

SHAPES: dict[str, str] = {
    State.RECEIVED: "todo",
    State.CLASSIFIED: "todo",
    State.SENT: "wait",
    State.ANSWERED: "doing",
    State.RETURNED: "back",
    State.EVALUATED: "done",
    State.MERGED: "stop",
    State.SPLIT: "stop",
    State.MOVED: "stop",
    Result.RESOLVED: "done",
    Result.IN_PROGRESS: "part",
    Result.PLANNED: "doing",
    Result.EXPLAINED: "part",
    Result.NOT_RESOLVED: "stop",
}

COLUMNS = {
    column.name: column
    for column in (
        ListColumn("code", "petitions.code"),
        ListColumn("text", "petitions.text"),
        ListColumn("place", "petitions.place"),
        ListColumn("received", "petitions.received"),
        ListColumn("round", "petitions.round"),
        ListColumn("field", "petitions.field"),
        ListColumn("level", "petitions.level", LEVELS),
        ListColumn("body", "petitions.body"),
        ListColumn("helping", "petitions.helping"),
        ListColumn("committee", "petitions.committee"),
        ListColumn("state", "petitions.state", STATES, SHAPES),
        ListColumn("sent_on", "petitions.sent_on"),
        ListColumn("due", "petitions.due"),
        ListColumn("due_again", "petitions.due_again"),
        ListColumn("answered_on", "petitions.answered_on"),
        ListColumn("result", "petitions.result", RESULTS, SHAPES),
        ListColumn("result_due", "petitions.result_due"),
        ListColumn("confirmation", "petitions.confirmation", CONFIRMATIONS),
    )
}
