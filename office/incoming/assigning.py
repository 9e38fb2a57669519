"""Gives a paper to somebody with a day, and tells each what waits for them."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import Text, cast, exists, func, literal, select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import hall_time
from office.incoming import book
from office.incoming.forms import USUAL, OrderForm
from office.incoming.tables import READ, State, incoming
from office.kit.derived_columns import name_key
from office.kit.notices import notify
from office.kit.rights import INSIDE, actor_of, may
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.today import Todo
from office.registers.books import IN
from office.registers.filling import saved, show_form
from office.registers.rights import KEEP, OVERSEE
from office.tasks.records import IS_OPEN
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

# Its open tasks are the to-do; the paper comes back to be closed when they have ended.
IN_TASKS = exists().where(
    tasks.c.subject == literal("document:") + cast(incoming.c.id, Text), IS_OPEN
)


def assign(c: Change, row: RowMapping, order: Mapping[str, Any]) -> int:
    """Somebody new has yet to sign for it. The notice names no more than its number."""
    same = all(row[it] == order[it] for it in ("assignee", "handler"))
    passed = {} if same else {"passed_on": hall_time(c.now).date(), "receipt": ""}
    if order["assignee"] and order["assignee"] != c.by.actor:
        facts = {"link": f"{IN}/{row['id']}", "due": order["due"], "serial": row["serial"]}
        notify(c.connection, order["assignee"], "incoming.given", c.now, **facts)
    return book.amend(c, row, state=State.ASSIGNED, outcome="", **order, **passed)


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        people, row = _readers(connection, ask), book.asked_paper(connection, ask)

    def read(connection: Connection) -> OrderForm:
        kept = book.asked_paper(connection, ask)
        other = "" if kept["assignee"] else kept["handler"]
        form = OrderForm(ask.here.language, ask.form or None, {**kept, "handler": other})
        form.assignee.choices, form.arrived = people, kept["arrived"]
        return form

    def save(c: Change, form: OrderForm) -> int:
        handler = ", ".join(filter(None, (people.get(form.assignee.data), form.handler.data)))
        return assign(c, book.asked_paper(c.connection, ask), form.data | {"handler": handler})

    origin, say = f"{IN}/{row['id']}", partial(text, ask.here.language)
    if saved(ask, read, save):
        return ask.go(origin)
    words = {
        "heading": say("incoming.assign_one", serial=row["serial"]),
        "what": row["title"][:120],
    }
    with ask.site.office.connect() as connection:
        return show_form(ask, read(connection), origin=origin, act=say("incoming.assign"), **words)


def _readers(connection: Connection, ask: Ask) -> dict[str, str]:
    """Return the names of those who could open a paper that is given to them."""
    held = select(post.c.person, unit.c.kind, post.c.rank).join_from(post, unit)
    posts = connection.execute(held.where(post_in_force(hall_time(ask.now).date())))
    inside = {person for person, kind, rank in posts if f"{kind}_{rank}" in INSIDE}
    open = [one for one in accounts.every(ask.site.doors) if not one.closed]
    return {
        one.person: one.name
        for one in sorted(open, key=lambda it: name_key(it.name))
        if one.person in inside or (ask.site.roles_of(one.person) | one.standing) & READ.all
    }


def today(ask: Ask) -> Iterator[Todo]:
    actor, state = actor_of(ask), incoming.c.state
    given = (state == State.ASSIGNED) & ~IN_TASKS
    chores: dict[str, ColumnElement[bool]] = {"mine": given & (incoming.c.assignee == actor.person)}
    if may(actor, OVERSEE, None):
        chores["new"] = state == State.NEW
    if may(actor, KEEP, None):
        late = incoming.c.due < hall_time(ask.now).date()
        chores["late"] = given & late & (incoming.c.assignee != actor.person)
        yield from book.IMPORTER.today(ask)
    first = select(incoming, func.count().over().label("papers")).limit(1)
    first = first.order_by(incoming.c.urgency == USUAL, incoming.c.due.nulls_last(), incoming.c.id)
    with ask.site.office.connect() as connection:
        found = {it: connection.execute(first.where(chores[it])).first() for it in chores}
    say = partial(text, ask.here.language)
    for chore, row in found.items():
        if row:
            title, path = say(f"incoming.todo_{chore}", count=row.papers), f"{IN}/{row.id}"
            due = row.due or (row.arrived if row.urgency != USUAL else None)
            yield Todo(title=title, path=path, act=say("registers.open"), detail=row.title, due=due)
