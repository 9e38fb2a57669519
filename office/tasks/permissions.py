"""Who may do what to a task."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth.posts import DELEGATION_POSTS
from hub.meeting.base import UserError
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.rights import INSIDE, POST_HOLDERS, Policy, PostRole, may, permitted
from office.kit.rights.groups import COMMITTEES, DELEGATION_STAFF, LEADERS, OFFICE
from office.tasks.rules import ExtensionState, Status
from office.tasks.tables import extensions, helpers, tasks

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, RowMapping

    from office.kit.rights import Actor

READ = Policy(all=OFFICE | LEADERS | INSIDE, delegation=DELEGATION_STAFF, meeting_column="session")
GIVE = Policy(
    all=OFFICE | LEADERS | COMMITTEES, delegation=DELEGATION_STAFF, meeting_column="session"
)
# Whoever assigned it or their deputy; and those above them, since people leave.
DECIDE = Policy(
    all=LEADERS | {PostRole.OFFICE_HEAD},
    mine=GIVE.all | DELEGATION_POSTS,
    delegation=frozenset({PostRole.OFFICE_HEAD, PostRole.DELEGATION_HEAD}),
    unit_column="owner_unit",
    meeting_column="session",
)
DECIDE_REFERRED = Policy(all=LEADERS, delegation=frozenset({PostRole.DELEGATION_HEAD}))
# The lead's people, and whoever is named.
LEAD = Policy(unit=POST_HOLDERS, mine=READ.all | POST_HOLDERS, owner_column="person")
_HELP = Policy(unit=POST_HOLDERS)


@cached_sql
def assigned_to(actor: Actor) -> ColumnElement[bool]:
    """What somebody works on, as lead or in co-operation. A body outside sees nothing else."""
    helping = select(helpers.c.task).where(permitted(actor, _HELP, helpers))
    own = permitted(actor, LEAD, tasks) | tasks.c.id.in_(helping)
    return own & (tasks.c.status != Status.WITHDRAWN)


@cached_sql
def readable(actor: Actor) -> ColumnElement[bool]:
    """A task from a body's meeting is also read by those who owe it or must decide on it."""
    if not (actor.hidden_meetings and may(actor, READ, None)):
        return permitted(actor, READ, tasks)
    referred = select(extensions.c.task).where(
        (extensions.c.state == ExtensionState.REFERRED) | (extensions.c.decided_by == actor.person)
    )
    to_decide = permitted(actor, DECIDE_REFERRED, tasks) & tasks.c.id.in_(referred)
    concerned = assigned_to(actor) | permitted(actor, DECIDE, tasks) | to_decide
    hidden = select(tasks.c.id).where(
        tasks.c.session.in_(actor.hidden_meetings), concerned.is_not(True)
    )
    # Testing only the id lets the database answer a list from its indexes.
    return in_workspace(tasks) & tasks.c.id.not_in(hidden.correlate(None))


def get_readable(connection: Connection, actor: Actor, task: int) -> RowMapping:
    """Return a task. One that the actor may not read is reported as not found."""
    query = select(tasks).filter_by(id=task).where(readable(actor))
    if row := connection.execute(query).mappings().first():
        return row
    raise UserError("doors.no_page")


def may_decide(connection: Connection, actor: Actor, task: RowMapping) -> bool:
    """A request that is referred to the leaders is theirs, even from another body's meeting."""
    if may(actor, DECIDE, task):
        return True
    referred = select(extensions.c.id).filter_by(task=task["id"], state=ExtensionState.REFERRED)
    return may(actor, DECIDE_REFERRED, task) and connection.scalar(referred.limit(1)) is not None
