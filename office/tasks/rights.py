"""Who may do what to a task."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.rights import INSIDE, POST_HOLDERS, Policy, PostRole, permitted
from office.petitions.rights import COMMITTEES, LEADERS, OFFICE
from office.tasks.rules import Status
from office.tasks.tables import helpers, tasks

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement

    from office.kit.rights import Actor

READ = Policy(all=OFFICE | LEADERS | INSIDE)
GIVE = Policy(all=OFFICE | LEADERS | COMMITTEES)
# Whoever assigned it or their deputy; and those above them, since people leave.
DECIDE = Policy(all=LEADERS | {PostRole.OFFICE_HEAD}, mine=GIVE.all, unit_column="owner_unit")
DECIDE_REFERRED = Policy(all=LEADERS)
# The lead's people, and whoever is named.
LEAD = Policy(unit=POST_HOLDERS, mine=READ.all | POST_HOLDERS, owner_column="person")
_HELP = Policy(unit=POST_HOLDERS)


def given_to(actor: Actor) -> ColumnElement[bool]:
    """What somebody works on, as lead or in co-operation. A body outside sees nothing else."""
    helping = select(helpers.c.task).where(permitted(actor, _HELP, helpers))
    own = permitted(actor, LEAD, tasks) | tasks.c.id.in_(helping)
    return own & (tasks.c.status != Status.WITHDRAWN)
