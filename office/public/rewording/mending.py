"""Mends the masks that an earlier release put into ordinary words.

A gap is filled from the sealed original or from a body's name. A gap that remains is "telling" if
its neighbours reveal the masked name. Its sentence is then taken out of the text, its history and
the portal, and waits encrypted on the list.

A gap is such a mask, `[…]`.
"""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from msgspec import json
from sqlalchemy import Connection, or_, select

from hub.settings import Settings
from office.casework.letters import papers
from office.casework.letters.identity import Identities
from office.casework.letters.paper_privacy import keep_wording
from office.casework.letters.tables import steps
from office.casework.petitions.rules import LETTER_PAPER, REPORT_PAPER
from office.casework.petitions.tables import petitions
from office.kit.changes import Change
from office.kit.database.tables import changed_rows
from office.kit.redaction import redact_texts
from office.kit.rights.tables import unit
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import rewrite_text
from office.papers.registers.books import OUT
from office.public.publishing.petitions.redaction import mask_published
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.tables import editions
from office.public.rewording import store
from office.public.rewording.sources import (
    SOURCES,
    Matter,
    Source,
    letter_matter,
    petition_matter,
    read_text,
    senders_of,
)
from office.public.rewording.tables import Kind, entries
from office.text.privacy.gaps import restore_bodies, restore_words, telling_spans
from office.text.privacy.redaction import MASK, names_of

_NUMBERED = outgoing.c.notation != ""


class Mender:
    """Mends the texts of one matter, and remembers what it has done."""

    def __init__(self, connection: Connection, settings: Settings, matter: Matter) -> None:
        self._senders = senders_of(connection, settings, matter)
        self._bodies = connection.scalars(select(unit.c.name)).all()
        # In any other matter, the gap may be that of a sender who has been erased.
        self._names = names_of(self._senders[0].own) if matter.writer else []
        # A gap tells nothing to those who read the writer's name beside it.
        shown = Identities(connection, settings).one(matter.writer) if matter.writer else None
        is_name_shown = shown and self._names and not shown.protected
        self._withholds = not is_name_shown
        self.changed: dict[str, str] = {}
        self.withheld: dict[str, list[str]] = {}  # by text, if it still has a telling gap

    def is_telling(self, words: str) -> bool:
        """Return whether a text has a gap whose neighbours reveal a name."""
        return bool(telling_spans(words, self._names))

    def __call__(self, words: str) -> str:
        """Return a text with its gaps filled, less the sentences that still reveal a name."""
        if MASK not in words:
            return words
        left = restore_bodies(restore_words(words, self._senders), self._bodies)
        if spans := telling_spans(left, self._names):
            left, self.withheld[words] = store.withhold(left, spans if self._withholds else ())
        if left != words:
            self.changed[words] = left
        return left

    def sentences(self) -> list[str]:
        """Return the distinct sentences that were withheld."""
        withheld = (sentence for of_text in self.withheld.values() for sentence in of_text)
        return list(dict.fromkeys(withheld))


def find_repairs(connection: Connection) -> Iterator[Callable[[Change, Settings], None]]:
    """Yield the repairs, each to run in a change of its own. Papers come before what they quote."""
    for step in connection.scalars(select(steps.c.id).where(steps.c.paper.is_not(None))).all():
        yield partial(_mend_letters_paper, step)
    kinds = (outgoing.c.subject.startswith(f"{kind}:") for kind in (LETTER_PAPER, REPORT_PAPER))
    for paper in connection.scalars(select(outgoing.c.id).where(or_(*kinds), _NUMBERED)).all():
        yield partial(_list_petitions_paper, paper)
    for source in SOURCES.values():
        for id, owner in _masked_rows(connection, source).items():
            yield partial(_mend_row, source, id, owner)
    masked = select(editions.c.key).filter_by(kind=PETITIONS)
    published = petitions.c.code.in_(masked.where(editions.c.content.contains(MASK)))
    for petition in connection.scalars(select(petitions.c.id).where(published)).all():
        yield partial(_mend_editions, petition)


