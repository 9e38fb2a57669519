"""The pages of a register: list, detail, form, and acts on chosen rows."""

from __future__ import annotations

import csv
from functools import partial
from typing import TYPE_CHECKING, Any

from hub.auth.audit import By
from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of, done_by
from office.kit.changes import change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.form_marks import mark_of
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import ListPage, change_views, chosen_ids
from office.kit.lists.page import FIELDS, ids_in
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.rights import Actor, actor_of, permitted
from office.kit.search.sources import Hit, TableSearch
from office.kit.slice import Entry, Page, Slice

if TYPE_CHECKING:
    from pathlib import Path

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from hub.web.visit import Site
    from office.kit.changes import Change
    from office.kit.register.register import Register
    from office.kit.rights import Policy
    from office.kit.slice import Area

NAMED = 50  # rows that a page names when it asks about them, or says that they were refused


def register_slice(it: Register, area: Area, demo: Path | None = None) -> Slice:
    """Return all pages of a register, its entry, its jobs and its share of the search.

    `demo` is a CSV file of made-up rows under the names of the fields; it may say `{today}`.
    What lies in a folder of the same name is attached to the first row.
    """
    readers, writers, title = it.read.allowed, it.write.allowed, f"{it.name}.title"
    form = partial(_form, it), partial(_save, it), 2 * len(it.fields) + 10
    return Slice(
        pages=[
            Page(it.path, readers, partial(_list, it), partial(change_views, listing=it.listing)),
            Page(f"{it.path}/{{id}}", readers, partial(_detail, it)),
            Page(f"{it.path}/new", writers, *form),
            Page(f"{it.path}/{{id}}/edit", writers, *form),
            Page(f"{it.path}/acts", writers, post=partial(_act, it), fields=FIELDS),
            it.exporter.page,
            *it.importer.pages,
            *it.attachments.pages(),
        ],
        entries=[Entry(area, title, it.path)],
        jobs=it.jobs,
        today=it.importer.today,
        search=[TableSearch(title, it.table, partial(_hit, it), it.visible)],
        demo=partial(_add_demo_rows, it, demo) if demo else None,
    )


def _add_demo_rows(it: Register, file: Path, site: Site) -> None:
    lines = file.read_text("utf-8").format(today=hall_time(site.now()).date()).splitlines()
    clerk = next((id for id in site.at_hand().people if site.roles_of(id) & it.write.all), "")
    with change(site.office, By(clerk, ""), site.now()) as c:
        forms = (it.form(LANGUAGES[0], typed) for typed in csv.DictReader(lines))
        ids = [it.add(c, Actor(clerk), form.data) for form in forms]
    for path in sorted(file.with_suffix("").glob("*")):
        with path.open("rb") as content:
            digest = save_file(site.office, site.doors.settings, content, site.now())
        with change(site.office, By(clerk, ""), site.now()) as c:
            attach(c, it.table.name, ids[0], digest, path.name)


def _hit(it: Register, row: Any) -> Hit:
    values = {name: getattr(row, name) for name, one in it.fields.items() if not one.choices}
    title = values.pop(it.columns[0])
    texts = (value for value in values.values() if value and isinstance(value, str))
    return Hit(str(title), f"{it.path}/{row.id}", " · ".join(texts))


def _show(it: Register, ask: Ask, page: str, status: int = 200, /, **values: object) -> Response:
    words = {name: text(ask.here.language, f"{it.name}.{name}") for name in ("title", "noun")}
    return show(ask, f"register/{page}.html", status, register=it, **words, **values)


def _list(it: Register, ask: Ask) -> Response:
    refused = ids_in(ask.query.get("refused", "").split(",")[:NAMED])
    with ask.site.office.connect() as connection:
        values = {
            # Jobs first: one that ends meanwhile must not be called done above the old rows.
            "jobs": recent_jobs(connection, ask, it.jobs),
            "list": ListPage(connection, ask, it.listing, it.visible(ask)),
            "done": done_by(connection, ask, it.table),
            "drafts": it.importer.waiting(connection, ask),
            "refused": refused and it.rows(connection, actor_of(ask), it.read, refused),
        }
    return _show(it, ask, "list", **values, more_refused=len(refused) == NAMED)


