"""The one screen on which the words of any source become tasks."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.assignments.contacts import NamedLead, is_reachable, people_of_lead
from office.casework.tasks.doing.reach import locked_out
from office.casework.tasks.giving import instructions, operations, row_form
from office.casework.tasks.giving.queries import address_of, open_drafts_of
from office.casework.tasks.giving.sheet import Sheet, State
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.reminders.absence import absence_warning
from office.casework.tasks.tables import tasks
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.rendering import render
from office.kit.rights import actor_of


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the sheet of the subject in the query, or without one the form of an instruction."""
    if not (subject := request.query.get("subject", "")):
        return instructions.page(request)
    sheet = _sheet(request.db, request)
    if sheet is None:
        held = len(_held_row_ids(request.db, request))
        return render(request, "giving/gone.html", 400, count=held, address=address_of(subject))
    values = _editor(request, sheet) | _warnings(request, sheet)
    values |= {
        "done": get_action_summary(request.db, request, tasks),
        "address": address_of(subject),
    }
    values |= {"sheet": sheet, "subject": subject, "today": request.today, "refusal": refusal}
    return render(request, "giving/sheet.html", **values)


def act(request: PageRequest) -> Response:
    if not (subject := request.query.get("subject", "")):
        return instructions.page(request)
    try:
        key = run_idempotent(request, lambda tx: _apply_form(tx, request))
    except UserError as error:
        return index(request, error)
    if key is None:
        return index(request)
    if request.form["act"] == "discard":
        return request.redirect("/office")
    return request.redirect(
        address_of(subject) + (f"#line-{key}" if key else f"&done={submission_key(request)}")
    )


def undo(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        for change in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            operations.undo(tx, change)
        return True

    run_idempotent(request, work)
    return request.redirect(address_of(request.form.get("query", "")))


def _apply_form(tx: Change, request: PageRequest) -> str | None:
    """Do what the form's `act` asks: discard the saved rows, give the ready ones, or change one.

    Return the changed row's key, "" after an action on all rows, or None if the form is not valid
    or the source is gone.
    """
    sheet, action = _sheet(tx.connection, request), request.form.get("act")
    if action == "discard":
        for id in _held_row_ids(tx.connection, request):
            tx.update(drafts, id, state=State.LEFT_OUT)
        return ""
    if sheet is None:
        return None
    if action == "give":
        if not sheet.ready or request.form.get("seen") != sheet.mark:
            raise UserError("giving.changed_meanwhile")
        operations.give_ready(tx, sheet)
        return ""
    return _change_row(tx, request, sheet)


def _change_row(tx: Change, request: PageRequest, sheet: Sheet) -> str | None:
    """Save a row, choose its lead or leave it out. Return its key, or None if it is not valid."""
    row, action = row_form.row_of(sheet, request.query.get("line", "")), request.form.get("act")
    if row and action == "save":
        return row_form.save(tx, request, sheet, row)
    if row is None or row.key == row_form.NEW or action not in ("choose", "leave"):
        raise UserError("giving.changed_meanwhile")
    if action == "choose":
        return row_form.choose_lead(tx, sheet, row, request.form.get("lead", ""))
    operations.save_row(tx, row, State.LEFT_OUT)
    return row.key


def _sheet(connection: Connection, request: PageRequest) -> Sheet | None:
    """Build the sheet of the subject in the query, or return None if it has no usable text."""
    passages = passages_of(connection, request.query["subject"], actor_of(request))
    return Sheet(connection, passages, request.today) if passages else None


def _held_row_ids(connection: Connection, request: PageRequest) -> list[int]:
    subject = request.query["subject"]
    query = select(drafts.c.id).where(
        open_drafts_of(request.session.person), drafts.c.subject == subject
    )
    return list(connection.scalars(query)) if subject.isprintable() else []


def _editor(request: PageRequest, sheet: Sheet) -> dict[str, object]:
    """Return the page's values for the current row: the edited one, or the first held back."""
    edited = row_form.row_of(sheet, request.query.get("line", ""))
    form = row_form.form_of(request.db, request, sheet, edited) if edited else None
    if form and request.form.get("act") == "save":
        form.accepted()
    current = edited or next(iter(sheet.held), None)
    likely = []
    if current and not current.draft.lead:
        likely = sheet.proposer.bodies.likely(current.quote, current.passage.place)
    return {"edited": edited, "form": form, "current": current, "likely": likely}


def _warnings(request: PageRequest, sheet: Sheet) -> dict[str, object]:
    """Return the page's values that say which leads are away, unreachable or cannot sign in."""
    directory, language = sheet.proposer.bodies.directory, request.user.language
    units = {row.draft.lead: directory.body(row.draft.lead)["unit"] for row in sheet.open}
    wanted = {(row.draft.lead, row.draft.person, row.draft.due) for row in sheet.ready}
    absences = {
        (lead, person, due): absence_warning(request.db, language, units[lead], person, due)
        for lead, person, due in wanted
        if due
    }
    named = any(row.draft.person for row in sheet.open)
    names = accounts.names(request.site.auth) if named else {}
    unreachable = {
        (lead, person)
        for lead, person, _ in wanted
        if not is_reachable(request.db, lead, NamedLead(units[lead], person), request.now)
    }
    recipients = {
        (lead, person): people_of_lead(request.db, NamedLead(units[lead], person), request.now)
        for lead, person, _ in wanted
    }
    shut_out = {
        key for key, people in recipients.items() if locked_out(request.db, request.site, people)
    }
    return {
        "units": units,
        "unreachable": unreachable,
        "locked_out": shut_out,
        "absences": absences,
        "names": names,
    }
