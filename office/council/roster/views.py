"""The list of people on a day, and the terms."""

import logging
from datetime import date
from typing import Any

from msgspec import structs
from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.sitting import names
from hub.meeting.sitting.terms import parse_term
from hub.web.requests import PageRequest
from office.council.accounts.lookup import find_by_seat
from office.council.accounts.management import create_account, new_account_context
from office.council.roster import operations, queries, term_deletion
from office.council.roster.accounts import change_roster, leavers
from office.council.roster.directory import load_directory
from office.council.roster.forms import TermForm
from office.council.roster.paths import PATH, requested_day, to_roster
from office.council.roster.permissions import KEEPERS
from office.council.roster.rules import Term, is_same_term
from office.council.roster.tables import details, mandates, phones, terms
from office.council.roster.term_deletion import find_obstacle
from office.council.roster.term_end import ends_a_term
from office.kit.acts import run_idempotent, undoable_changes
from office.kit.changes import Change
from office.kit.forms import Form
from office.kit.hooks import Slot
from office.kit.lists.page import parse_ids
from office.kit.notices.tables import mailbox
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.tables import BODY_KINDS, deputy, post, suspension, unit
from office.kit.shortcuts import or_404

log = logging.getLogger(__name__)


def undoable(request: PageRequest) -> str:
    """Return the key of the change that the URL offers to undo, or "" if it cannot be undone."""
    key = request.query.get("done", "")
    return key if undoable_changes(request.db, key, request.session.person) else ""


def render_form(
    request: PageRequest, form: Form, name: str, error: UserError | None = None, **values: object
) -> Response:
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


def index(request: PageRequest, error: UserError | None = None) -> Response:
    asked = request.query.get("q", "").strip()[:60]
    try:
        context = _term_context(request)
    except SQLAlchemyError:  # accounts must be manageable even then
        log.warning("the roster could not be read")
        context = {
            "shown": request.today,
            "term": None,
            "done": "",
            "moves": [],
            "to_hand_over": False,
        }
    everybody = load_directory(request, context["shown"]).values()
    roles = [entry.delegate.role for entry in everybody if entry.delegate]
    seated = find_by_seat(request.site.council_session(), asked)
    found = [
        entry
        for entry in everybody
        if entry.person in seated or names.found(asked, entry.search_text)
    ]
    return render(
        request,
        "roster/list.html",
        refusal=error,
        staff_form=new_account_context(request),
        today=request.today,
        asked=asked,
        total=len(roles),
        chairs=roles.count("chair"),
        delegates=[entry for entry in found if entry.is_delegate],
        others=[entry for entry in found if not entry.is_delegate],
        left_open="left_open" in request.query,
        keeps=request.user.may(KEEPERS),
        sections=load_sections(request, Slot.ROSTER, ""),
        **context,
    )


def add_staff(request: PageRequest) -> Response:
    try:
        return request.redirect(f"/office/people/{create_account(request)}")
    except UserError as error:
        return index(request, error)


def _term_context(request: PageRequest) -> dict[str, Any]:
    day = requested_day(request)
    term = queries.nearest_term(request.db, day)
    return {
        "term": term,
        "shown": term.nearest(day) if term else day,
        "terms": queries.list_terms(request.db),
        "moves": _moves(request.db, term) if term else [],
        "to_hand_over": bool(leavers(request.db, request))
        or ends_a_term(request.db, request.today, date.max),
        "done": undoable(request),
        "term_deleted": "term_deleted" in request.query,
    }


def _moves(connection: Connection, term: Term) -> list[tuple[date, str, int, str]]:
    """Return who joined or left during a term, the latest first.

    Each is a tuple of the day, the catalogue key, the mandate's id and the name.
    """
    moves = []
    for mandate in queries.list_mandates(connection, mandates.c.term == term.id):
        if mandate.first_day > term.first_day:
            moves.append((mandate.first_day, "roster.joined_on", mandate.id, mandate.name))
        if mandate.last_day != term.last_day:
            assert mandate.last_day is not None  # no mandate outlasts its term
            moves.append(
                (mandate.last_day + operations.ONE_DAY, "roster.left_on", mandate.id, mandate.name)
            )
    return sorted(moves, reverse=True)


def edit_term(request: PageRequest) -> Response:
    """Begin a term, or correct the one in the path."""
    stored = _get_term(request.db, request) if request.path else None
    obstacle = stored and find_obstacle(request.db, request.site.sessions.schedule(), stored)
    form = TermForm(
        request.user.language, request.form or None, structs.asdict(stored) if stored else None
    )

    def work(tx: Change) -> bool:
        if stored is None or form.name.data != stored.name:
            _refuse_duplicate(tx.connection, f"{form.name.data} ({form.years.data})", stored)
        if stored is None:
            operations.begin_term(tx, **form.data)
        else:
            term = _get_term(tx.connection, request)
            operations.move_term(tx, term, form.first_day.data)
            tx.update(terms, term.id, **form.data)
        return True

    name = "term" if stored else "new_term"
    deletion = {"obstacle": obstacle} if stored else {}
    try:
        if request.form and form.accepted() and run_idempotent(request, work):
            return to_roster(request, form.first_day.data)
    except UserError as error:
        return render_form(request, form, name, error, **deletion)
    return render_form(request, form, name, None, **deletion)


def _refuse_duplicate(connection: Connection, label: str, stored: Term | None) -> None:
    """Raise UserError if a term other than `stored` has this number."""
    for other in queries.list_terms(connection):
        is_comparable = any(map(all, zip(parse_term(label), parse_term(other.label), strict=True)))
        is_other = other.id != (stored and stored.id)
        if is_other and is_comparable and is_same_term(label, other.label):
            raise UserError("roster.term_exists", label=other.label)


def delete_term(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        term = _get_term(tx.connection, request)
        if obstacle := find_obstacle(tx.connection, request.site.sessions.schedule(), term):
            raise obstacle
        term_deletion.delete_term(tx, term)
        return True

    run_idempotent(request, work)
    return to_roster(request, request.today, term_deleted=True)


def _get_term(connection: Connection, request: PageRequest) -> Term:
    query = select(terms).where(terms.c.id.in_(parse_ids([request.path["term"]])))
    return Term(*or_404(connection.execute(query).first()))


def undo(request: PageRequest) -> Response:
    """Undo the roster's latest change. An earlier one may have others that build on it."""
    tables = (terms, mandates, details, suspension, unit, post, deputy, mailbox, phones)
    allowed_tables = {table.name for table in tables}

    def work(tx: Change) -> bool:
        outside = select(post).join(unit).where(unit.c.kind.not_in(BODY_KINDS))
        before = set(tx.connection.execute(outside))
        for id in undoable_changes(tx.connection, request.form.get("undo", ""), tx.by.actor):
            if queries.changed_since(tx.connection, id):
                raise UserError("data.changed_since")
            tx.undo(id)
        if tx.touched.keys() - allowed_tables or set(tx.connection.execute(outside)) != before:
            raise UserError("data.not_yours")
        return True

    change_roster(request, work)
    return request.redirect(PATH)
