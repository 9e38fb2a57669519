"""List, add and change the members of the delegation."""

from functools import partial
from itertools import count

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.administration.delegation.forms import TITLES, MemberForm
from office.council.roster.queries import members_on, seniority
from office.council.units.appointments import NewPost, appoint
from office.council.units.queries import accounts_by_name
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.doubles import check_new_name
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.rights.tables import HeldPost, post
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import format_value
from office.kit.workspaces import (
    delegation_unit,
)
from office.planning.invitations.rules import OUTSIDE_PREFIX

PATH = "/office/delegation"


def index(request: PageRequest) -> Response:
    posts = _posts(request.db)
    members = members_on(request.db, delegation_unit(request.db) or 0, request.today)
    delegates = {member.person for member in members if member.delegate}
    delegates |= {
        held.person for held in posts if Role.DELEGATE in request.site.roles_of(held.person)
    }
    names = accounts.names(request.site.auth)
    return render(
        request,
        "delegation/index.html",
        rows=posts,
        names=names,
        delegates=delegates,
        written=format_value,
    )


def member(request: PageRequest) -> Response:
    new_accounts: list[accounts.NewAccount] = []
    if save_form(request, partial(_form, request), partial(_save, request, new_accounts)):
        if new_accounts:
            accounts.enrol(request.site.auth, new_accounts, request.acting_user, request.now)
        return request.redirect(PATH)
    t = partial(text, request.user.language)
    form = _form(request, request.db)
    held = _edited(request, request.db)
    heading = (
        accounts.names(request.site.auth).get(held.person, held.person)
        if held
        else t("delegation.add")
    )
    return render_form(
        request,
        form,
        "delegation/member.html",
        heading=heading,
        what=t("parts.fill_in"),
        act=t("parts.save"),
        origin=PATH,
    )


def _posts(connection: Connection) -> list[HeldPost]:
    query = select(post).filter_by(unit=delegation_unit(connection))
    return sorted(fetch_all(connection, HeldPost, query), key=seniority)


def _edited(request: PageRequest, connection: Connection) -> HeldPost | None:
    """Return the post in the URL, or None for a new one. Nobody may edit their own."""
    if "id" not in request.path:
        return None
    query = select(post).filter_by(
        id=parse_id(request.path["id"]), unit=delegation_unit(connection)
    )
    return or_404(
        fetch_first(connection, HeldPost, query.where(post.c.person != request.session.person))
    )


def _form(request: PageRequest, connection: Connection) -> MemberForm:
    if held := _edited(request, connection):
        position = "deputy" if seniority(held)[1] else held.rank
        form = MemberForm(
            request.user.language, request.form or None, held.as_dict() | {"position": position}
        )
        del form["person"], form["name"]
        return form
    form = MemberForm(
        request.user.language,
        request.form or None,
        None if request.form else {"first_day": request.today},
    )
    serving = {
        held.person
        for held in _posts(connection)
        if not held.last_day or held.last_day >= request.today
    }
    form.person.choices = {
        person: f"{account.name} ({person})"
        for person, account in accounts_by_name(request).items()
        if not account.closed
        and not person.startswith(OUTSIDE_PREFIX)
        and person not in (*serving, request.session.person)
    }
    return form


def _save(
    request: PageRequest, new_accounts: list[accounts.NewAccount], tx: Change, form: MemberForm
) -> int:
    """Update or add a post, and return its id. A new person's account goes into `new_accounts`."""
    title, rank = TITLES[form.position.data], "member" if form.position.data == "member" else "head"
    first, last = form.first_day.data, form.last_day.data
    if held := _edited(request, tx.connection):
        tx.update(post, held.id, title=title, rank=rank, first_day=first, last_day=last)
        return held.id
    person = form.person.data
    if not person:
        names = accounts.names(request.site.auth)
        check_new_name(
            form.name.data,
            (name for key, name in names.items() if not key.startswith(OUTSIDE_PREFIX)),
        )
        known = (*names, *tx.connection.scalars(select(post.c.person)))
        taken = {key.upper() for key in known}
        person = next(key for number in count(1) if (key := f"QH{number:02}") not in taken)
        new_accounts.append(
            accounts.NewAccount(person=person, name=form.name.data, is_delegate=True)
        )
    unit_id = or_404(delegation_unit(tx.connection))
    return appoint(tx, NewPost(unit_id, person, title, rank, first, last))
