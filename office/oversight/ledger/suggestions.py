"""Proposes which petition a question takes up and which article records a promise."""

from collections.abc import Iterator
from datetime import timedelta
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, exists, func, select

from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.likeness.rules import ALIKE, common_terms, overlap
from office.casework.petitions.likeness.search import clues
from office.casework.petitions.likeness.terms import Wording, analyze_text
from office.casework.petitions.rules import State
from office.casework.petitions.tables import Petition, petitions
from office.decisions.record.resolutions.articles import (
    KEY,
    OPEN,
    SubmittedResolution,
    articles_of,
    resolution_of,
)
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.oversight.ledger.tables import (
    AskedQuestion,
    Promise,
    links,
    promises,
    proposals,
    questions,
)
from office.oversight.ledger.thread import HEAD, list_promises

READ = 30  # petitions weighed for one question
REMEMBERED = timedelta(days=730)  # how old a petition may be when a delegate takes it up
LOOSELY = 0.3  # an article says in one clause what several people have promised


class Link(NamedTuple):
    """A link from a question to a petition, or from a promise to a resolution's article.

    `spoken` is the id of the question or the promise.
    """

    spoken: str
    petition: int | None = None
    resolution: str = ""
    article: str = ""


class Ends(NamedTuple):
    """Both ends of a link, and their texts with the shared words marked."""

    link: Link
    spoken: AskedQuestion | Promise
    other: Petition | SubmittedResolution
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
    """Yield the likely links of a session's questions and promises, each with its score."""
    asked = select(questions).filter_by(session=session)
    for question in fetch_all(connection, AskedQuestion, asked):
        yield from _petitions_for(connection, question)
    if not (promised := list_promises(connection, session)):
        return
    for resolution in fetch_all(
        connection, SubmittedResolution, OPEN.where(resolutions.c.session == session)
    ):
        articles = articles_of(connection, resolution.id)
        for promise in promised:
            scores = {
                number: max(
                    overlap(analyze_text(promise.text), analyze_text(line)) for line in lines
                )
                for number, lines in articles.items()
            }
            best = max(scores, key=scores.__getitem__, default="")
            if best and scores[best] >= LOOSELY:
                yield Link(promise.id, None, resolution.key, best), scores[best]


def _question_wording(question: AskedQuestion) -> Wording:
    return analyze_text(". ".join(filter(None, (question.topic, question.text))))


def _petitions_for(connection: Connection, question: AskedQuestion) -> Iterator[tuple[Link, float]]:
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
    """Load both ends of a link. Raise UserError if one is missing or not public."""
    spoken: AskedQuestion | Promise | None
    other: Petition | SubmittedResolution | None
    if link.petition:
        spoken = fetch_first(connection, AskedQuestion, select(questions).filter_by(id=link.spoken))
    else:
        spoken = fetch_first(connection, Promise, select(promises).filter_by(id=link.spoken))
    if spoken is None:
        raise UserError("ledger.gone")
    if link.petition:
        assert isinstance(spoken, AskedQuestion)  # loaded as one above
        other = store.load_petition(connection, link.petition)
        left, right = _question_wording(spoken), analyze_text(other.text)
    else:
        other = resolution_of(connection, link.resolution)
        lines = articles_of(connection, other.id).get(link.article) if other else None
        if not (other and lines):
            raise UserError("ledger.no_article")
        left, right = analyze_text(spoken.text), analyze_text("\n".join(lines))
    both = common_terms(left, right)
    return Ends(link, spoken, other, [left.marked(both), right.marked(both)], left.said(both))


def judge(tx: Change, link: Link, *, agreed: bool) -> None:
    """Store a link as agreed or refused, in place of earlier decisions on it.

    For a petition, that includes the decisions on those merged into it.
    """
    ends = ends_of(tx.connection, link)
    if link.petition and ends.other.state in (State.SPLIT, State.MOVED):
        raise UserError("ledger.uncounted")
    for old in tx.connection.scalars(select(links.c.id).where(_same(link))).all():
        tx.delete(links, old)
    tx.insert(links, **link._asdict(), agreed=agreed)


def _same(link: Link) -> ColumnElement[bool]:
    """Match the stored decisions on a link, including those on merged petitions."""
    if link.petition:
        kin = select(petitions.c.id).where(
            HEAD.in_([link.petition]) | (petitions.c.id == link.petition)
        )
        return (links.c.spoken == link.spoken) & links.c.petition.in_(kin)
    article = (links.c.resolution == link.resolution) & (links.c.article == link.article)
    return (links.c.spoken == link.spoken) & article


def count_waiting(connection: Connection) -> int:
    return connection.scalar(select(func.count()).select_from(WAITING.subquery())) or 0
