"""What a slice declares of a register, the parts made of that, and the writing of its rows."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from sqlalchemy.exc import IntegrityError

from hub.catalogue import LANGUAGES
from hub.meeting.base import Refused
from office.kit.acts import Bulk
from office.kit.files.attachments import Attachments
from office.kit.imports.importer import Importer
from office.kit.lists import Exporter, ListColumn, Listing, keys_of
from office.kit.rights import actor_of, permitted, require

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form
    from office.kit.jobs import JobKind
    from office.kit.rights import Actor, Policy


@dataclass(frozen=True, kw_only=True)
class Register:
    """The rows of `table` at `/office/<name>`; the form's fields are named like its columns.

    Its words are `<name>.title`, `.noun`, `.about`, `.importing`, `.exporting` and `.changing`.
    """

    name: str
    table: Table
    form: type[Form]
    read: Policy
    write: Policy
    columns: Sequence[str]  # of the list; the first is what a row is called
    filters: Sequence[str] = ()
    views: Mapping[str, str] = field(default_factory=dict)  # label: query
    states: Mapping[str, str] = field(default_factory=dict)  # value of a choice: its shape
    acts: Mapping[str, Mapping[str, object]] = field(default_factory=dict)  # label: values to set
    headings: Mapping[str, Sequence[str]] = field(default_factory=dict)  # field: names in files
    links: Mapping[str, str] = field(default_factory=dict)  # label: a page beside the list

    @property
    def path(self) -> str:
        return f"/office/{self.name}"

    @cached_property
    def fields(self) -> dict[str, ListColumn]:
        found = {}
        for name, one in self.form(LANGUAGES[0]).fields.items():
            choices = getattr(one, "choices", {})
            found[name] = ListColumn(name, one.key, choices, self.states if choices else {})
        return found

    @cached_property
    def listing(self) -> Listing:
        return Listing(
            path=self.path,
            table=self.table,
            columns=tuple(self.fields[it] for it in self.columns),
            filters=tuple(self.fields[it] for it in self.filters),
            views=self.views,
        )

    @cached_property
    def exporter(self) -> Exporter:
        job, title = f"{self.name}.exporting", f"{self.name}.title"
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
        steps = {label: partial(self._update_all, values) for label, values in self.acts.items()}
        own = {"delete": self._delete_all, "undo": self._undo_all}
        return Bulk(f"{self.name}.changing", self.path, {**steps, **own})

    @property
    def attachments(self) -> Attachments:
        return Attachments(self.table, self.path, self.read, self.write)

    @property
    def jobs(self) -> list[JobKind]:
        return [self.exporter.job, self.importer.job, self.bulk.job]

    def filled(self, connection: Connection, ask: Ask, row: RowMapping | None) -> Form:
        """Return the form of a page. A subclass hands it what it must know of other rows."""
        return self.form(ask.here.language, ask.form or None, row)

    def visible(self, ask: Ask) -> ColumnElement[bool]:
        return permitted(actor_of(ask), self.read, self.table)

    def rows(
        self, connection: Connection, actor: Actor, action: Policy, ids: Sequence[int]
    ) -> Sequence[RowMapping]:
        """Return those of some rows to which the actor may do this."""
        which = self.table.c.id.in_(ids), permitted(actor, action, self.table)
        return connection.execute(select(self.table).where(*which)).mappings().all()

    def double_of(
        self, connection: Connection, ask: Ask, values: Mapping[str, Any], row: RowMapping | None
    ) -> RowMapping | None:
        """Return a visible row that a new or edited one would come to repeat."""
        identity = self.table.c.identity.info["derive"](values)
        if row and row["identity"] == identity:
            return None
        same = select(self.table).where(self.table.c.identity == identity, self.visible(ask))
        return connection.execute(same.order_by(self.table.c.id).limit(1)).mappings().first()

    def add(self, c: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        """Add a row that belongs to the actor, and to the unit of their first post that may."""
        units = (post.unit for post in actor.posts if post.role in self.write.allowed)
        whose = {self.write.owner_column: actor.person, self.write.unit_column: next(units, None)}
        row = {it: value for it, value in whose.items() if it and it in self.table.c} | {**values}
        return int(c.insert(self.table, **row, **keys_of(self.table, row)))

    def update(self, c: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        c.update(self.table, row["id"], **values, **keys_of(self.table, {**row, **values}))
        return int(row["id"])

    def _update_all(
        self, values: Mapping[str, object], c: Change, actor: Actor, ids: list[int]
    ) -> None:
        for row in self.rows(c.connection, actor, self.write, ids):
            self.update(c, row, values)

    def _delete_all(self, c: Change, actor: Actor, ids: list[int]) -> None:
        for row in self.rows(c.connection, actor, self.write, ids):
            try:
                c.delete(self.table, row["id"])
            except IntegrityError as used:
                raise Refused("parts.in_use", name=str(row[self.columns[0]])) from used

    def _undo_all(self, c: Change, actor: Actor, changes: list[int]) -> None:
        """A refusal rolls back: the act was another register's, or the right to it has ended."""
        (change,) = changes
        for done in c.undo(change):
            ours = done.table == self.table.name
            require(actor, self.write, (done.after or done.before) if ours else None)
