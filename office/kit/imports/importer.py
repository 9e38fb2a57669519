"""The pages of an import: hand in a file, look it over, store the rows that are good."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.kit.acts import Bulk, act_key, was_sent
from office.kit.changes import change
from office.kit.database.rows import decode
from office.kit.download import download
from office.kit.forms import ChoiceField
from office.kit.imports.draft import ROWS, Draft, Record
from office.kit.imports.reading import FormReader, Reader, workbook
from office.kit.imports.tables import layouts
from office.kit.imports.waiting import Drafts
from office.kit.makers import make_file
from office.kit.preview.memory import Memory
from office.kit.preview.rules import Labels, decided, learnt, pressed, remembered
from office.kit.preview.view import View, way_back
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted
from office.kit.slice import Page
from office.kit.tables import schema
from office.kit.tables.apart import apart
from office.kit.tables.cells import tidy
from office.kit.tables.problems import Unreadable
from office.kit.tables.review import Decisions
from office.kit.tables.tell import sentence_of
from office.kit.tables.words import spoken
from office.kit.today import Todo

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from sqlalchemy import Connection, RowMapping, Select, Table
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form
    from office.kit.jobs import JobKind
    from office.kit.rights import Actor, Policy

MOST_ROWS = 10_000
FIELDS = 4 * MOST_ROWS  # for each row a question and a cell, as shown and as sent


def _left_to_a_subclass(*_: object) -> None:
    raise NotImplementedError("give the importer `add`, or override `add_all`")


@dataclass(frozen=True, kw_only=True)
class Importer:
    """A slice registers its `pages`, `job` and `today`; `path` is the list that they lead back to.

    The words are `<name>.title`, `.noun` and `.importing`. The table has an `identity_column`.
    A column's heading begins with its field's label in either language, or one of its `headings`.
    """

    name: str
    path: str
    table: Table
    form: type[Form]
    read: Policy
    write: Policy
    add: Callable[[Change, Actor, dict[str, Any]], object] = _left_to_a_subclass
    headings: Mapping[str, Sequence[str]] = field(default_factory=dict)
    also_takes: Sequence[str] = ()  # endings of files that only its own reader knows
    file_label: str = "parts.file"

    @property
    def pages(self) -> list[Page]:
        path, allowed = f"{self.path}/import", self.write.allowed
        return [
            Page(path, allowed, self._front, self._hand_in, file=True),
            Page(f"{path}/{{draft}}", allowed, self._preview, self._send, FIELDS, file=True),
        ]

    @property
    def job(self) -> JobKind:
        return self._bulk.job

    def waiting(self, connection: Connection, ask: Ask) -> Sequence[RowMapping]:
        """Return the visitor's unfinished imports, for `waiting()` of `imports/parts.html`."""
        return Drafts(connection, ask, self.name).waiting()

    def today(self, ask: Ask) -> Iterator[Todo]:
        """Yield one line for the visitor's unfinished imports, which leads to the newest."""
        with ask.site.office.connect() as connection:
            drafts = self.waiting(connection, ask)
        if drafts:
            say = partial(text, ask.here.language)
            yield Todo(
                title=say("parts.finish_import", noun=say(f"{self.name}.noun")),
                path=f"{self.path}/import/{drafts[-1]['id']}",
                act=say("parts.draft_open"),
                detail=" · ".join(it["name"] for it in reversed(drafts)),
            )

    def _front(self, ask: Ask, refusal: Refused | None = None) -> Response:
        if "template" in ask.query:
            return self._workbook(ask, None)
        with ask.site.office.connect() as connection:
            drafts = self.waiting(connection, ask)
        values = {"drafts": drafts, "sent": ask.form, "form": self.form(ask.here.language)}
        status = 400 if refusal else 200
        return show(ask, "imports/front.html", status, importer=self, refusal=refusal, **values)

    def _hand_in(self, ask: Ask) -> Response:
        try:
            name, content = _handed_in(ask)
            decisions = Decisions(layouts=self._memory(ask).recall())
            draft = self._read(ask, Draft(name=name, decisions=decisions), content)
            with write(ask.site.office) as connection:
                number = Drafts(connection, ask, self.name).add(draft)
        except Refused as refusal:
            return self._front(ask, refusal)
        return ask.go(f"{self.path}/import/{number}" + "?tab=columns" * (not draft.review.rows))

    def _preview(self, ask: Ask) -> Response:
        with ask.site.office.connect() as connection:
            draft = Drafts(connection, ask, self.name).load()
        return self._show(ask, draft)

    def _show(self, ask: Ask, draft: Draft, refusal: Refused | None = None) -> Response:
        labels, status = self._labels(ask.here.language), 400 if refusal else 200
        view = View(draft.review, draft.problems, draft.decisions, labels, ask.query)
        values = {"draft": draft, "view": view, "again": "again" in ask.query, "refusal": refusal}
        return show(ask, "imports/preview.html", status, importer=self, **values)

    def _send(self, ask: Ask) -> Response:
        """Keep what was typed, whichever key was pressed; the gold one stores what was seen."""
        with ask.site.office.connect() as connection:
            if was_sent(connection, ask):
                return ask.go(f"{self.path}?done={act_key(ask)}")
            kept = Drafts(connection, ask, self.name).load()
        labels = self._labels(ask.here.language)
        draft = replace(kept, decisions=decided(kept.decisions, ask.form, kept.review, labels))
        try:
            draft = self._read_again(ask, draft) if draft != kept or kept.stale else draft
        except Refused as refusal:
            return self._show(ask, draft, refusal)
        return self._press(ask, kept, draft)

    def _press(self, ask: Ask, kept: Draft, draft: Draft) -> Response:
        match pressed(ask.form)[0]:
            case "":
                return self._store(ask)
            case "faulty":
                return self._workbook(ask, draft)
            case "discard":
                with write(ask.site.office) as connection:
                    Drafts(connection, ask, self.name).delete()
                return ask.go(self.path)
            case "forget":
                self._memory(ask).forget(remembered(kept.review))
        return ask.go(ask.here.path + way_back(ask.form, kept.review, draft.review))

    def _store(self, ask: Ask) -> Response:
        done = ask.go(f"{self.path}?done={act_key(ask)}")
        with change(ask.site.office, ask.by, ask.now) as c:
            if was_sent(c.connection, ask):
                return done
            drafts = Drafts(c.connection, ask, self.name)
            draft = drafts.load()
            if draft.mark != ask.form.get("seen"):
                return ask.go(f"{ask.here.path}?again")
            self._bulk.start(c, ask, "add", self.to_store(ask, draft))
            if draft.unfinished:
                drafts.save(draft.without(draft.stored.union(draft.records)))
            else:
                drafts.delete()
        self._memory(ask).keep(learnt(draft.review, draft.decisions), ask.now)
        return done

    def to_store(self, ask: Ask, draft: Draft) -> list[Record]:
        """Return what `add_all` gets, now or in a job."""
        return list(draft.records.values())

    def add_all(self, c: Change, actor: Actor, records: list[Any]) -> None:
        """A colleague may have brought the same rows since the preview was made."""
        rows = [(decode(self.table, values), forced) for values, forced in records]
        identities = [self._identity(row) for row, _ in rows]
        same = self._known(actor).where(self.table.c.identity.in_(identities))
        known = set(c.connection.scalars(same))
        for (row, forced), identity in zip(rows, identities, strict=True):
            if forced or identity not in known:
                self.add(c, actor, row)

    def _read_again(self, ask: Ask, draft: Draft) -> Draft:
        draft = replace(draft, stale=True)
        try:
            draft = replace(self._read(ask, draft), stale=False)
        finally:  # the corrections are kept also when all readers are busy
            with write(ask.site.office) as connection:
                Drafts(connection, ask, self.name).save(draft)
        return draft

    def reader(self, ask: Ask) -> FormReader:
        """Override this and `add_all` where an identity column cannot tell what is new."""
        fields = self.table.c[tuple(self.form(ask.here.language).fields)]
        with ask.site.office.connect() as connection:
            rows = connection.execute(self._known(actor_of(ask)).add_columns(*fields)).mappings()
            known = {row["identity"]: dict(row) for row in rows}
        named_by = self.table.c.identity.info["named_by"]
        return Reader(self._schema, self.form, ask.here.language, self._identity, named_by, known)

    def _read(self, ask: Ask, draft: Draft, content: bytes | None = None) -> Draft:
        try:
            return apart(self.reader(ask).read, draft, content)
        except Unreadable as unreadable:
            said = sentence_of(unreadable.problem, ask.here.language)
            raise Refused("parts.unread", value=said) from None

    def _workbook(self, ask: Ask, draft: Draft | None) -> Response:
        """Hand out the headings to fill in, with the rows of a draft that have to be mended."""
        language, labels = ask.here.language, self._labels(ask.here.language)
        title, fields = labels.tables[ROWS], labels.fields[ROWS]
        headings = [*fields.values(), *([text(language, "parts.to_mend")] if draft else [])]
        rows = draft.faults(list(fields), language) if draft else []
        return download(ask, make_file(workbook, title, headings, rows), f"{title}.xlsx")

    def _labels(self, language: str) -> Labels:
        fields = self.form(language).fields
        chosen = (it for it in fields.values() if isinstance(it, ChoiceField))
        return Labels(
            tables={ROWS: text(language, f"{self.name}.title")},
            fields={ROWS: {name: str(it.label.text) for name, it in fields.items()}},
            offered={f"{ROWS}-{it.name}": list(map(it.format, it.choices)) for it in chosen},
        )

    @cached_property
    def _schema(self) -> schema.Schema:
        fields = self.form(LANGUAGES[0]).fields
        columns = {it: (*_said(fields[it].key), *self.headings.get(it, ())) for it in fields}
        needed = tuple(name for name, it in fields.items() if it.required)
        table = schema.Table(
            names=_said(f"{self.name}.title"),
            columns={"order": (*_said("parts.order"), "TT", "Số TT"), **columns},
            needed=needed,
            hints={it: f"^({'|'.join(map(spoken, said))})" for it, said in columns.items()},
            shared=tuple(it for it in fields if it != needed[0]),
            joined={needed[0]: " "},  # family name and given name in two cells
            unnamed=True,
            most=MOST_ROWS,
        )
        return schema.Schema({ROWS: table})

    @property
    def _bulk(self) -> Bulk:
        return Bulk(f"{self.name}.importing", self.path, {"add": self.add_all})

    @property
    def _identity(self) -> Any:
        return self.table.c.identity.info["derive"]

    def _known(self, actor: Actor) -> Select[Any]:
        return select(self.table.c.identity).where(permitted(actor, self.read, self.table))

    def _memory(self, ask: Ask) -> Memory:
        return Memory(ask.site.office, self.name, layouts)


def _said(key: str) -> tuple[str, ...]:
    return tuple(text(language, key) for language in LANGUAGES)


def _handed_in(ask: Ask) -> tuple[str, bytes]:
    if ask.upload and ask.upload.name:
        return tidy(ask.upload.name[:200]), ask.upload.content
    if (pasted := ask.form.get("pasted", "")).strip():
        return text(ask.here.language, "office.importing.pasted"), pasted.encode()
    raise Refused("office.no_file")
