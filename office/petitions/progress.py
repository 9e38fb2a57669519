"""How far a petition has come, and the one step that it waits for."""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from office.petitions.rules import Confirmation, Result, State

Petition = Mapping[Any, Any]

_STAGES = {  # with the column of the day on which each was passed
    "received": "received",
    "classified": "",
    "sent": "sent_on",
    "answered": "answered_on",
    "evaluated": "",
    "confirmed": "confirmed_on",
}
_PASSED = {State.CLASSIFIED: 2, State.SENT: 3, State.RETURNED: 3, State.ANSWERED: 4}
_STEPS = {
    State.RECEIVED: ("triage", "{id}/triage"),
    State.CLASSIFIED: ("send", "sending"),
    State.SENT: ("answer", "{id}/answer"),
    State.RETURNED: ("answer", "{id}/answer"),
    State.ANSWERED: ("evaluate", "{id}/evaluate"),
    State.MERGED: ("follow", "{merged_into}"),
}


class Stage(NamedTuple):
    name: str
    standing: str  # done, now, or nothing for what is to come
    day: date | None


class Step(NamedTuple):
    """`page` lies below the list. What `waits` is somebody else's turn, and gets no gold key."""

    name: str
    page: str
    waits: bool


def life_of(row: Petition) -> list[Stage]:
    """The voters' word ends the line only if it is "done"."""
    passed = _PASSED.get(row["state"], 1)
    if row["state"] == State.EVALUATED:
        passed = 6 if row["confirmation"] == Confirmation.DONE else 5
    now = "now" if passed < 5 or row["result"] == Result.RESOLVED else ""
    return [
        Stage(name, "done", row.get(day))
        if at < passed
        else Stage(name, now * (at == passed), None)
        for at, (name, day) in enumerate(_STAGES.items())
    ]


def step_of(row: Petition) -> Step | None:
    if row["state"] == State.EVALUATED:
        return _after_evaluation(row)
    if row["state"] not in _STEPS:
        return None
    name, page = _STEPS[row["state"]]
    return Step(name, page.format_map(row), waits=False)


def _after_evaluation(row: Petition) -> Step | None:
    if row["confirmation"] == Confirmation.NOT_DONE:
        return Step("disputed", f"{row['id']}/evaluate", waits=False)
    if row["confirmation"] == Confirmation.DONE or row["result"] == Result.EXPLAINED:
        return None
    if row["result"] == Result.RESOLVED:
        return Step("confirm", f"{row['id']}/confirm", waits=False)
    return Step("progress", f"{row['id']}/answer", waits=True)
