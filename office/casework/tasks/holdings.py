"""Hands over the tasks that a leaver has given, and those for which they are the named person."""

from collections.abc import Iterator
from datetime import date

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, select

from office.casework.tasks import operations, store
from office.casework.tasks.permissions import DECIDE, LEAD, READ, giver_has_left, possible_givers
from office.casework.tasks.tables import Task, tasks
from office.kit.changes import Change
from office.kit.council.workspace import call_in_workspace
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights import Actor, actor_of, may
from office.kit.rights.ability import Action, can_act
from office.kit.rights.bodies import Body
from office.kit.text import gist


class _GivenTask(Task, frozen=True):
    has_left: bool  # its giver


class _OwedTask(Task, frozen=True):
    is_unable: bool  # the person named for it cannot work in its unit


def _find_given(connection: Connection, departure: Departure) -> Iterator[Held]:
    waits = store.IS_OPEN | (store.COUNTED & (store.TO_JUDGE | store.TO_REVIEW))
    query = store.TASKS.add_columns(giver_has_left(departure.day).label("has_left"))
    query = query.where(tasks.c.owner == departure.person, waits).order_by(tasks.c.id)
    for task in fetch_all(connection, _GivenTask, query):
        able = possible_givers(departure.request.site, departure.colleagues.values(), task)
        decides = call_in_workspace(task.workspace, may, departure.after, DECIDE, task)
        heir = departure.head(able, task.owner_unit)
        yield _describe(departure, task, able, heir, lost=task.has_left or not decides)


def _find_owed(connection: Connection, departure: Departure) -> Iterator[Held]:
    query = store.TASKS.add_columns(_lead_is_unable(departure.day).label("is_unable"))
    query = query.where(tasks.c.person == departure.person, store.IS_OPEN)
    was_inside, is_inside = (_reads_all_tasks(who) for who in (departure.before, departure.after))
    for task in fetch_all(connection, _OwedTask, query.order_by(tasks.c.id)):
        able = departure.members(task.unit) if task.unit else departure.able(READ)
        has_moved = task.unit in departure.left_units or (was_inside and not is_inside)
        is_member = any(post.unit == task.unit for post in departure.after.posts)
        is_out = has_moved or (task.unit and task.is_unable)
        # Lost if they have no post in the task's unit, and have either moved away, become unable to
        # work there, or kept no post that allows work on tasks.
        lost = not is_member and bool(is_out or not departure.keeps(LEAD.allowed))
        held = _describe(departure, task, able, departure.head(able, task.unit), lost=lost)
        yield replace(held, otherwise="end")


def _lead_is_unable(day: date) -> ColumnElement[bool]:
    """Return the condition that a task's named person cannot work in its unit on a day."""
    return ~can_act(Action.WORK, tasks.c.person, day, tasks.c.unit)


def _unattended(day: date) -> Select[str]:
    """Select the people who are named for an open task but cannot work on it."""
    return select(tasks.c.person).where(tasks.c.person != "", store.IS_OPEN, _lead_is_unable(day))


def _reads_all_tasks(actor: Actor) -> bool:
    return may(actor, READ, None)


def _describe(
    departure: Departure, task: Task, able: tuple[str, ...], heir: str, *, lost: bool
) -> Held:
    """Describe a task for the hand-over.

    Somebody who may not read a task sees only its code, and cannot give it to anybody else.
    """
    id = str(task.id)
    if not may(actor_of(departure.request), READ, task):
        return Held(id=id, title=task.code, lost=lost, receivers=[heir] if heir else [], heir=heir)
    title = f"{task.code} · {gist(task.title)} · {task.body}"
    path = f"{store.PATH}/{id}"
    return Held(id=id, title=title, path=path, lost=lost, receivers=able, heir=heir)


def _change_giver(tx: Change, _: Departure, id: str, person: str) -> None:
    operations.change_giver(tx, int(id), person)


def _name_person(tx: Change, _: Departure, id: str, person: str = "") -> None:
    """Name another person for a task, or with an empty `person` leave it to its body."""
    task = store.get_task(tx.connection, int(id))
    operations.reassign(tx, task.id, Body(task.body, task.unit), person)


HOLDINGS = (
    Holding(
        label="tasks.held_given",
        find=_find_given,
        columns=[tasks.c.owner],
        hand_over=_change_giver,
        unowned="holdings.to_head",
    ),
    Holding(
        label="tasks.held_owed",
        find=_find_owed,
        columns=[tasks.c.person],
        hand_over=_name_person,
        end=_name_person,
        ending="holdings.to_body",
        unattended=_unattended,
    ),
)
