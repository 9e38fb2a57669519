"""Who may do what to a task."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, or_, select

from hub.auth.posts import DELEGATION_POSTS, HEADS
from hub.meeting.sitting.lapses import JOBS
from hub.web.users import Site
from office.casework.tasks.rules import ExtensionState, Status
from office.casework.tasks.source_readers import barred_sources
from office.casework.tasks.store import find_task
from office.casework.tasks.tables import Task, extensions, helpers, tasks
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import call_in_workspace
from office.kit.council.workspace_sql import in_workspace
from office.kit.rights import INSIDE, POST_HOLDERS, Actor, Policy, PostRole, may, permitted
from office.kit.rights.ability import Action, can_act
from office.kit.rights.departures import has_left, has_left_unit, unit_heads
from office.kit.rights.groups import COMMITTEES, DELEGATION_STAFF, LEADERS, OFFICE
from office.kit.rights.tables import post
from office.kit.shortcuts import or_404

READ = Policy(all=OFFICE | LEADERS | INSIDE, delegation=DELEGATION_STAFF, meeting_column="session")
GIVE = Policy(
    all=OFFICE | LEADERS | COMMITTEES, delegation=DELEGATION_STAFF, meeting_column="session"
)
# Whoever assigned it or their deputy, and those above them. Check it with `decidable`.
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
_OFFICE = Policy(all=OFFICE, meeting_column="session")
_HELP = Policy(unit=POST_HOLDERS)


def _left_units(actor: Actor) -> Select[int]:
    """Select the units in which somebody once held a post and now holds none."""
    ended = select(post.c.unit).where(post.c.person == actor.person, post.c.last_day.is_not(None))
    return ended.where(post.c.unit.not_in([held.unit for held in actor.posts]))


@cached_sql
def led_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody works on a task as its lead.

    This is what `LEAD` allows, without the tasks of units that they have left.
    """
    left = _left_units(actor)
    return permitted(actor, LEAD, tasks) & (tasks.c.unit.is_(None) | tasks.c.unit.not_in(left))


def leads(connection: Connection, actor: Actor, task: Task) -> bool:
    """Return whether somebody works on a task as its lead. `task` may be an older revision."""
    if not may(actor, LEAD, task):
        return False
    return task.unit not in set(connection.scalars(_left_units(actor)))


@cached_sql
def giver_has_left(day: date) -> ColumnElement[bool]:
    """Return the condition that a task's giver has left the council or their unit.

    A giver who is suspended, and has no other post, counts as gone until the suspension ends.
    """
    left_unit = has_left_unit(tasks.c.owner, tasks.c.owner_unit, day)
    is_suspended = ~can_act(Action.BE_NOTIFIED, tasks.c.owner, day)
    return has_left(tasks.c.owner, tasks.c.given_on, day) | left_unit | is_suspended


@cached_sql
def with_inherited(actor: Actor, policy: Policy, day: date) -> ColumnElement[bool]:
    """Return the condition that a policy for givers covers a task for somebody.

    A giver who has left loses the task. It passes to the head of their unit, or to the Office if
    the unit has no head.
    """
    headed = unit_heads(day).with_only_columns(post.c.unit)
    has_no_head = tasks.c.owner_unit.is_(None) | tasks.c.owner_unit.not_in(headed)
    own_units = headed.where(
        post.c.unit.in_([held.unit for held in actor.posts if held.role in HEADS])
    )
    as_head = tasks.c.owner_unit.in_(own_units)
    as_office = has_no_head & permitted(actor, _OFFICE, tasks)
    giver_is_gone = giver_has_left(day)
    as_superior = permitted(actor, replace(policy, mine=frozenset()), tasks)
    as_giver = permitted(actor, policy, tasks) & ~giver_is_gone
    as_heir = (as_head | as_office) & giver_is_gone
    return as_superior | as_giver | as_heir


def decidable(actor: Actor, day: date) -> ColumnElement[bool]:
    return with_inherited(actor, DECIDE, day)


def decides(
    connection: Connection, actor: Actor, task: Task | Mapping[Any, Any], day: date
) -> bool:
    """Return whether somebody has the giver's rights to a task, given as a record or a raw row."""
    id = task.id if isinstance(task, Task) else task["id"]
    query = select(tasks.c.id).filter_by(id=id).where(decidable(actor, day))
    return connection.scalar(query) is not None


def possible_givers(site: Site, people: Iterable[Actor], task: Task) -> tuple[str, ...]:
    """Return those who could take the giver's place. A body's own task stays with that body."""
    able = [who for who in people if call_in_workspace(task.workspace, may, who, GIVE, None)]
    schedule = site.sessions.schedule()
    if task.session in schedule.private:
        able = [
            who for who in able if schedule.listed_roles(who.person, task.session, who.roles & JOBS)
        ]
    return tuple(who.person for who in able)


@cached_sql
def assigned_to(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody works on a task, as its lead or in co-operation.

    A body outside the council sees no other tasks.
    """
    helping = select(helpers.c.task).where(permitted(actor, _HELP, helpers))
    own = led_by(actor) | tasks.c.id.in_(helping)
    return own & (tasks.c.status != Status.WITHDRAWN)


@cached_sql
def readable(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody may read a task on the council's pages.

    Whoever may not read its source reads the task only if they owe it, or must decide on it.
    """
    if not (barred := barred_sources(actor)):
        return _readable_by_meeting(actor)
    headed = [held.unit for held in actor.posts if held.role in HEADS]
    giver_stays = select(post.c.id).where(
        post.c.person == tasks.c.owner, post.c.unit == tasks.c.owner_unit, post.c.last_day.is_(None)
    )
    inherited = tasks.c.owner_unit.in_(headed) & ~giver_stays.exists()
    concerned = assigned_to(actor) | permitted(actor, DECIDE, tasks) | inherited
    hidden = select(tasks.c.id).where(or_(*barred), concerned.is_not(True))
    return _readable_by_meeting(actor) & tasks.c.id.not_in(hidden.correlate(None))


def _readable_by_meeting(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody may read a task, whatever its source says.

    A task from a meeting that is hidden from them is readable only if they owe it, or must decide
    on it.
    """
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


def get_readable(connection: Connection, actor: Actor, task_id: int) -> Task:
    """Return a task. One that the actor may not read is reported as not found."""
    return or_404(find_task(connection, task_id, readable(actor)))


def may_decide(connection: Connection, actor: Actor, task: Task, day: date) -> bool:
    """Return whether somebody has the giver's rights, or must decide a referred request.

    A request that is referred to the leaders is theirs, even if the task comes from another body's
    meeting.
    """
    if decides(connection, actor, task, day):
        return True
    referred = select(extensions.c.id).filter_by(task=task.id, state=ExtensionState.REFERRED)
    return may(actor, DECIDE_REFERRED, task) and connection.scalar(referred.limit(1)) is not None
