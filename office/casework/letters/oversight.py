"""Shows and exports the log of who has seen protected writers, and grants the permits for that."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from sqlalchemy import Select, false, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import format_timestamp
from hub.web.requests import PageRequest
from office.casework.letters.permissions import has_permit, is_granted
from office.casework.letters.store import PATH, list_letters
from office.casework.letters.tables import Look, Permit, letters, looks, permits
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.log_export import export_log
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import undo_notices
from office.kit.paging import paginate
from office.kit.periods import Period
from office.kit.rendering import render
from office.kit.rights.ability import Action, find_unable, require_able
from office.kit.rights.departures import notices_of
from office.kit.tabular.cells import tidy

LOOKS = f"{PATH}/looks"
FILTERS = ("person", "letter", "from", "to", "writer")
HEADINGS = (
    *(f"letters.looks_{name}" for name in ("when", "who", "which", "what")),
    "letters.reason",
)


def review(request: PageRequest) -> Response:
    filters = look_filters(request, FILTERS)
    try:
        query, error = _filtered(filters), None
    except UserError as unreadable_day:
        query, error = select(looks).where(false()), unreadable_day
    if "export" in request.query and not error:
        return export_log(request, "letters.looks", HEADINGS, _export_rows(request, query))
    if before := parse_id(request.query.get("before", "")):
        query = query.where(looks.c.id < before)
    rows, paginator = paginate(request.db, request, query)
    listed = [Look.from_row(row) for row in rows]
    theirs = list_letters(request.db, letters.c.writer.in_({look.writer for look in listed}))
    granted = fetch_all(request.db, Permit, select(permits).order_by(permits.c.at))
    values = {
        "unable": find_unable(request.db, request.site, Action.WORK, request.today),
        "letters": {letter.writer: letter for letter in theirs},
        "permits": [row for row in granted if has_permit(request.db, row.id, request.today)],
    }
    people = {account.person: account for account in accounts.list_accounts(request.site.auth)}
    shown = {"looks": listed, "paginator": paginator, "narrowed": filters, "refusal": error}
    shown["names"] = {person: account.name for person, account in people.items()}
    return render(request, "letters/looks.html", 200, people=people, **values, **shown)


def look_filters(request: PageRequest, names: Iterable[str]) -> dict[str, str]:
    """Return the filters that are in use on a log of looks."""
    return {name: typed for name in names if (typed := tidy(request.query.get(name, "")))}


def _filtered(filters: Mapping[str, str]) -> Select[*tuple[Any, ...]]:
    query = select(looks).where(*Period.parse(filters).conditions(looks.c.at))
    if "writer" in filters:
        query = query.filter_by(writer=parse_id(filters["writer"]))
    if "person" in filters:
        query = query.filter_by(person=filters["person"])
    if "letter" in filters:
        coded = letters.c.code == filters["letter"].replace(" ", "")
        query = query.where(looks.c.writer.in_(select(letters.c.writer).where(coded)))
    return query.order_by(looks.c.id.desc())


def _export_rows(request: PageRequest, query: Select[*tuple[Any, ...]]) -> list[list[str]]:
    language, names = request.user.language, accounts.names(request.site.auth)
    looked_at = letters.c.writer.in_(select(looks.c.writer))
    codes = defaultdict(list)
    rows = fetch_all(request.db, Look, query)
    for writer, code in request.db.execute(
        select(letters.c.writer, letters.c.code).where(looked_at).order_by(letters.c.id)
    ):
        codes[writer].append(code)
    exported = []
    for look in rows:
        without_letter = "letters.sender" if look.field == "submission" else "letters.visitor"
        which = ", ".join(codes[look.writer]) or text(language, without_letter, number=look.writer)
        who = names.get(look.person, look.person)
        what = text(language, f"letters.field_{look.field}")
        exported.append([format_timestamp(look.at), who, which, what, look.reason])
    return exported


def grant(request: PageRequest) -> Response:
    """Give a permit or take it away; either stays in the change log."""
    person = accounts.find(request.site.auth, request.form.get("person", "")).person
    with change(request.site.office, request.acting_user, request.now) as tx:
        tx.request = request  # the notice's link depends on its reader's roles
        is_valid, wanted = has_permit(tx.connection, person), "revoke" not in request.form
        if is_granted(tx.connection, person) and not (is_valid and wanted):
            granted_at = tx.connection.scalars(select(permits.c.at).filter_by(id=person)).one()
            undo_notices(tx.connection, granted_at, notice.c.key.in_(["letters.granted"]))
            tx.delete(permits, person)
        if wanted and not is_valid:
            if person in find_unable(tx.connection, request.site, Action.WORK, request.today):
                require_able(tx.connection, Action.WORK, person, request.today)
            tx.insert(permits, id=person, granted_by=request.session.person, at=request.now)
            notify(tx.connection, person, "letters.granted", tx.now, link=notices_of(tx, person))
    return request.redirect(LOOKS)
