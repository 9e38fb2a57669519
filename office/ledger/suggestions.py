"""Proposes which petition a question takes up and which article records a promise."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import exists, func, select

from hub.errors import UserError
from office.ledger.tables import links, promises, proposals, questions
from office.ledger.thread import HEAD
from office.petitions import store
from office.petitions.likeness.rules import ALIKE, common_terms, overlap
from office.petitions.likeness.search import clues
from office.petitions.likeness.terms import Wording, analyze_text
from office.petitions.rules import State
from office.petitions.tables import petitions
from office.record.resolutions.articles import KEY, OPEN, articles_of, resolution_of
from office.record.resolutions.tables import resolutions

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Connection, Row

    from office.kit.changes import Change

READ = 30  # petitions weighed for one question
REMEMBERED = timedelta(days=730)  # how old a petition may be when a delegate takes it up
LOOSELY = 0.3  # an article says in one clause what several people have promised


class Link(NamedTuple):
    spoken: str
    petition: int | None = None
    resolution: str = ""
    article: str = ""


class Ends(NamedTuple):
    """Both ends of a link, and their texts with the shared words marked."""

    link: Link
    spoken: Row[Any]
    other: Any
    texts: list[list[tuple[str, bool]]]
    words: list[str]


_JUDGED = exists().where(
    links.c.spoken == proposals.c.spoken,
    func.coalesce(links.c.petition, 0) == func.coalesce(proposals.c.petition, 0),
    links.c.resolution == proposals.c.resolution,
    links.c.article == proposals.c.article,
)
_STANDS = exists().where(petitions.c.id == proposals.c.petition, store.COUNTED) | (
    proposals.c.resolution.in_(OPEN.with_only_columns(KEY).order_by(None))
)
WAITING = select(*proposals.c[Link._fields]).where(~_JUDGED, _STANDS)


def propose_links(connection: Connection, session: int) -> Iterator[tuple[Link, float]]:
    for question in connection.execute(select(questions).filter_by(session=session)).all():
        yield from _petitions_for(connection, question)
    rows = connection.execute(select(promises).filter_by(session=session)).all()
    for row in (
        connection.execute(OPEN.where(resolutions.c.session == session)).all() if rows else ()
    ):
        articles = articles_of(connection, row.id)
        for promise in rows:
            scores = {
                number: max(
                    overlap(analyze_text(promise.text), analyze_text(line)) for line in lines
                )
                for number, lines in articles.items()
            }
            best = max(scores, key=scores.__getitem__, default="")
            if best and scores[best] >= LOOSELY:
                yield Link(promise.id, None, row.key, best), scores[best]


def _question_wording(question: Row[Any]) -> Wording:
    return analyze_text(". ".join(filter(None, (question.topic, question.text))))


def _petitions_for(connection: Connection, question: Row[Any]) -> Iterator[tuple[Link, float]]:
    asked = _question_wording(question)
    before = petitions.c.received.between(question.day - REMEMBERED, question.day)
    likely = select(*petitions.c["id", "text"]).where(store.COUNTED, before)
    order = (clues(asked).desc(), petitions.c.id.desc())
    for row in connection.execute(likely.order_by(*order).limit(READ)).all() if asked.terms else ():
        score = max(
            overlap(entry, analyze_text(row.text))
            for entry in (asked, analyze_text(question.topic))
        )
        if score >= ALIKE:
            yield Link(question.id, row.id), score


def ends_of(connection: Connection, link: Link) -> Ends:
    """Refuse a link to what is not there, or may not be known."""
    table = questions if link.petition else promises
    spoken = connection.execute(select(table).filter_by(id=link.spoken)).first()
    if spoken is None:
        raise UserError("ledger.gone")
    other: Any
    if link.petition:
        other = store.read(connection, link.petition)
        left, right = _question_wording(spoken), analyze_text(other["text"])
    else:
        other = resolution_of(connection, link.resolution)
        lines = articles_of(connection, other.id).get(link.article) if other else None
        if not lines:
            raise UserError("ledger.no_article")
        left, right = analyze_text(spoken.text), analyze_text("\n".join(lines))
    both = common_terms(left, right)
    return Ends(link, spoken, other, [left.marked(both), right.marked(both)], left.said(both))


def judge(tx: Change, link: Link, *, agreed: bool) -> None:
    """Tie or untie. Untying a petition unties those that were merged into it."""
    ends = ends_of(tx.connection, link)
    if link.petition and ends.other["state"] in (State.SPLIT, State.MOVED):
        raise UserError("ledger.uncounted")
    for old in tx.connection.scalars(select(links.c.id).where(_same(link))).all():
        tx.delete(links, old)
    tx.insert(links, **link._asdict(), agreed=agreed)


def _same(link: Link) -> ColumnElement[bool]:
    if link.petition:
        kin = select(petitions.c.id).where(
            HEAD.in_([link.petition]) | (petitions.c.id == link.petition)
        )
        return (links.c.spoken == link.spoken) & links.c.petition.in_(kin)
    article = (links.c.resolution == link.resolution) & (links.c.article == link.article)
    return (links.c.spoken == link.spoken) & article


def count_waiting(connection: Connection) -> int:
    return connection.scalar(select(func.count()).select_from(WAITING.subquery())) or 0
