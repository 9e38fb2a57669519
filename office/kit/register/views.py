"""The views of a register: list, detail, form and bulk actions."""

import csv
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sqlalchemy import Connection, RowMapping
from starlette.responses import Response

from hub.auth.audit import ActingUser
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import NotFound
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.fingerprints import fingerprint_of
from office.kit.hooks import DEMO_DATA
from office.kit.jobs.display import recent_jobs
from office.kit.lists import ListPage, chosen_ids, update_saved_views
from office.kit.lists.page import MAX_FORM_FIELDS, parse_ids
from office.kit.register.history import format_history
from office.kit.rendering import render
from office.kit.rights import Actor, Policy, actor_of, permitted
from office.kit.search.sources import Hit, TableSearch
from office.kit.slice import Area, Entry, Page, Slice

if TYPE_CHECKING:
    from office.kit.register.register import Register

MAX_NAMED_ROWS = 50  # rows listed by name in a confirmation or an error


def register_slice(register: Register, area: Area, demo: Path | None = None) -> Slice:
    """Return a slice with a register's pages, navigation entry, jobs and search.

    `demo` is a CSV file of sample rows, headed by field names; it may contain `{today}`. Files in
    the folder of the same name are attached to the first row.
    """
    readers = register.read.allowed
    writers = register.write.allowed
    title = f"{register.name}.title"
    path = register.path
    save_view = partial(update_saved_views, listing=register.listing)
    show_form = partial(_show_form, register)
    save = partial(_save, register)
    max_fields = 2 * len(register.fields) + 10  # each field is sent with its fingerprint
    return Slice(
        pages=[
            Page(path, readers, get=partial(_list, register), post=save_view),
            Page(f"{path}/{{id}}", readers, get=partial(_detail, register)),
            Page(f"{path}/new", writers, get=show_form, post=save, fields=max_fields),
            Page(f"{path}/{{id}}/edit", writers, get=show_form, post=save, fields=max_fields),
            Page(
                f"{path}/acts",
                writers,
                post=partial(_bulk_action, register),
                fields=MAX_FORM_FIELDS,
            ),
            register.exporter.page,
            *register.importer.pages,
            *register.attachments.pages(),
        ],
        entries=[Entry(area, title, register.path)],
        jobs=register.jobs,
        today=register.importer.today,
        search=[
            TableSearch(title, register.table, partial(_search_hit, register), register.visible)
        ],
        hooks=[DEMO_DATA.implement(partial(_add_demo_rows, register, demo))] if demo else [],
    )


def _add_demo_rows(register: Register, file: Path, site: Site) -> None:
    """Add the rows of a CSV file in a clerk's name, and attach the sample files to the first."""
    lines = file.read_text("utf-8").format(today=localtime(site.now()).date()).splitlines()
    clerk = next(
        (id for id in site.council_session().people if site.roles_of(id) & register.write.all), ""
    )
    with change(site.office, ActingUser(clerk, ""), site.now()) as tx:
        forms = (register.form(LANGUAGES[0], row) for row in csv.DictReader(lines))
        ids = [register.add(tx, Actor(clerk), form.data) for form in forms]
    for path in sorted(file.with_suffix("").glob("*")):
        with path.open("rb") as content:
            digest = save_file(site.office, site.auth.settings, content, site.now())
        with change(site.office, ActingUser(clerk, ""), site.now()) as tx:
            attach(tx, register.table.name, ids[0], digest, path.name)


def _search_hit(register: Register, row: Any) -> Hit:
    values = {
        name: getattr(row, name) for name, column in register.fields.items() if not column.choices
    }
    title = values.pop(register.columns[0])
    texts = (value for value in values.values() if value and isinstance(value, str))
    return Hit(str(title), f"{register.path}/{row.id}", " · ".join(texts))


def _render(
    register: Register, request: PageRequest, page: str, status: int = 200, /, **context: object
) -> Response:
    labels = {
        name: text(request.user.language, f"{register.name}.{name}") for name in ("title", "noun")
    }
    return render(request, f"register/{page}.html", status, register=register, **labels, **context)


def _list(register: Register, request: PageRequest) -> Response:
    refused = parse_ids(request.query.get("refused", "").split(",")[:MAX_NAMED_ROWS])
    context = {
        # Read jobs first, so that one ending meanwhile is not shown as done above stale rows.
        "jobs": recent_jobs(request.db, request, register.jobs),
        "list": ListPage(request.db, request, register.listing, register.visible(request)),
        "done": get_action_summary(request.db, request, register.table),
        "drafts": register.importer.waiting(request.db, request),
        "refused": refused and register.rows(request.db, actor_of(request), register.read, refused),
    }
    return _render(
        register, request, "list", **context, more_refused=len(refused) == MAX_NAMED_ROWS
    )


