"""Who may see denouncers, and every look that they took."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import false, select

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import format_timestamp
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.log_export import export_log
from office.kit.notices import notify
from office.kit.paging import paginate
from office.kit.periods import Period
from office.kit.rendering import render
from office.kit.rights.ability import Action, find_unable, require_able
from office.kit.rights.departures import notices_of
from office.kit.tables.cells import tidy
from office.letters.permissions import has_permit, is_granted
from office.letters.store import PATH
from office.letters.tables import letters, looks, permits

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from sqlalchemy import Select
    from starlette.responses import Response

    from hub.web.requests import PageRequest

LOOKS = f"{PATH}/looks"
FILTERS = ("person", "letter", "from", "to", "writer")
HEADINGS = (
    *(f"letters.looks_{name}" for name in ("when", "who", "which", "what")),
    "letters.reason",
)


def review(request: PageRequest) -> Response:
    narrowed = look_filters(request, FILTERS)
    try:
        query, error = _filtered(narrowed), None
    except UserError as unreadable_day:
        query, error = select(looks).where(false()), unreadable_day
    if "export" in request.query and not error:
        return export_log(request, "letters.looks", HEADINGS, _export_rows(request, query))
    if before := parse_id(request.query.get("before", "")):
        query = query.where(looks.c.id < before)
    with request.site.office.connect() as connection:
        rows, paginator = paginate(connection, request, query)
        theirs = select(letters).where(letters.c.writer.in_({row.writer for row in rows}))
        granted = connection.execute(select(permits).order_by(permits.c.at)).all()
        values = {
            "unable": find_unable(connection, request.site, Action.WORK, request.today),
            "letters": {row.writer: row for row in connection.execute(theirs)},
            "permits": [row for row in granted if has_permit(connection, row.id, request.today)],
        }
    people = {account.person: account for account in accounts.list_accounts(request.site.auth)}
    shown = {"looks": rows, "paginator": paginator, "narrowed": narrowed, "refusal": error}
    shown["names"] = {person: account.name for person, account in people.items()}
    return render(request, "letters/looks.html", 200, people=people, **values, **shown)


def look_filters(request: PageRequest, names: Iterable[str]) -> dict[str, str]:
    """Return the filters that are in use on a log of looks."""
    return {name: typed for name in names if (typed := tidy(request.query.get(name, "")))}


def _filtered(narrowed: Mapping[str, str]) -> Select[*tuple[Any, ...]]:
    query = select(looks).where(*Period.parse(narrowed).conditions(looks.c.at))
    if "writer" in narrowed:
        query = query.filter_by(writer=parse_id(narrowed["writer"]))
    if "person" in narrowed:
        query = query.filter_by(person=narrowed["person"])
    if "letter" in narrowed:
        coded = letters.c.code == narrowed["letter"].replace(" ", "")
        query = query.where(looks.c.writer.in_(select(letters.c.writer).where(coded)))
    return query.order_by(looks.c.id.desc())


def _export_rows(request: PageRequest, query: Select[*tuple[Any, ...]]) -> list[list[str]]:
    language, names = request.user.language, accounts.names(request.site.auth)
    looked_at = letters.c.writer.in_(select(looks.c.writer))
    codes = defaultdict(list)
    with request.site.office.connect() as connection:
        rows = connection.execute(query).all()
        for writer, code in connection.execute(
            select(letters.c.writer, letters.c.code).where(looked_at).order_by(letters.c.id)
        ):
            codes[writer].append(code)
    exported = []
    for look in rows:
        without_letter = "letters.sender" if look.field == "submission" else "letters.visitor"
        which = ", ".join(codes[look.writer]) or text(language, without_letter, number=look.writer)
        who, what = (
            names.get(look.person, look.person),
            text(language, f"letters.field_{look.field}"),
        )
        exported.append([format_timestamp(look.at), who, which, what, look.reason])
    return exported


def grant(request: PageRequest) -> Response:
    """Give a permit or take it away; either stays in the change log."""
    person = accounts.find(request.site.auth, request.form.get("person", "")).person
    with change(request.site.office, request.acting_user, request.now) as tx:
        has, wanted = has_permit(tx.connection, person), "revoke" not in request.form
        if is_granted(tx.connection, person) and not (has and wanted):
            tx.delete(permits, person)
        if wanted and not has:
            if person in find_unable(tx.connection, request.site, Action.WORK, request.today):
                require_able(tx.connection, Action.WORK, person, request.today)
            tx.insert(permits, id=person, granted_by=request.session.person, at=request.now)
            notify(tx.connection, person, "letters.granted", tx.now, link=notices_of(tx, person))
    return request.redirect(LOOKS)
