"""The roster of a day, its terms, the usual bodies, and leavers' accounts."""

from datetime import date

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import UserError
from hub.meeting.sitting import names
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.formats import to_iso_date
from office.kit.forms import Form
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.actors import covers
from office.kit.rights.tables import deputy, post, unit
from office.roster import operations, queries
from office.roster.accounts import change_roster, close_leavers, leavers
from office.roster.bodies import OWN_KINDS, missing_bodies
from office.roster.forms import TermForm
from office.roster.permissions import KEEPERS
from office.roster.rules import BODY_KINDS, Term
from office.roster.tables import details, mandates, terms
from office.units.queries import row_of

PATH = "/office/roster"


def parse_day(raw_value: str) -> date | None:
    try:
        day = date.fromisoformat(to_iso_date(raw_value))
    except (ValueError, UserError):
        return None
    return day if 1900 <= day.year <= 2100 else None


def requested_day(request: PageRequest) -> date:
    return parse_day(request.query.get("day", "")) or request.today


def to_roster(request: PageRequest, day: date, *, left_open: int = 0) -> Response:
    """Show the roster after a change from `day`, with the offer to undo it."""
    query = f"day={max(day, request.today)}&done={submission_key(request)}"
    return request.redirect(f"{PATH}?{query}" + ("&left_open" if left_open else ""))


def undoable(connection: Connection, request: PageRequest) -> str:
    key = request.query.get("done", "")
    return key if undoable_changes(connection, key, request.session.person) else ""


def render_form(
    request: PageRequest, form: Form, name: str, error: UserError | None = None, **values: object
) -> Response:
    """Show a form under the words `roster.form_<name>`."""
    title = text(request.user.language, f"roster.form_{name}")
    hint = text(request.user.language, f"roster.hint_{name}")
    return render(
        request,
        "roster/form.html",
        form=form,
        title=title,
        hint=hint,
        refusal=error,
        **values,
    )


def index(request: PageRequest) -> Response:
    day = requested_day(request)
    asked = request.query.get("q", "").strip()[:60]
    with request.site.office.connect() as connection:
        term = queries.nearest_term(connection, day)
        day = term.nearest(day) if term else day
        delegates = queries.delegates_on(connection, day)
        serving = connection.execute(select(mandates).where(covers(mandates, day)))
        values = {
            "mandate_of": {row.person: row.id for row in serving},
            "terms": queries.list_terms(connection),
            "moves": _moves(connection, term) if term else [],
            "leavers": leavers(connection, request),
            "done": undoable(connection, request),
        }
    found = (
        delegate
        for delegate in delegates.values()
        if names.found(
            asked,
            " ".join((delegate.name, delegate.person, *(held.body for held in delegate.positions))),
        )
    )
    everybody = accounts.list_accounts(request.site.auth)
    return render(
        request,
        "roster/list.html",
        200,
        term=term,
        shown=day,
        today=request.today,
        asked=asked,
        total=len(delegates),
        chairs=sum(delegate.role == "chair" for delegate in delegates.values()),
        delegates=sorted(found, key=lambda delegate: names.sort_key(delegate.name)),
        closed={account.person for account in everybody if account.closed},
        left_open="left_open" in request.query,
        keeps=request.user.may(KEEPERS),
        sections=load_sections(request, Slot.ROSTER, ""),
        **values,
    )


def _moves(connection: Connection, term: Term) -> list[tuple[date, str, int, str]]:
    """Return who joined or left during a term, the latest first."""
    moves = []
    for row in connection.execute(select(mandates).filter_by(term=term.id)):
        if row.first_day > term.first_day:
            moves.append((row.first_day, "roster.joined_on", row.id, row.name))
        if row.last_day != term.last_day:
            moves.append((row.last_day + operations.ONE_DAY, "roster.left_on", row.id, row.name))
    return sorted(moves, reverse=True)


def edit_term(request: PageRequest) -> Response:
    """Begin a term, or correct the one in the path."""
    with request.site.office.connect() as connection:
        row = row_of(connection, terms, request.path["term"]) if request.path else None
    form = TermForm(request.user.language, request.form or None, row)

    def work(tx: Change) -> bool:
        if row is None:
            operations.begin_term(tx, **form.data)
        else:
            term = Term(*row_of(tx.connection, terms, row["id"]).values())
            operations.move_term(tx, term, form.first_day.data)
            tx.update(terms, term.id, **form.data)
        return True

    name = "term" if row else "new_term"
    try:
        if request.form and form.accepted() and run_idempotent(request, work):
            return to_roster(request, form.first_day.data)
    except UserError as error:
        return render_form(request, form, name, error)
    return render_form(request, form, name)


def bodies(request: PageRequest) -> Response:
    """Show the council's bodies with their members, and offer the usual ones that it lacks."""
    with request.site.office.connect() as connection:
        existing = [
            (row, queries.members_on(connection, row.id, request.today))
            for kind in OWN_KINDS
            for row in queries.bodies_on(connection, request.today, kind)
        ]
        missing = missing_bodies(connection, current_profile(), request.today)
    return render(
        request,
        "roster/bodies.html",
        existing=existing,
        missing=missing if request.user.may(KEEPERS) else [],
        names=accounts.names(request.site.auth),
    )


def add_bodies(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        for body in missing_bodies(tx.connection, current_profile(), request.today):
            if body.name in request.form_lists.get("body", []):
                operations.get_or_create_unit(tx, body.kind, body.name, request.today)
        return True

    run_idempotent(request, work)
    return request.redirect(f"{PATH}/bodies")


def close(request: PageRequest) -> Response:
    left_open = close_leavers(request, request.form_lists.get("close", []))
    return to_roster(request, request.today, left_open=left_open)


def undo(request: PageRequest) -> Response:
    """Undo the roster's latest change. An earlier one may have others that build on it."""
    own = {table.name for table in (terms, mandates, details, unit, post, deputy)}

    def work(tx: Change) -> bool:
        outside = select(post).join(unit).where(unit.c.kind.not_in(BODY_KINDS))
        before = set(tx.connection.execute(outside))
        for id in undoable_changes(tx.connection, request.form.get("undo", ""), tx.by.actor):
            if queries.changed_since(tx.connection, id):
                raise UserError("data.changed_since")
            tx.undo(id)
        if tx.touched.keys() - own or set(tx.connection.execute(outside)) != before:
            raise UserError("data.not_yours")
        return True

    change_roster(request, work)
    return request.redirect(PATH)
