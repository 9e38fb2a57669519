"""Stores the days that an act's text sets for its own parts.

An example is "Article 3 applies from 1 July". Each such day is a row of `links`, the table of
relations between acts. Its passage is the sentence from which it was read.
"""

from collections.abc import Sequence

from sqlalchemy import select

from office.decisions.library.reading.part_dates import PartDate
from office.decisions.record.life.rules import ENDS, OWN_DATES, STARTS, encode_places
from office.decisions.record.life.tables import link_passages, links
from office.kit.changes import Change


def store_part_dates(tx: Change, key: str, dates: Sequence[PartDate]) -> None:
    """Store the dates of an act's parts, in place of those from an earlier text.

    What a clerk has decided about a sentence stays as long as the text has that sentence. The dates
    count at once, since they are checked together with their act.
    """
    query = select(links.c.id, link_passages.c.text).where(links.c.id == link_passages.c.id)
    query = query.where(links.c.resolution == key, links.c.kind.in_(OWN_DATES))
    stored = dict(tx.connection.execute(query).all())
    passages = [part.passage.replace("\0", "") for part in dates]
    for id, passage in stored.items():
        if passage not in passages:
            tx.connection.execute(link_passages.delete().filter_by(id=id))
            tx.delete(links, id)
    for part, passage in zip(dates, passages, strict=True):
        if passage not in stored.values():
            _insert(tx, key, part, passage)


def _insert(tx: Change, key: str, part: PartDate, passage: str) -> None:
    """Store a part's first and last day as relations, each with its passage."""
    values = {"resolution": key, "notation": "", "year": 0, "part": part.part}
    values["places"] = encode_places(part.places)
    for kind, column, day in ((STARTS, "day", part.starts), (ENDS, "until", part.ends)):
        if day:
            id = tx.insert(links, **values, kind=kind, **{column: day})
            tx.connection.execute(link_passages.insert(), {"id": id, "text": passage})
