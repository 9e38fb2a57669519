"""Declare a register, derive its list, import and export, and write its rows."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import Any

from sqlalchemy import ColumnElement, Connection, RowMapping, Table, select
from sqlalchemy.exc import IntegrityError

from hub.catalogue import LANGUAGES
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import Bulk
from office.kit.changes import Change
from office.kit.files.attachments import Attachments
from office.kit.forms import Form
from office.kit.imports.importer import Importer
from office.kit.jobs import JobKind
from office.kit.lists import Exporter, ListColumn, Listing, derived_values
from office.kit.rights import Actor, Policy, actor_of, permitted, require


@dataclass(frozen=True, kw_only=True)
class Register:
    """The rows of `table`, served at `/office/<name>`. Form fields are named after its columns.

    It needs the catalogue keys `<name>.title`, `.noun`, `.about`, `.importing`, `.exporting` and
    `.changing`.
    """

    name: str
    table: Table
    form: type[Form]
    read: Policy
    write: Policy
    columns: Sequence[str]  # shown in the list; the first is a row's title
    filters: Sequence[str] = ()
    views: Mapping[str, str] = field(default_factory=dict)  # label: query
    states: Mapping[str, str] = field(default_factory=dict)  # choice value: status icon
    acts: Mapping[str, Mapping[str, object]] = field(default_factory=dict)  # label: values to set
    headings: Mapping[str, Sequence[str]] = field(default_factory=dict)  # field: names in files
    links: Mapping[str, str] = field(default_factory=dict)  # label: path of a related page
    also_writes: Sequence[Table] = ()  # other tables that `add` changes, and Undo restores

    @property
    def path(self) -> str:
        return f"/office/{self.name}"

    @cached_property
    def fields(self) -> dict[str, ListColumn]:
        columns = {}
        for name, form_field in self.form(LANGUAGES[0]).fields.items():
            choices = getattr(form_field, "choices", {})
            columns[name] = ListColumn(
                name, form_field.key, choices, self.states if choices else {}
            )
        return columns

    @cached_property
    def listing(self) -> Listing:
        return Listing(
            path=self.path,
            table=self.table,
            columns=tuple(self.fields[name] for name in self.columns),
            filters=tuple(self.fields[name] for name in self.filters),
            views=self.views,
        )

    @cached_property
    def exporter(self) -> Exporter:
        job = f"{self.name}.exporting"
        title = f"{self.name}.title"
        return Exporter(job, title, self.listing, tuple(self.fields.values()), self.read)

    @cached_property
    def importer(self) -> Importer:
        return Importer(
            name=self.name,
            path=self.path,
            table=self.table,
            form=self.form,
            read=self.read,
            write=self.write,
            add=self.add,
            headings=self.headings,
        )

    @cached_property
    def bulk(self) -> Bulk:
        """The actions on selected rows: those of `acts`, deleting, and undoing."""
        steps = {label: partial(self._update_all, values) for label, values in self.acts.items()}
        built_in = {"delete": self._delete_all, "undo": self._undo_all}
        return Bulk(f"{self.name}.changing", self.path, {**steps, **built_in})

    @property
    def attachments(self) -> Attachments:
        return Attachments(self.table, self.path, self.read, self.write)

    @property
    def jobs(self) -> list[JobKind]:
        return [self.exporter.job, self.importer.job, self.bulk.job]

    def filled(self, connection: Connection, request: PageRequest, row: RowMapping | None) -> Form:
        """Return the bound form. Override this to validate against other rows."""
        return self.form(request.user.language, request.form or None, row)

    def visible(self, request: PageRequest) -> ColumnElement[bool]:
        return permitted(actor_of(request), self.read, self.table)

    def rows(
        self, connection: Connection, actor: Actor, policy: Policy, ids: Sequence[int]
    ) -> Sequence[RowMapping]:
        """Return the rows among `ids` that the policy permits to the actor."""
        conditions = self.table.c.id.in_(ids), permitted(actor, policy, self.table)
        return connection.execute(select(self.table).where(*conditions)).mappings().all()

    def double_of(
        self,
        connection: Connection,
        request: PageRequest,
        values: Mapping[str, Any],
        row: RowMapping | None,
    ) -> RowMapping | None:
        """Return a visible row that these values would duplicate, if any."""
        identity = self.table.c.identity.info["derive"](values)
        if row and row["identity"] == identity:
            return None
        query = select(self.table).where(self.table.c.identity == identity, self.visible(request))
        return connection.execute(query.order_by(self.table.c.id).limit(1)).mappings().first()

    def add(self, tx: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        """Insert a row owned by the actor and by the unit of their first post with write access."""
        units = (post.unit for post in actor.posts if post.role in self.write.allowed)
        ownership = {
            self.write.owner_column: actor.person,
            self.write.unit_column: next(units, None),
        }
        row = {name: value for name, value in ownership.items() if name and name in self.table.c}
        row.update(values)
        return int(tx.insert(self.table, **row, **derived_values(self.table, row)))

    def update(self, tx: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        tx.update(self.table, row["id"], **values, **derived_values(self.table, {**row, **values}))
        return int(row["id"])

    def _update_all(
        self, values: Mapping[str, object], tx: Change, actor: Actor, ids: list[int]
    ) -> None:
        for row in self.rows(tx.connection, actor, self.write, ids):
            self.update(tx, row, values)

    def _delete_all(self, tx: Change, actor: Actor, ids: list[int]) -> None:
        """Delete those of the rows that the actor may write. Refuse if one is still in use."""
        for row in self.rows(tx.connection, actor, self.write, ids):
            try:
                tx.delete(self.table, row["id"])
            except IntegrityError as error:
                raise UserError("parts.in_use", name=str(row[self.columns[0]])) from error

    def _undo_all(self, tx: Change, actor: Actor, change_ids: list[int]) -> None:
        """Undo a change. Roll back if it is another register's, or the actor has lost access."""
        (change_id,) = change_ids
        others = {table.name for table in self.also_writes}
        for revision in tx.undo(change_id):
            if revision.table in others:
                continue
            is_this_register = revision.table == self.table.name
            row = (revision.after or revision.before) if is_this_register else None
            require(actor, self.write, row)
