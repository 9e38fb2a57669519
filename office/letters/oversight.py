"""Who may see denouncers, and every look that they took."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights.departures import notices_of
from office.letters.permissions import has_permit, is_granted
from office.letters.store import PATH
from office.letters.tables import letters, looks, permits

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

LOOKS = f"{PATH}/looks"


def review(request: PageRequest) -> Response:
    query = select(looks).order_by(looks.c.id.desc())
    narrowed = {
        value: request.query[value]
        for value in ("writer", "person")
        if request.query.get(value, "").isprintable() and request.query.get(value)
    }
    if "writer" in narrowed:
        query = query.filter_by(writer=parse_id(narrowed["writer"]))
    if "person" in narrowed:
        query = query.filter_by(person=narrowed["person"])
    if before := parse_id(request.query.get("before", "")):
        query = query.where(looks.c.id < before)
    with request.site.office.connect() as connection:
        rows, paginator = paginate(connection, request, query)
        theirs = select(letters).where(letters.c.writer.in_({row.writer for row in rows}))
        granted = connection.execute(select(permits).order_by(permits.c.at)).all()
        values = {
            "letters": {row.writer: row for row in connection.execute(theirs)},
            "permits": [row for row in granted if has_permit(connection, row.id, request.today)],
        }
    people = {account.person: account for account in accounts.list_accounts(request.site.auth)}
    shown = {"looks": rows, "paginator": paginator, "narrowed": narrowed}
    return render(request, "letters/looks.html", 200, people=people, **values, **shown)


def grant(request: PageRequest) -> Response:
    """Give a permit or take it away; either stays in the change log."""
    person = accounts.find(request.site.auth, request.form.get("person", "")).person
    with change(request.site.office, request.acting_user, request.now) as tx:
        has, wanted = has_permit(tx.connection, person), "revoke" not in request.form
        if is_granted(tx.connection, person) and not (has and wanted):
            tx.delete(permits, person)
        if wanted and not has:
            tx.insert(permits, id=person, granted_by=request.session.person, at=request.now)
            notify(tx.connection, person, "letters.granted", tx.now, link=notices_of(tx, person))
    return request.redirect(LOOKS)
