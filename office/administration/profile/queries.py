"""Finds which modules hold any data, and which hold unfinished work."""

from sqlalchemy import ColumnElement, Connection, exists, func, select

from office.casework.feedback import store as feedback_store
from office.casework.feedback.tables import cases, switches
from office.casework.letters.reception.tables import days, visits
from office.casework.letters.reception.today import OPEN as OPEN_VISIT
from office.casework.letters.rules import State as LetterState
from office.casework.letters.tables import letters
from office.casework.petitions.rules import State as PetitionState
from office.casework.petitions.store import LIVE
from office.casework.petitions.tables import meetings, petitions
from office.casework.tasks import store as task_store
from office.casework.tasks.kpi.tables import targets
from office.casework.tasks.tables import tasks
from office.decisions.opinions.tables import forms
from office.oversight.centre.api_keys.tables import api_keys
from office.oversight.centre.periodic.tables import plans, reports
from office.oversight.centre.wall.tables import allowed as wall_displays
from office.oversight.ledger.tables import links
from office.oversight.supervision.tables import programmes, supervisions
from office.oversight.supervision.year.tables import proposals
from office.papers.exchange.overview import TO_DECIDE
from office.papers.exchange.tables import inbox, outbox

_TABLES = {
    "petitions": (petitions, meetings),
    "letters": (letters, days, visits),
    "feedback": (cases, switches),
    "tasks": (tasks,),
    "supervision": (supervisions, programmes, proposals, links),
    "opinions": (forms,),
    "exchange": (inbox, outbox),
    "kpi": (targets,),
    "centre": (reports, plans, api_keys, wall_displays),
}
_PETITION_ENDED = (
    PetitionState.EVALUATED,
    PetitionState.MERGED,
    PetitionState.SPLIT,
    PetitionState.MOVED,
)


def modules_with_data(connection: Connection) -> set[str]:
    return {
        module
        for module, tables in _TABLES.items()
        if any(connection.scalar(select(exists().select_from(table))) for table in tables)
    }


def count_open_work(connection: Connection, now: int) -> dict[str, int]:
    conditions: dict[str, list[ColumnElement[bool]]] = {
        "petitions": [LIVE & petitions.c.state.not_in(_PETITION_ENDED)],
        "letters": [letters.c.state.not_in((LetterState.TOLD, LetterState.CLOSED)), OPEN_VISIT],
        "feedback": [feedback_store.IS_OPEN],
        "tasks": [task_store.IS_OPEN],
        "supervision": [supervisions.c.closed_on.is_(None)],
        "opinions": [
            forms.c.sent_at.is_not(None) & forms.c.withdrawn_at.is_(None) & (forms.c.deadline > now)
        ],
        "exchange": [TO_DECIDE, outbox.c.ended_at.is_(None)],
    }
    counts = {
        module: sum(connection.scalar(select(func.count()).where(each)) or 0 for each in where)
        for module, where in conditions.items()
    }
    return {module: count for module, count in counts.items() if count}
