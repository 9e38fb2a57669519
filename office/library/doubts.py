"""Stores what makes an act doubtful, also when that is found after a clerk has checked it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.library.tables import unclear_sentences
from office.record.life.rules import AFTER_CHECK
from office.record.life.tables import entered

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

    from office.kit.changes import Change

MOST_SENTENCES, LONGEST_SENTENCE = 50, 1500


def store_unclear(tx: Change, key: str, sentences: Sequence[str]) -> None:
    """Store the sentences about force that were not understood, in place of an earlier text's."""
    known = load_unclear(tx.connection, key)
    kept = [text[:LONGEST_SENTENCE].replace("\0", "") for text in sentences[:MOST_SENTENCES]]
    tx.connection.execute(unclear_sentences.delete().filter_by(act=key))
    if kept:
        tx.connection.execute(unclear_sentences.insert().values(act=key, sentences=kept))
    if set(kept) - set(known):
        add_doubts(tx, int(key.removeprefix("n")), ["force_unclear"])


def load_unclear(connection: Connection, key: str) -> list[str]:
    return connection.scalar(select(unclear_sentences.c.sentences).filter_by(act=key)) or []


def add_doubts(tx: Change, id: int, codes: Sequence[str]) -> None:
    """Add doubts. A checked act stays checked and public, but its force is to be verified."""
    row = tx.connection.execute(select(*entered.c["checked", "doubts"]).filter_by(id=id)).one()
    again = [AFTER_CHECK] if row.checked else []
    doubts = " ".join(dict.fromkeys([*again, *row.doubts.split(), *codes]))
    if codes and doubts != row.doubts:
        tx.update(entered, id, doubts=doubts)