def _masked_rows(connection: Connection, source: Source) -> dict[int, int | str | None]:
    """Return by id the `owner` of each row that has or ever had a mask, deleted ones too."""
    table, sides = source.table, (changed_rows.c.before, changed_rows.c.after)
    logged = select(*sides).filter_by(table_name=table.name)
    past = connection.execute(logged.where(or_(*(side.contains(MASK) for side in sides))))
    rows = {row["id"]: row for row in (json.decode(after or before) for before, after in past)}
    current = select(table).where(or_(*(table.c[name].contains(MASK) for name in source.fields)))
    rows |= {row["id"]: row for row in connection.execute(current).mappings()}
    return {id: row[source.owner] for id, row in rows.items()}


def _mend_row(
    source: Source, id: int, owner: int | str | None, tx: Change, settings: Settings
) -> None:
    """Mend a row's texts with their history and published copies, and list what was withheld."""
    connection, name = tx.connection, source.table.name
    if not (matter := source.find(connection, owner)):
        return
    mend = Mender(connection, settings, matter)
    texts = {field: read_text(connection, name, id, field) for field in source.fields}
    redact_texts(tx, source.table, id, source.fields, mend)
    for field, words in texts.items():
        if words in mend.withheld:
            sealed = store.seal_sentences(settings, mend.withheld[words])
            store.add(connection, Kind.GAP, matter, (name, id, field), withheld=sealed)
    if matter.petition and mend.changed:
        mask_published(tx, matter.code, mend, dict(mend.changed))


def _mend_editions(petition: int, tx: Change, settings: Settings) -> None:
    """Mend what only the portal still says: an earlier wording, or the clerk's edit."""
    if matter := petition_matter(tx.connection, petition):
        mend = Mender(tx.connection, settings, matter)
        mask_published(tx, matter.code, mend, {})
        if mend.withheld and not store.load(tx.connection, entries.c.link == matter.link):
            sealed = store.seal_sentences(settings, mend.sentences())
            store.add(
                tx.connection, Kind.GAP, matter, (editions.name, petition, ""), withheld=sealed
            )


def _mend_letters_paper(id: int, tx: Change, settings: Settings) -> None:
    """Mend the draft paper of a letter's step. One that was issued cannot change, and is listed."""
    connection = tx.connection
    query = select(steps.c.letter, outgoing).join_from(steps, outgoing).where(steps.c.id == id)
    paper = connection.execute(query).first()
    if not (paper and (matter := letter_matter(connection, paper.letter))):
        return
    place = (outgoing.name, paper.id, "")
    if paper.notation:
        keep_wording(connection, settings, id)
    if MASK not in (words := read_text(connection, *place)):
        return
    mend = Mender(connection, settings, matter)
    if paper.notation:
        if mend.is_telling(words):
            store.add(connection, Kind.ISSUED, matter, place)
        return

    def mend_each(names: Any) -> Any:
        return [mend(name) for name in names]

    rewrite_text(connection, papers.subject_of(id), mend)
    redact_texts(tx, outgoing, paper.id, ("recipients",), mend_each)
    if mend.withheld:
        sealed = store.seal_sentences(settings, mend.sentences())
        store.add(connection, Kind.GAP, matter, place, withheld=sealed)


def _list_petitions_paper(id: int, tx: Change, _settings: Settings) -> None:
    """List an issued paper on petitions if it, or a petition sent with it, has a telling gap."""
    connection, place = tx.connection, (outgoing.name, id, "")
    sent = connection.scalars(select(petitions.c.text).filter_by(transfer=id)).all()
    if any(map(telling_spans, (read_text(connection, *place), *sent))):
        notation = connection.scalar(select(outgoing.c.notation).filter_by(id=id)) or ""
        store.add(connection, Kind.ISSUED, Matter(f"{OUT}/{id}", notation), place)
