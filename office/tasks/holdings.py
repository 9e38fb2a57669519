"""The tasks that somebody has given, and those for which they are named."""

from collections.abc import Iterator
from datetime import date

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, RowMapping, Select, select

from office.kit.changes import Change
from office.kit.council.workspace import call_in_workspace
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights import Actor, actor_of, may
from office.kit.rights.ability import Action, can_act
from office.kit.rights.bodies import Body
from office.kit.text import gist
from office.tasks import operations, store
from office.tasks.permissions import DECIDE, LEAD, READ, giver_has_left, possible_givers
from office.tasks.tables import tasks


def _given(connection: Connection, departure: Departure) -> Iterator[Held]:
    waits = store.IS_OPEN | (store.COUNTED & (store.TO_JUDGE | store.TO_REVIEW))
    query = select(tasks, giver_has_left(departure.day).label("has_left"))
    query = query.where(tasks.c.owner == departure.person, waits).order_by(tasks.c.id)
    for task in connection.execute(query).mappings().all():
        able = possible_givers(departure.request.site, departure.colleagues.values(), task)
        decides = call_in_workspace(task["workspace"], may, departure.after, DECIDE, task)
        heir = departure.head(able, task["owner_unit"])
        yield _held(departure, task, able, heir, lost=task["has_left"] or not decides)


def _owed(connection: Connection, departure: Departure) -> Iterator[Held]:
    query = select(tasks, _lead_is_unable(departure.day).label("is_unable"))
    query = query.where(tasks.c.person == departure.person, store.IS_OPEN)
    was_inside, is_inside = (_reads(who) for who in (departure.before, departure.after))
    for task in connection.execute(query.order_by(tasks.c.id)).mappings().all():
        able = departure.members(task["unit"]) if task["unit"] else departure.able(READ)
        has_moved = task["unit"] in departure.left_units or (was_inside and not is_inside)
        is_member = any(post.unit == task["unit"] for post in departure.after.posts)
        is_out = has_moved or (task["unit"] and task["is_unable"])
        lost = not is_member and bool(is_out or not departure.keeps(LEAD.allowed))
        thing = _held(departure, task, able, departure.head(able, task["unit"]), lost=lost)
        yield replace(thing, otherwise="end")


def _lead_is_unable(day: date) -> ColumnElement[bool]:
    return ~can_act(Action.WORK, tasks.c.person, day, tasks.c.unit)


def _unattended(day: date) -> Select[str]:
    return select(tasks.c.person).where(tasks.c.person != "", store.IS_OPEN, _lead_is_unable(day))


def _reads(actor: Actor) -> bool:
    return may(actor, READ, None)


def _held(
    departure: Departure, task: RowMapping, able: tuple[str, ...], heir: str, *, lost: bool
) -> Held:
    """Describe a task for the hand-over.

    Somebody who may not read a task sees only its code, and cannot give it to anybody else.
    """
    id = str(task["id"])
    if not may(actor_of(departure.request), READ, task):
        return Held(
            id=id, title=task["code"], lost=lost, receivers=[heir] if heir else [], heir=heir
        )
    title = f"{task['code']} · {gist(task['title'])} · {task['body']}"
    path = f"{store.PATH}/{id}"
    return Held(id=id, title=title, path=path, lost=lost, receivers=able, heir=heir)


def _change_giver(tx: Change, _: Departure, id: str, person: str) -> None:
    operations.change_giver(tx, int(id), person)


def _name(tx: Change, _: Departure, id: str, person: str = "") -> None:
    task = store.read(tx.connection, int(id))
    operations.reassign(tx, task["id"], Body(task["body"], task["unit"]), person)


HOLDINGS = (
    Holding(
        label="tasks.held_given",
        find=_given,
        columns=[tasks.c.owner],
        hand_over=_change_giver,
        unowned="holdings.to_head",
    ),
    Holding(
        label="tasks.held_owed",
        find=_owed,
        columns=[tasks.c.person],
        hand_over=_name,
        end=_name,
        ending="holdings.to_body",
        unattended=_unattended,
    ),
)
