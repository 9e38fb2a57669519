"""The page that assigns a paper with a deadline, and the to-dos of the incoming register."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import ColumnElement, Connection, Text, cast, false, func, literal, or_, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.incoming import book
from office.incoming.book import assign
from office.incoming.forms import USUAL, AssignmentForm
from office.incoming.tables import READ, IncomingPaper, State, incoming, overdue
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.derived_columns import name_key
from office.kit.forms.views import render_form, save_form
from office.kit.registry import active_slices
from office.kit.rights import actor_of, may
from office.kit.rights.ability import Action, can_act, only_able
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.departures import has_left
from office.kit.rights.tables import INSIDE_KINDS, post, unit
from office.kit.today import Todo
from office.registers.books import IN
from office.registers.permissions import KEEP, OVERSEE

# The delegation's posts give no right to the council's register.
READING_KINDS = frozenset(INSIDE_KINDS) - {"delegation"}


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


def page(request: PageRequest) -> Response:
    """Show or save the form that assigns a paper."""
    with request.site.office.connect() as connection:
        people, paper = _readers(connection, request), book.get_paper(connection, request)

    def read(connection: Connection) -> AssignmentForm:
        stored = book.get_paper(connection, request)
        other = "" if stored.assignee else stored.handler
        form = AssignmentForm(
            request.user.language, request.form or None, {**stored.as_dict(), "handler": other}
        )
        form.assignee.choices = only_able(connection, request, Action.WORK, people)
        form.arrived = stored.arrived
        return form

    def save(tx: Change, form: AssignmentForm) -> int:
        handler = ", ".join(filter(None, (people.get(form.assignee.data), form.handler.data)))
        return assign(tx, book.get_paper(tx.connection, request), form.data | {"handler": handler})

    origin, t = f"{IN}/{paper.id}", partial(text, request.user.language)
    if save_form(request, read, save):
        return request.redirect(origin)
    words = {
        "heading": t("incoming.assign_one", serial=paper.serial),
        "what": paper.title[:120],
        "subjects": [f"document:{paper.id}"],
    }
    with request.site.office.connect() as connection:
        return render_form(
            request,
            read(connection),
            "registers/form.html",
            origin=origin,
            act=t("incoming.assign"),
            **words,
        )


def _readers(connection: Connection, request: PageRequest) -> dict[str, str]:
    """Return the names, by account, of those who could open a paper assigned to them."""
    query = select(post.c.person, unit.c.kind).join_from(post, unit)
    posts = connection.execute(query.where(post_is_staffed(localtime(request.now).date())))
    inside = {person for person, kind in posts if kind in READING_KINDS}
    site = request.site

    def reads_by_session_role(person: str) -> bool:
        return bool(site.roles_of(person) & READ.all and site.roles_today(person) & READ.all)

    active = [account for account in accounts.list_accounts(site.auth) if not account.closed]
    return {
        account.person: account.name
        for account in sorted(active, key=lambda account: name_key(account.name))
        if account.person in inside
        or account.standing & READ.all
        or reads_by_session_role(account.person)
    }


class _MostUrgent(IncomingPaper, frozen=True):
    papers: int  # how many wait for the same chore, this one included


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for each kind of chore, linked to its most urgent paper.

    The chores are the user's own papers, new ones, those whose assignee is gone ("unowned"), and
    other people's late ones.
    """
    actor, state = actor_of(request), incoming.c.state
    assigned = (state == State.ASSIGNED) & ~has_open_work()
    chores: dict[str, ColumnElement[bool]] = {
        "mine": assigned & (incoming.c.assignee == actor.person)
    }
    if may(actor, OVERSEE, None):
        chores["new"] = state == State.NEW
        left = has_left(incoming.c.assignee, incoming.c.passed_on, request.today)
        is_able = can_act(Action.BE_NOTIFIED, incoming.c.assignee, request.today)
        chores["unowned"] = assigned & (left | ~is_able)
    if may(actor, KEEP, None):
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
