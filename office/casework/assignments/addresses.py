"""The bodies' own e-mail addresses, and all links that an address holds.

`subject` is the key of the page that shows a section, such as a unit's.
"""

from typing import Any
from urllib.parse import urlencode

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import assignment_kinds
from office.casework.assignments.links import BodyLink, Links
from office.casework.assignments.open_work import count_open_work, mail_open_work
from office.council.units.addresses import address_of, remember_address
from office.council.units.register import UNITS
from office.council.units.tables import contacts
from office.kit.changes import Change, change
from office.kit.database.records import get_or_404
from office.kit.forms import EmailField, Form
from office.kit.rendering import render
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.groups import OFFICE
from office.kit.rights.tables import Unit, post, unit
from office.kit.subjects import Subject
from office.kit.tabular.words import normalize_text

PATH = "/office/addresses"
MAX_NAME = 500


class BodyAddressForm(Form):
    address = EmailField("assignments.address", width=6)


def links_at(
    connection: Connection, body: str, address: str, *, with_copied: bool = False
) -> list[tuple[Links, BodyLink]]:
    addresses = {address, ""} if with_copied else {address} - {""}  # a copied link has none
    kinds = [kind.reminders.links for kind in assignment_kinds(with_off=True)] if addresses else []
    return [
        (links, link)
        for links in kinds
        for link in links.list_active(
            connection, links.table.c.body == body, links.table.c.address.in_(addresses)
        )
    ]


def revoke_address(tx: Change, body: str, address: str, *, with_copied: bool = False) -> None:
    """Revoke all of a body's links at an address, and with `with_copied` the copied ones too."""
    for links, link in links_at(tx.connection, body, address, with_copied=with_copied):
        links.revoke(tx, link.id)


def address_book(request: PageRequest, subject: str = "") -> dict[str, Any] | None:
    """Return how each body is reached, or None if the user is not of the Office.

    `known` has the addresses by name. The others are sets of unit names: those that exist today,
    those with staff, and those that the user's list of units shows.
    """
    if not request.user.may(OFFICE):
        return None
    names = select(unit.c.name)
    current = names.where(unit.c.last_day.is_(None) | (unit.c.last_day >= request.today))
    staffed = names.join_from(unit, post).where(post_is_staffed(request.today))
    return {
        "known": {row.name: row.address for row in request.db.execute(select(contacts))},
        "current": set(request.db.scalars(current)),
        "staffed": set(request.db.scalars(staffed)),
        "listed": set(request.db.scalars(names.where(UNITS.visible(request)))),
    }


def other_bodies(request: PageRequest, subject: str) -> dict[str, Any] | None:
    """Return the address book with `others`, the bodies that the list of units does not show.

    Those are ministries, and units whose page the user cannot open. Return None if there are none.
    """
    book = address_book(request)
    if book and (others := {*book["known"], *book["current"]} - book["listed"]):
        return book | {"others": sorted(others, key=normalize_text)}
    return None


def unit_section(request: PageRequest, subject: str) -> dict[str, Any] | None:
    if not request.user.may(OFFICE):
        return None
    name = get_or_404(request.db, Unit, Subject.parse(subject).id).name
    return _form_context(request, name)


def edit(request: PageRequest) -> Response:
    """Show or save a body's address.

    The body is given by name, because a ministry is not a unit.
    """
    body = request.query.get("body", "")
    if not 0 < len(body) <= MAX_NAME or not body.isprintable():
        raise NotFound
    edited = _form_context(request, body)
    form = edited["form"]
    form["address"].required = "mail" in request.form
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            if request.form.get("revoke") == edited["address"]:
                revoke_address(tx, body, edited["address"], with_copied=True)
            remember_address(tx, body, form.data["address"])
            if "mail" in request.form:
                mail_open_work(tx, body, form.data["address"])
        return request.redirect(UNITS.path)
    return render(request, "assignments/address.html", body=body, form=form, edited=edited)


def _form_context(request: PageRequest, body: str) -> dict[str, Any]:
    address = address_of(request.db, body)
    count = len(links_at(request.db, body, address, with_copied=True))
    owed = count_open_work(request.db, body)
    form = BodyAddressForm(request.user.language, request.form or None, {"address": address})
    action = f"{PATH}/edit?{urlencode({'body': body})}"
    ticked = {name for name in ("mail", "revoke") if name in request.form}
    return {
        "action": action,
        "address": address,
        "count": count,
        "owed": owed,
        "ticked": ticked,
        "form": form,
    }
