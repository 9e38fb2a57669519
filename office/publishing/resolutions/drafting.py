"""Reads from the office's registers the resolutions that may be public."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import select

from office.documents.redaction.tables import PUBLIC_FILE
from office.documents.tables import renditions
from office.ledger.articles import OPEN
from office.ledger.work import work_for
from office.official.document import Official
from office.outgoing.flow import State
from office.outgoing.tables import outgoing
from office.petitions.triage.phrases import Said, listed
from office.petitions.usual_fields import subjects
from office.publishing.outcomes.tables import english_titles, guidance, wordings
from office.publishing.outcomes.work import worded
from office.publishing.resolutions.shapes import Relation, Resolution, Wording
from office.record.archive.holdings import slug
from office.record.resolutions.effect import Effects, Issued
from office.record.resolutions.records import subject_of
from office.record.resolutions.tables import texts
from office.record.resolutions.text.pieces import typed
from office.tasks.rules import Source
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection

    from office.ledger.rules import Work


def key_of(notation: str, day: date) -> str:
    """A number without a year comes again each year."""
    return slug(notation if notation.count("/") > 1 else f"{notation} {day.year}")


class Register:
    """`open` has, by public key, those that are issued and owe nothing to a closed sitting."""

    def __init__(self, connection: Connection, today: date) -> None:
        self._connection, self._today, self._effects = connection, today, Effects(connection)
        issued = OPEN.where(outgoing.c.state == State.ISSUED)
        rows = connection.execute(issued.add_columns(*outgoing.c["pdf", "by_hand"]))
        self._rows = {str(row.id): row for row in rows}
        known = (it for it in self._effects.known.values() if not it.kept or it.key in self._rows)
        self.open = {key_of(it.notation, it.day): it for it in known}
        given = select(tasks.c.subject).filter_by(source=Source.RESOLUTION).distinct()
        self._work: dict[str, list[Work]] = defaultdict(list)
        for task in work_for(connection, connection.scalars(given).all()):
            self._work[":".join(task.subject.split(":")[:3])].append(task)

    def work(self, key: str) -> list[Work]:
        row = self._rows.get(self.open[key].key)
        return self._work[subject_of(row.session, row.item)] if row else []

    def heading(self, key: str) -> Resolution:
        """Return it without text and tasks."""
        one = self.open[key]
        found = Resolution(
            key=key,
            notation=one.notation,
            title=one.title,
            day=one.day,
            normative=bool(one.normative),
            effective=one.effective,
            expires=one.expires,
            force=self._effects.state(one, self._today),
            relations=tuple(self._relations(one)),
        )
        if row := self._rows.get(one.key):
            paper = {"pdf": self._public_pdf(row.pdf), "scanned": row.by_hand}
            return replace(found, session=row.session, item=row.item, **paper)
        return found

    def _public_pdf(self, signed: str | None) -> str:
        """A resolution is also filed as a document, where it is cleaned and can be blacked out."""
        if not signed:
            return ""
        filed = select(PUBLIC_FILE).select_from(renditions).filter_by(source=signed, state="ready")
        found = self._connection.execute(filed.order_by(renditions.c.id.desc())).first()
        return (found[0] or "") if found else signed

    def draft(self, key: str) -> Resolution:
        given = worded(self._connection, self.work(key))
        found = replace(self.heading(key), tasks=given, official=self._text(self.open[key]))
        own = select(english_titles.c.title).filter_by(resolution=self.open[key].key)
        english = self._connection.scalar(own) or ""
        papers = select(guidance.c.papers).filter_by(resolution=self.open[key].key)
        found = replace(found, guidance=tuple((self._connection.scalar(papers) or "").splitlines()))
        return replace(found, title_en=english, wordings=tuple(self._wordings(found)))

    def _wordings(self, it: Resolution) -> Iterator[Wording]:
        own = select(*wordings.c["amending", "text"]).filter_by(resolution=self.open[it.key].key)
        entered = {by: tuple(typed(text)) for by, text in self._connection.execute(own)}
        if "" in entered:
            yield Wording(entered[""], it.effective)
        for one in {one.key: one for one in it.amendments}.values():
            if blocks := entered.get(self.open[one.key].key):
                by = self.heading(one.key)
                yield Wording(blocks, one.since, one.key, one.notation, by.session, by.item)

    def _text(self, one: Issued) -> Official | None:
        locked = one.kept and self._connection.scalar(select(texts.c.locked).filter_by(id=one.id))
        if not locked:
            return None
        paper = convert(locked, Official)
        signers = tuple(replace(it, person="") for it in paper.signers)  # accounts are not public
        return replace(paper, number=one.notation, day=one.day.isoformat(), signers=signers)

    def _relations(self, one: Issued) -> Iterator[Relation]:
        for it in self._effects.upon(one.name):
            if it.by and (key := key_of(it.by.notation, it.by.day)) in self.open:
                yield Relation(it.kind, True, it.by.notation, it.since, key)
        for it in self._effects.made_by(one.key):
            key = key_of(it.to.notation, it.to.day) if it.to else ""
            yield Relation(it.kind, False, it.name[0], it.since, key)


def drafts(connection: Connection, today: date) -> list[Resolution]:
    """A resolution's field is the one with the most keywords in its title."""
    register, found = Register(connection, today), []
    keywords = [(word, it.name) for it in subjects(connection) for word in listed(it.keywords)]
    for draft in map(register.draft, register.open):
        fields = [it.meaning for it in Said(draft.title).find(keywords) if " " in it.words]
        found.append(replace(draft, field=max(fields, key=fields.count, default="")))
    return sorted(found, key=lambda it: it.day, reverse=True)
