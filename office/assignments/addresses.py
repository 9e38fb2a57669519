"""The page of the bodies' own e-mail addresses, and all links that an address holds."""

from typing import Any

from sqlalchemy import Connection, Row, select
from starlette.responses import Response

from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from office.assignments.contacts import address_of, remember_address
from office.assignments.kinds import assignment_kinds
from office.assignments.links import Links
from office.assignments.tables import contacts
from office.kit.changes import Change, change
from office.kit.forms import EmailField, Form
from office.kit.rendering import render
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.tables import post, unit
from office.kit.tables.words import normalize_text

PATH = "/office/addresses"
MAX_NAME = 500


class BodyAddressForm(Form):
    address = EmailField("assignments.address", width=6)


def links_at(connection: Connection, body: str, address: str) -> list[tuple[Links, Row[Any]]]:
    """Return a body's active links of all kinds that were mailed to an address."""
    kinds = [kind.reminders.links for kind in assignment_kinds(with_off=True)] if address else []
    return [
        (links, link)
        for links in kinds
        for link in links.active(
            connection, links.table.c.body == body, links.table.c.address == address
        )
    ]


def revoke_address(tx: Change, body: str, address: str) -> None:
    for links, link in links_at(tx.connection, body, address):
        links.revoke(tx, link.id)


def index(request: PageRequest) -> Response:
    current = select(unit.c.name).where(
        unit.c.last_day.is_(None) | (unit.c.last_day >= request.today)
    )
    staffed = select(unit.c.name).join_from(unit, post).where(post_is_staffed(request.today))
    with request.site.office.connect() as connection:
        known = {row.name: row.address for row in connection.execute(select(contacts))}
        names = sorted({*known, *connection.scalars(current)}, key=normalize_text)
        context = {"names": names, "known": known, "staffed": set(connection.scalars(staffed))}
    return render(request, "assignments/addresses.html", 200, **context)


def edit(request: PageRequest) -> Response:
    """The body is given by name, because a ministry is not a unit."""
    body = request.query.get("body", "")
    if not 0 < len(body) <= MAX_NAME or not body.isprintable():
        raise UserError("doors.no_page")
    with request.site.office.connect() as connection:
        address = address_of(connection, body)
        count = len(links_at(connection, body, address))
    form = BodyAddressForm(request.user.language, request.form or None, {"address": address})
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            if request.form.get("revoke") == address:
                revoke_address(tx, body, address)
            remember_address(tx, body, form.data["address"])
        return request.redirect(PATH)
    context = {"body": body, "address": address, "count": count, "form": form}
    return render(request, "assignments/address.html", **context)
