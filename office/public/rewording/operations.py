"""Rewords a listed text, or notes that it may stay."""

from sqlalchemy import select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters.identity import Identities
from office.casework.letters.sealing import OVERWRITE
from office.casework.petitions.personal_data import unchecked
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.redaction import redact_texts
from office.public.rewording import store
from office.public.rewording.sources import SOURCES, read_text, rows_of_writer, senders_of
from office.public.rewording.store import RewordingEntry
from office.public.rewording.tables import Kind, entries
from office.text.privacy.gaps import telling_spans
from office.text.privacy.redaction import doubtful_spans, mask_writer, names_of


def settle(tx: Change, entry: RewordingEntry) -> None:
    """Take an entry off the list, and forget its sentences."""
    settled = entries.update().filter_by(id=entry.id)
    tx.connection.execute(settled.values(settled=True, withheld=None))


def reword(tx: Change, settings: Settings, entry: RewordingEntry, typed: str) -> None:
    """Replace a text, in its history too: a comparison of both wordings would tell the name."""
    if not typed or store.notice() in typed:
        raise UserError("rewording.unfinished", notice=store.notice())
    old = read_text(tx.connection, entry.source, entry.row_id, entry.field)
    if entry.writer:
        _reword_writers(tx, settings, entry, entry.writer, old, typed)
    else:
        _reword_public(tx, settings, entry, old, typed)
    settle(tx, entry)
    enqueue(tx.connection, OVERWRITE)


def _reword_writers(
    tx: Change, settings: Settings, entry: RewordingEntry, id: int, old: str, typed: str
) -> None:
    """Reword a text about a letter's writer.

    A doubtful text's copies are reworded too, such as a summary's in the register of visits.
    """
    identities = Identities(tx.connection, settings)
    writer, new = identities.contact(id), identities.scrub(tx, id, typed)
    if telling_spans(new, names_of(writer)):
        raise UserError("rewording.still_telling")
    if entry.kind is not Kind.DOUBT:
        _replace(tx, entry, old, new)
        return
    _, doubtful = store.withhold(old, doubtful_spans(writer, old))
    gone = [sentence for sentence in doubtful if sentence not in new]

    def replace(words: str) -> str:
        if words == old:
            return new
        for sentence in gone:
            words = words.replace(sentence, store.notice())
        return words

    for row in list(rows_of_writer(tx.connection, id)):
        is_entrys_row = (row.source.table.name, row.id) == (entry.source, entry.row_id)
        fields = [
            name
            for name, words in row.texts.items()
            if words == old or (is_entrys_row and name == entry.field)
        ]
        redact_texts(tx, row.source.table, row.id, fields, replace)
    if new != old:
        identities.keep_originals(id, [old])


def _reword_public(
    tx: Change, settings: Settings, entry: RewordingEntry, old: str, typed: str
) -> None:
    """Reword a text of a petition, report or comment.

    It may be public at once, so it must not gain any personal data here.
    """
    source = SOURCES[entry.source]
    owner = select(source.table.c[source.owner]).filter_by(id=entry.row_id)
    matter = source.find(tx.connection, tx.connection.execute(owner).scalar_one())
    for sender in senders_of(tx.connection, settings, matter) if matter else ():
        typed = mask_writer(sender.own, typed)
    if telling_spans(typed):
        raise UserError("rewording.still_telling")
    before = "\n".join([old, *store.withheld_sentences(settings, entry)])
    if unchecked([typed], before):
        raise UserError("rewording.personal")
    _replace(tx, entry, old, typed)


def _replace(tx: Change, entry: RewordingEntry, old: str, new: str) -> None:
    """Replace an entry's text, and every earlier version in the log that equals it."""
    table = SOURCES[entry.source].table
    redact_texts(
        tx, table, entry.row_id, [entry.field], lambda words: new if words == old else words
    )