def _row(it: Register, connection: Connection, ask: Ask, action: Policy) -> RowMapping:
    for row in it.rows(connection, actor_of(ask), action, ids_in([ask.path["id"]])):
        return row
    raise Refused("doors.no_page")


def _detail(it: Register, ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row, done = _row(it, connection, ask, it.read), done_by(connection, ask, it.table)
        story = story_of(connection, ask, it.table, row["id"], it.fields.values())
    files = it.attachments.panel(ask, row)
    return _show(it, ask, "detail", row=row, story=story, done=done, files=files)


def _edited(it: Register, connection: Connection, ask: Ask) -> RowMapping | None:
    return _row(it, connection, ask, it.write) if "id" in ask.path else None


def _form(it: Register, ask: Ask) -> Response:
    """Show the form; one that was sent comes back with its errors."""
    with ask.site.office.connect() as connection:
        row = _edited(it, connection, ask)
        form = it.filled(connection, ask, row)
        good = ask.form and form.accepted()
        double = it.double_of(connection, ask, form.data, row) if good else None
        crossed = any(field.theirs is not None for field in form.fields.values())
        story = story_of(connection, ask, it.table, row["id"], ()) if row and crossed else []
    status = 400 if (form.errors or double) and "check" not in ask.form else 200
    return _show(it, ask, "form", status, form=form, row=row, story=story, double=double)


def _save(it: Register, ask: Ask) -> Response:
    actor = actor_of(ask)

    def save(c: Change) -> int | None:
        row = _edited(it, c.connection, ask)
        form = it.filled(c.connection, ask, row)
        if not form.accepted():
            return None
        double = it.double_of(c.connection, ask, form.data, row)
        if double and ask.form.get("beside") != str(double["id"]):
            return None
        return it.update(c, row, form.data) if row else it.add(c, actor, form.data)

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in ask.form else act_once(ask, save)
    return ask.go(f"{it.path}/{saved}?done={act_key(ask)}") if saved else _form(it, ask)


def _act(it: Register, ask: Ask) -> Response:
    selection, act = it.listing.selection(ask.form.get("query", "")), ask.form.get("act", "")
    back = f"{it.path}?{selection.query(page=selection.page)}"
    if "undo" in ask.form:
        with change(ask.site.office, ask.by, ask.now) as c:
            made = changes_of(c.connection, ask.form["undo"], ask.session.person)
            it.bulk.start(c, ask, "undo", made, size=1)
        return ask.go(f"{back}&done={act_key(ask)}")
    if act not in (*it.acts, "delete"):
        raise Refused("doors.no_page")
    ids, refused = _chosen(it, ask)
    # The answer holds for the rows that were asked about, not for one that has come since.
    if act == "delete" and ids and ask.form.get("seen") != mark_of(ids):
        return _ask_first(it, ask, ids, back)
    with change(ask.site.office, ask.by, ask.now) as c:
        it.bulk.start(c, ask, act, ids)
    return ask.go(f"{back}&done={act_key(ask)}&refused={','.join(map(str, refused[:NAMED]))}")


def _chosen(it: Register, ask: Ask) -> tuple[list[int], list[int]]:
    """Return the chosen rows that the visitor may change, and the others."""
    writable = it.visible(ask) & permitted(actor_of(ask), it.write, it.table)
    with ask.site.office.connect() as connection:
        ids = chosen_ids(connection, ask, it.listing, writable)
        return ids, sorted({*chosen_ids(connection, ask, it.listing, it.visible(ask))} - {*ids})


def _ask_first(it: Register, ask: Ask, ids: list[int], back: str) -> Response:
    with ask.site.office.connect() as connection:
        rows = it.rows(connection, actor_of(ask), it.write, ids[:NAMED])
    return _show(it, ask, "delete", ids=ids, rows=rows, sent=ask.ticked, list_address=back)
