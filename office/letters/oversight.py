"""Who may see denouncers, and every look that they took."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from office.kit.changes import change
from office.kit.notices import notify
from office.kit.rendering import show
from office.kit.written import id_in
from office.letters.records import PATH
from office.letters.rights import has_permit
from office.letters.tables import letters, looks, permits

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

LOOKS = f"{PATH}/looks"
A_PAGE = 50


def review(ask: Ask) -> Response:
    found = select(looks).order_by(looks.c.id.desc()).limit(A_PAGE + 1)
    narrowed = {
        it: ask.query[it]
        for it in ("writer", "person")
        if ask.query.get(it, "").isprintable() and ask.query.get(it)
    }
    if "writer" in narrowed:
        found = found.filter_by(writer=id_in(narrowed["writer"]))
    if "person" in narrowed:
        found = found.filter_by(person=narrowed["person"])
    if before := id_in(ask.query.get("before", "")):
        found = found.where(looks.c.id < before)
    with ask.site.office.connect() as connection:
        rows = connection.execute(found).all()
        theirs = select(letters).where(letters.c.writer.in_({it.writer for it in rows}))
        values = {
            "letters": {it.writer: it for it in connection.execute(theirs)},
            "permits": connection.execute(select(permits).order_by(permits.c.at)).all(),
        }
    people = {it.person: it for it in accounts.every(ask.site.doors)}
    shown = {"looks": rows[:A_PAGE], "more": len(rows) > A_PAGE, "narrowed": narrowed}
    return show(ask, "letters/looks.html", 200, people=people, **values, **shown)


def grant(ask: Ask) -> Response:
    """Give a permit or take it away; either stays in the change log."""
    person = accounts.find(ask.site.doors, ask.form.get("person", "")).person
    with change(ask.site.office, ask.by, ask.now) as c:
        has, wanted = has_permit(c.connection, person), "revoke" not in ask.form
        if wanted and not has:
            c.insert(permits, id=person, granted_by=ask.session.person, at=ask.now)
            notify(c.connection, person, "letters.granted", c.now, link=PATH)
        elif has and not wanted:
            c.delete(permits, person)
    return ask.go(LOOKS)