def _get_row(
    register: Register, connection: Connection, request: PageRequest, policy: Policy
) -> RowMapping:
    """Return the row in the URL. Raise NotFound unless the policy permits it to the user."""
    for row in register.rows(
        connection, actor_of(request), policy, parse_ids([request.path["id"]])
    ):
        return row
    raise NotFound


def _detail(register: Register, request: PageRequest) -> Response:
    row = _get_row(register, request.db, request, register.read)
    done = get_action_summary(request.db, request, register.table)
    history = format_history(request, register.table, row["id"], register.fields.values())
    files = register.attachments.panel(request, row)
    return _render(register, request, "detail", row=row, story=history, done=done, files=files)


def _get_edited_row(
    register: Register, connection: Connection, request: PageRequest
) -> RowMapping | None:
    return _get_row(register, connection, request, register.write) if "id" in request.path else None


def _show_form(register: Register, request: PageRequest) -> Response:
    row = _get_edited_row(register, request.db, request)
    form = register.filled(request.db, request, row)
    is_valid = request.form and form.accepted()
    duplicate = register.double_of(request.db, request, form.data, row) if is_valid else None
    has_conflict = any(field.theirs is not None for field in form.fields.values())
    history = format_history(request, register.table, row["id"], ()) if row and has_conflict else []
    status = 400 if (form.errors or duplicate) and "check" not in request.form else 200
    return _render(
        register, request, "form", status, form=form, row=row, story=history, double=duplicate
    )


def _save(register: Register, request: PageRequest) -> Response:
    """Save the form and redirect to the row. Show it again if it has errors or is a duplicate."""
    actor = actor_of(request)

    def save(tx: Change) -> int | None:
        row = _get_edited_row(register, tx.connection, request)
        form = register.filled(tx.connection, request, row)
        if not form.accepted():
            return None
        duplicate = register.double_of(tx.connection, request, form.data, row)
        # `beside` names the existing row beside which the user has agreed to save this one.
        if duplicate and request.form.get("beside") != str(duplicate["id"]):
            return None
        return register.update(tx, row, form.data) if row else register.add(tx, actor, form.data)

    # Validation on blur should not wait for the write lock.
    if "check" not in request.form and (row_id := run_idempotent(request, save)):
        return request.redirect(f"{register.path}/{row_id}?done={submission_key(request)}")
    return _show_form(register, request)


def _bulk_action(register: Register, request: PageRequest) -> Response:
    selection = register.listing.selection(request.form.get("query", ""))
    action = request.form.get("act", "")
    list_url = f"{register.path}?{selection.query(page=selection.page)}"
    if "undo" in request.form:
        with change(request.site.office, request.acting_user, request.now) as tx:
            change_ids = undoable_changes(
                tx.connection, request.form["undo"], request.session.person
            )
            register.bulk.start(tx, request, "undo", change_ids, size=1)
        return request.redirect(f"{list_url}&done={submission_key(request)}")
    if action not in (*register.acts, "delete"):
        raise NotFound
    ids, refused = _split_selection(register, request)
    # A confirmation covers only the rows that it showed, not rows added since.
    if action == "delete" and ids and request.form.get("seen") != fingerprint_of(ids):
        return _confirm_delete(register, request, ids, list_url)
    with change(request.site.office, request.acting_user, request.now) as tx:
        register.bulk.start(tx, request, action, ids)
    refused_ids = ",".join(map(str, refused[:MAX_NAMED_ROWS]))
    return request.redirect(f"{list_url}&done={submission_key(request)}&refused={refused_ids}")


def _split_selection(register: Register, request: PageRequest) -> tuple[list[int], list[int]]:
    writable = register.visible(request) & permitted(
        actor_of(request), register.write, register.table
    )
    ids = chosen_ids(request.db, request, register.listing, writable)
    selected = chosen_ids(request.db, request, register.listing, register.visible(request))
    return ids, sorted(set(selected) - set(ids))


def _confirm_delete(
    register: Register, request: PageRequest, ids: list[int], list_url: str
) -> Response:
    rows = register.rows(request.db, actor_of(request), register.write, ids[:MAX_NAMED_ROWS])
    return _render(
        register,
        request,
        "delete",
        ids=ids,
        rows=rows,
        sent=request.form_lists,
        list_address=list_url,
    )
