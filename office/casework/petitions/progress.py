"""How far a petition has come, and the one step that it waits for."""

from datetime import date
from typing import NamedTuple

from office.casework.petitions.rules import Confirmation, Result, State
from office.casework.petitions.tables import Petition

_STAGES = {  # with the column of the day on which each was passed
    "received": "received",
    "classified": "",
    "sent": "sent_on",
    "answered": "answered_on",
    "evaluated": "",
    "confirmed": "confirmed_on",
}
_PASSED: dict[str, int] = {State.CLASSIFIED: 2, State.SENT: 3, State.RETURNED: 3, State.ANSWERED: 4}
_STEPS: dict[str, tuple[str, str]] = {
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
    """The next thing to do for a petition.

    `page` is relative to the list's URL. If `waits`, it is somebody else's turn, and the button is
    not highlighted.
    """

    name: str
    page: str
    waits: bool


def stages_of(petition: Petition) -> list[Stage]:
    """Return a petition's progress bar. The last stage is passed only if voters say "done"."""
    passed = _PASSED.get(petition.state, 1)
    if petition.state == State.EVALUATED:
        passed = 6 if petition.confirmation == Confirmation.DONE else 5
    has_current = passed < 5 or petition.result == Result.RESOLVED
    stages = []
    for at, (name, column) in enumerate(_STAGES.items()):
        if at < passed:
            stages.append(Stage(name, "done", getattr(petition, column) if column else None))
        else:
            stages.append(Stage(name, "now" if has_current and at == passed else "", None))
    return stages


def next_step_of(petition: Petition) -> Step | None:
    if petition.state == State.EVALUATED:
        return _after_evaluation(petition)
    if petition.state not in _STEPS:
        return None
    name, page = _STEPS[petition.state]
    return Step(name, page.format(id=petition.id, merged_into=petition.merged_into), waits=False)


def _after_evaluation(petition: Petition) -> Step | None:
    if petition.confirmation == Confirmation.NOT_DONE:
        return Step("disputed", f"{petition.id}/evaluate", waits=False)
    if petition.confirmation == Confirmation.DONE or petition.result == Result.EXPLAINED:
        return None
    if petition.result == Result.RESOLVED:
        return Step("confirm", f"{petition.id}/confirm", waits=False)
    return Step("progress", f"{petition.id}/answer", waits=True)
