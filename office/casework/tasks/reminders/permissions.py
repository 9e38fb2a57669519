"""Who sets the days of reminders, and where somebody finds a task."""

from office.casework.tasks.permissions import LEAD, READ
from office.casework.tasks.store import PATH, WORK
from office.kit.rights import HEADS, Actor, Policy, may
from office.kit.rights.groups import OFFICE

EVERYBODY = LEAD.allowed
# Of a unit's row; the council's own days have no id.
SET_DAYS = Policy(all=OFFICE, unit=HEADS, unit_column="id")


def reads_all(actor: Actor) -> bool:
    return may(actor, READ, {})


def task_home(actor: Actor) -> str:
    return PATH if reads_all(actor) else WORK
