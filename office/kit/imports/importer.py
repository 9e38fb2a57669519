"""The import pages: upload a file, review it, and store its valid rows."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, RowMapping, Select, Table, select
from starlette.responses import Response

from db.engine import write
from hub.auth.keys import Key
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.acts import Bulk, is_resubmission, submission_key, undoable_changes
from office.kit.acts.bulk import BATCH_SIZE
from office.kit.changes import Change, Revision, change
from office.kit.council.workspace import (
    workspace_key,
)
from office.kit.database.rows import decode
from office.kit.download import download
from office.kit.forms import ChoiceField, Form
from office.kit.imports.draft import ROWS, ImportDraft, ImportRecord
from office.kit.imports.draft_store import DraftStore
from office.kit.imports.readers import FormReader, Reader, build_workbook
from office.kit.imports.recent import recent_imports, remember_import
from office.kit.imports.tables import layouts
from office.kit.jobs import JobKind
from office.kit.preview.layouts import LayoutStore
from office.kit.preview.rules import (
    Labels,
    apply_form,
    layouts_to_save,
    parse_action,
    reused_signatures,
)
from office.kit.preview.view import View, return_query
from office.kit.processes import make_file
from office.kit.rendering import render
from office.kit.rights import Actor, Policy, actor_of, permitted, require
from office.kit.slice import Page
from office.kit.tabular import schema
from office.kit.tabular.cells import tidy
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Unreadable
from office.kit.tabular.review import Decisions
from office.kit.tabular.words import canonical_words
from office.kit.today import Todo

MAX_ROWS = 10_000
MAX_FORM_FIELDS = 4 * MAX_ROWS  # a question and a cell per row, each as shown and as submitted
_READ_AGAIN = (("read", ""), ("tab", ""))  # the preview's two buttons of that name


def _add_not_implemented(*_: object) -> None:
    raise NotImplementedError("give the importer `add`, or override `add_all`")


@dataclass(frozen=True, kw_only=True)
class Importer:
    """Imports files into the list at `path`. A slice registers its `pages`, `job` and `today`.

    It needs the catalogue keys `<name>.title`, `.noun` and `.importing`, and a table with an
    `identity_column`. A column matches a field if its heading starts with the field's label in
    either language, or with one of its `headings`.
    """

    name: str
    path: str
    table: Table
    form: type[Form]
    read: Policy
    write: Policy
    add: Callable[[Change, Actor, dict[str, Any]], object] = _add_not_implemented
    headings: Mapping[str, Sequence[str]] = field(default_factory=dict)
    also_takes: Sequence[str] = ()  # extra file extensions that a custom reader supports
    file_label: str = "parts.file"
    hint: str = ""  # the catalogue key of what the user should know before choosing a file
    key_of: Callable[[Settings], Key] | None = None  # seals the drafts, if rows are confidential
    rows_at_once: int = BATCH_SIZE  # more go to a job; they must be stored within a second

    @property
    def pages(self) -> list[Page]:
        path = f"{self.path}/import"
        allowed = self.write.allowed
        return [
            Page(path, allowed, get=self._index, post=self._upload, file=True),
            Page(
                f"{path}/{{draft}}",
                allowed,
                get=self._preview,
                post=self._submit,
                fields=MAX_FORM_FIELDS,
                file=True,
            ),
        ]

    @property
    def job(self) -> JobKind:
        return self._bulk.job

    @property
    def _draft_key(self) -> str:
        """The kind under which drafts are stored.

        If the council and the National Assembly delegation share the table, it names the current
        one of them, so that an unfinished import stays with the body for which it was begun.
        """
        return workspace_key(self.name) if "workspace" in self.table.c else self.name

    def _drafts(self, connection: Connection, request: PageRequest) -> DraftStore:
        key = self.key_of(request.site.auth.settings) if self.key_of else None
        return DraftStore(connection, request, self._draft_key, key)

    def waiting(self, connection: Connection, request: PageRequest) -> Sequence[RowMapping]:
        """Return the user's unfinished imports, for the `waiting` macro in `imports/parts.html`."""
        return DraftStore(connection, request, self._draft_key).waiting()

    def today(self, request: PageRequest) -> Iterator[Todo]:
        drafts = self.waiting(request.db, request)
        if drafts:
            t = partial(text, request.user.language)
            yield Todo(
                title=t("parts.finish_import", noun=t(f"{self.name}.noun")),
                path=f"{self.path}/import/{drafts[-1]['id']}",
                act=t("parts.draft_open"),
                detail=" · ".join(draft["name"] for draft in reversed(drafts)),
            )

    def _index(self, request: PageRequest, error: UserError | None = None) -> Response:
        if "template" in request.query:
            return self._download_workbook(request, None)
        drafts = self.waiting(request.db, request)
        recent = recent_imports(request, self._draft_key)
        form = self.form(request.user.language)
        context = {"drafts": drafts, "recent": recent, "sent": request.form, "form": form}
        return render(request, "imports/front.html", importer=self, refusal=error, **context)

    def _upload(self, request: PageRequest) -> Response:
        if "undo" in request.form:
            return self._start_undo(request)
        try:
            name, content = _get_uploaded_file(request)
            decisions = Decisions(layouts=self._layout_store(request).recall())
            draft = self._read(request, ImportDraft(name=name, decisions=decisions), content)
            with write(request.site.office) as connection:
                draft_id = self._drafts(connection, request).add(draft)
        except UserError as error:
            return self._index(request, error)
        url = f"{self.path}/import/{draft_id}"
        return request.redirect(url if draft.review.rows else f"{url}?tab=columns")

    def _start_undo(self, request: PageRequest) -> Response:
        with change(request.site.office, request.acting_user, request.now) as tx:
            changes = undoable_changes(tx.connection, request.form["undo"], request.session.person)
            self._bulk.start(tx, request, "undo", changes, size=1)
        return request.redirect(f"{self.path}?done={submission_key(request)}")

    def _undo_batch(self, tx: Change, actor: Actor, changes: list[int]) -> None:
        """Undo one change of an import.

        This fails and is rolled back unless the change began by importing a row that the actor may
        write.
        """
        revisions = tx.undo(*changes)
        first = revisions[0]
        added = first.after if first.table == self.table.name and not first.before else None
        imported = added if added and self.is_imported(added) else None
        require(actor, self.write, imported)
        self.undone(tx, revisions)

    def is_imported(self, row: Mapping[str, Any]) -> bool:
        """Return whether a row may have come from a file, so that this page may undo it."""
        return bool(row.get("identity"))

    def undone(self, tx: Change, revisions: list[Revision]) -> None:
        """Remove what an undone import has stored outside the change log."""

    def _preview(self, request: PageRequest) -> Response:
        draft = self._drafts(request.db, request).load()
        return self._render_preview(request, draft)

    def _render_preview(
        self, request: PageRequest, draft: ImportDraft, error: UserError | None = None
    ) -> Response:
        labels = self._labels(request.user.language)
        view = View(draft.review, draft.problems, draft.decisions, labels, request.query)
        context = {
            "draft": draft,
            "view": view,
            "again": "again" in request.query,
            "refusal": error,
        }
        return render(request, "imports/preview.html", importer=self, **context)

    def _submit(self, request: PageRequest) -> Response:
        if is_resubmission(request.db, request):
            return request.redirect(f"{self.path}?done={submission_key(request)}")
        stored = self._drafts(request.db, request).load()
        labels = self._labels(request.user.language)
        draft = replace(
            stored, decisions=apply_form(stored.decisions, request.form, stored.review, labels)
        )
        try:
            # Even without a correction, the list may have changed since the file was read.
            if draft != stored or stored.stale or parse_action(request.form) in _READ_AGAIN:
                draft = self._read_again(request, draft)
        except UserError as error:
            return self._render_preview(request, draft, error)
        return self._handle_button(request, stored, draft)

    def _handle_button(
        self, request: PageRequest, stored: ImportDraft, draft: ImportDraft
    ) -> Response:
        """Act on the pressed button: store the rows, download the faulty ones, or discard the
        draft.

        "forget" deletes the saved layouts that were used. It and any other return to the preview.
        """
        match parse_action(request.form)[0]:
            case "":
                return self._store(request)
            case "faulty":
                return self._download_workbook(request, draft)
            case "discard":
                with write(request.site.office) as connection:
                    self._drafts(connection, request).delete()
                return request.redirect(self.path)
            case "forget":
                self._layout_store(request).forget(reused_signatures(stored.review))
        return request.redirect(
            request.user.path + return_query(request.form, stored.review, draft.review)
        )

    def _store(self, request: PageRequest) -> Response:
        """Store the draft's valid rows, and keep the draft only if it still has errors.

        If the valid rows are not those that the user saw, show the preview again instead.
        """
        response = request.redirect(f"{self.path}?done={submission_key(request)}")
        with change(request.site.office, request.acting_user, request.now) as tx:
            if is_resubmission(tx.connection, request):
                return response
            drafts = self._drafts(tx.connection, request)
            draft = drafts.load()
            if draft.mark != request.form.get("seen"):
                return request.redirect(f"{request.user.path}?again")
            self._bulk.start(tx, request, "add", self.to_store(request, draft), self.rows_at_once)
            remember_import(tx.connection, request, self._draft_key, draft.name)
            if draft.unfinished:
                drafts.save(draft.without(draft.stored.union(draft.records)))
            else:
                drafts.delete()
        self._layout_store(request).keep(
            layouts_to_save(draft.review, draft.decisions), request.now
        )
        return response

    def to_store(self, request: PageRequest, draft: ImportDraft) -> list[ImportRecord]:
        return list(draft.records.values())

    def add_all(self, tx: Change, actor: Actor, records: list[Any]) -> None:
        """Add the records, skipping any that another user has added since the preview."""
        rows = [(self.decode(values), forced) for values, forced in records]
        identities = [self._identity(row) for row, _ in rows]
        query = self._select_identities(actor).where(self.table.c.identity.in_(identities))
        existing = set(tx.connection.scalars(query))
        for (row, forced), identity in zip(rows, identities, strict=True):
            if forced or identity not in existing:
                self.add(tx, actor, row)

    def decode(self, values: str) -> dict[str, Any]:
        """Return a record's values for `add`. Override to keep another table's field."""
        return decode(self.table, values)

    def _read_again(self, request: PageRequest, draft: ImportDraft) -> ImportDraft:
        draft = replace(draft, stale=True)
        try:
            draft = replace(self._read(request, draft), stale=False)
        finally:  # save the corrections even if no child process is free
            with write(request.site.office) as connection:
                self._drafts(connection, request).save(draft)
        return draft

    def reader(self, request: PageRequest) -> FormReader:
        """Return the reader. Override this and `add_all` to detect duplicates in another way."""
        rows = request.db.execute(self.select_existing(actor_of(request))).mappings()
        existing = {row["identity"]: dict(row) for row in rows}
        identity_fields = self.table.c.identity.info["named_by"]
        return Reader(
            self._schema,
            self.form,
            request.user.language,
            self._identity,
            identity_fields,
            existing,
        )

    def select_existing(self, actor: Actor) -> Select[Any]:
        """Select the stored rows' identities and fields. Override to add another table's field."""
        fields = self.form(LANGUAGES[0]).fields
        columns = (self.table.c[name] for name in fields if name in self.table.c)
        return self._select_identities(actor).add_columns(*columns)

    def _read(
        self, request: PageRequest, draft: ImportDraft, content: bytes | None = None
    ) -> ImportDraft:
        """Parse a draft in a child process. Raise UserError if the file is unreadable."""
        try:
            return read_in_child(self.reader(request).read, draft, content)
        except Unreadable as error:
            message = format_problem(error.problem, request.user.language)
            raise UserError("parts.unread", value=message) from None

    def _download_workbook(self, request: PageRequest, draft: ImportDraft | None) -> Response:
        language = request.user.language
        labels = self._labels(request.user.language)
        title = labels.tables[ROWS]
        fields = labels.fields[ROWS]
        headings = list(fields.values())
        rows = []
        if draft:
            headings.append(text(language, "parts.to_mend"))
            rows = draft.faults(list(fields), language)
        return download(request, make_file(build_workbook, title, headings, rows), f"{title}.xlsx")

    def _labels(self, language: str) -> Labels:
        fields = self.form(language).fields
        choice_fields = (field for field in fields.values() if isinstance(field, ChoiceField))
        return Labels(
            tables={ROWS: text(language, f"{self.name}.title")},
            fields={ROWS: {name: str(field.label.text) for name, field in fields.items()}},
            offered={
                f"{ROWS}-{field.name}": list(map(field.format, field.choices))
                for field in choice_fields
            },
        )

    @cached_property
    def _schema(self) -> schema.Schema:
        fields = self.form(LANGUAGES[0]).fields
        columns = {
            name: (*_translations(fields[name].key), *self.headings.get(name, ()))
            for name in fields
        }
        needed = tuple(name for name, field in fields.items() if field.required)
        table = schema.Table(
            names=_translations(f"{self.name}.title"),
            columns={"order": (*_translations("parts.order"), "TT", "Số TT"), **columns},
            needed=needed,
            hints={
                name: f"^({'|'.join(map(canonical_words, headings))})"
                for name, headings in columns.items()
            },
            shared=tuple(name for name in fields if name != needed[0]),
            joined={needed[0]: " "},  # family name and given name in two cells
            ticks={
                name: _choice_pattern(field)
                for name, field in fields.items()
                if isinstance(field, ChoiceField)
            },
            unnamed=True,
            most=MAX_ROWS,
        )
        return schema.Schema({ROWS: table})

    @property
    def _bulk(self) -> Bulk:
        return Bulk(
            f"{self.name}.importing", self.path, {"add": self.add_all, "undo": self._undo_batch}
        )

    @property
    def _identity(self) -> Any:
        return self.table.c.identity.info["derive"]

    def _select_identities(self, actor: Actor) -> Select[Any]:
        return select(self.table.c.identity).where(permitted(actor, self.read, self.table))

    def _layout_store(self, request: PageRequest) -> LayoutStore:
        return LayoutStore(request.site.office, self.name, layouts)


def _translations(key: str) -> tuple[str, ...]:
    return tuple(text(language, key) for language in LANGUAGES)


def _choice_pattern(field: ChoiceField) -> str:
    labels = (
        canonical_words(label) for key in field.choices.values() for label in _translations(key)
    )
    return f"^({'|'.join(labels)})$"


def _get_uploaded_file(request: PageRequest) -> tuple[str, bytes]:
    if request.upload and request.upload.name:
        return tidy(request.upload.name[:200]), request.upload.content
    if (pasted := request.form.get("pasted", "")).strip():
        return text(request.user.language, "office.importing.pasted"), pasted.encode()
    raise UserError("office.no_file")
