"""The to-dos of the register of incoming papers."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import ColumnElement, Text, cast, false, func, literal, or_, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.incoming import book
from office.incoming.forms import USUAL
from office.incoming.tables import IncomingPaper, State, incoming, overdue
from office.kit.database.records import fetch_first
from office.kit.registry import active_slices
from office.kit.rights import actor_of, may
from office.kit.rights.ability import Action, can_act
from office.kit.rights.departures import has_left
from office.kit.today import Todo
from office.registers.books import IN
from office.registers.permissions import KEEP, OVERSEE


def has_open_work() -> ColumnElement[bool]:
    """Match papers with open tasks. Such a paper is a to-do again only when they have ended."""
    subject = literal("document:") + cast(incoming.c.id, Text)
    queries = (office_slice.open_subjects for office_slice in active_slices())
    conditions = [
        query.where(query.selected_columns[0] == subject).exists()
        for query in queries
        if query is not None
    ]
    return or_(false(), *conditions)


class _MostUrgent(IncomingPaper, frozen=True):
    papers: int  # how many wait for the same chore, this one included


def today(request: PageRequest, *, only_own: bool = False) -> Iterator[Todo]:
    """Yield one to-do for each kind of chore, linked to its most urgent paper.

    The chores are the user's own papers, new ones, those whose assignee is gone ("unowned"), and
    other people's late ones.
    """
    actor, state = actor_of(request), incoming.c.state
    assigned = (state == State.ASSIGNED) & ~has_open_work()
    chores: dict[str, ColumnElement[bool]] = {
        "mine": assigned & (incoming.c.assignee == actor.person)
    }
    if not only_own and may(actor, OVERSEE, None):
        chores["new"] = state == State.NEW
        left = has_left(incoming.c.assignee, incoming.c.passed_on, request.today)
        is_able = can_act(Action.BE_NOTIFIED, incoming.c.assignee, request.today)
        chores["unowned"] = assigned & (left | ~is_able)
    if not only_own and may(actor, KEEP, None):
        late = overdue(request.today)
        chores["late"] = assigned & late & (incoming.c.assignee != actor.person)
        yield from book.IMPORTER.today(request)
    first = select(incoming, func.count().over().label("papers")).limit(1)
    first = first.order_by(incoming.c.urgency == USUAL, incoming.c.due.nulls_last(), incoming.c.id)
    with request.site.office.connect() as connection:
        most_urgent = {
            chore: fetch_first(connection, _MostUrgent, first.where(chores[chore]))
            for chore in chores
        }
    t = partial(text, request.user.language)
    for chore, paper in most_urgent.items():
        if paper:
            title, path = t(f"incoming.todo_{chore}", count=paper.papers), f"{IN}/{paper.id}"
            due = paper.due or (paper.arrived if paper.urgency != USUAL else None)
            yield Todo(title=title, path=path, act=t("registers.open"), detail=paper.title, due=due)
