"""The page that assigns a paper with a deadline."""

from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.derived_columns import name_key
from office.kit.forms.views import render_form, save_form
from office.kit.rights.ability import Action, only_able
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.tables import INSIDE_KINDS, post, unit
from office.papers.incoming import book
from office.papers.incoming.book import assign
from office.papers.incoming.forms import AssignmentForm
from office.papers.incoming.tables import READ
from office.papers.registers.books import IN

# The delegation's posts give no right to the council's register.
READING_KINDS = frozenset(INSIDE_KINDS) - {"delegation"}


def page(request: PageRequest) -> Response:
    people, paper = _readers(request), book.get_paper(request.db, request)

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
        order = form.data
        order["handler"] = handler
        return assign(tx, book.get_paper(tx.connection, request), **order)

    origin, t = f"{IN}/{paper.id}", partial(text, request.user.language)
    if save_form(request, read, save):
        return request.redirect(origin)
    words = {
        "heading": t("incoming.assign_one", serial=paper.serial),
        "what": paper.title[:120],
        "subjects": [f"document:{paper.id}"],
    }
    return render_form(
        request,
        read(request.db),
        "registers/form.html",
        origin=origin,
        act=t("incoming.assign"),
        **words,
    )


def _readers(request: PageRequest) -> dict[str, str]:
    """Return the names, by account, of those who could open a paper assigned to them."""
    query = select(post.c.person, unit.c.kind).join_from(post, unit)
    posts = request.db.execute(query.where(post_is_staffed(localtime(request.now).date())))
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
