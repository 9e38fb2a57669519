"""Drafts an article about each sitting, from its published record and nothing else."""

from collections.abc import Iterator
from datetime import timedelta
from html import escape

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.votes.descriptions import ON_A_PART
from office.kit.search.sources import joined
from office.public.news import markup
from office.public.news.operations import create, update
from office.public.news.public import NEWS, result_sentence
from office.public.news.tables import ArticleText, State, drafts
from office.public.news.writing import link, paragraph, section, words
from office.public.publishing.sessions import public
from office.public.publishing.sessions.public import Session, Sitting, Vote

RECENT = timedelta(days=14)  # an older sitting is no news
TITLE_LENGTH = 200


def prepare_drafts(connection: Connection, now: int) -> None:
    """Draft an article for each recent public sitting that has ended and has none yet."""
    done = set(connection.scalars(select(drafts.c.source).where(drafts.c.session.is_not(None))))
    since = localtime(now) - RECENT
    for session in public.sessions(connection, now):
        for sitting in session.sittings:
            source = f"{session.id}:{sitting.id}"
            ended = sitting.stage is Stage.CLOSED and sitting.closed_at
            if ended and ended >= since and not sitting.closed and source not in done:
                overturned = public.overturned_votes(connection, session, now)
                text, items, votes = _report(
                    session, sitting, f"{sitting.opened_at or ended:%d/%m/%Y}", overturned
                )
                id = create(connection, NEWS, now, text, source=source, state=State.PREPARED)
                update(connection, id, session=session.id, agenda_items=items, votes=votes)


def flag_annulled_votes(connection: Connection, now: int) -> None:
    """Say in each working copy which of its results stand no longer, and ask for a correction."""
    annulled = public.annulled_results(connection)
    query = select(*drafts.c["id", "session", "votes", "body"]).where(
        drafts.c.session.in_(annulled)
    )
    for row in connection.execute(query).all():
        standing = [vote for vote in row.votes if vote not in annulled[row.session]]
        if standing != row.votes:
            session = public.session(connection, row.session, now)
            body = (
                _corrected(connection, session, row.body, row.votes, now) if session else row.body
            )
            update(connection, row.id, state=State.OUTDATED, votes=standing, body=body)


def _corrected(
    connection: Connection, session: Session, body: str, votes: list[str], now: int
) -> str:
    """Replace the line of each overturned result. If an editor has reworded it, say so on top."""
    for vote in public.overturned_votes(connection, session, now):
        if vote.id in votes:
            old = escape(result_sentence(session, vote), quote=False)
            new = escape(result_sentence(session, vote, overturned=True), quote=False)
            body = body.replace(old, new, 1) if old in body else f"<p>{new}</p>{body}"
    return markup.clean(body)


def _report(
    session: Session, sitting: Sitting, day: str, overturned: list[Vote]
) -> tuple[ArticleText, list[str], list[str]]:
    """Return a sitting's article, and the ids of the items and standing votes that it reports."""
    votes = [vote for vote in session.votes if vote.sitting == sitting.id]
    reported = sorted(
        (*votes, *(vote for vote in overturned if vote.sitting == sitting.id)),
        key=lambda vote: vote.at,
    )
    results = [result_sentence(session, vote, overturned=vote in overturned) for vote in reported]
    items = [
        item
        for item in session.agenda
        if item.sitting == sitting.id and item.stage is ItemStage.FINISHED
    ]
    council = session.body or session.council
    summary = words("news.sitting_summary", day=day, council=council, session=session.name)
    attendance = words("news.sitting_present", present=sitting.present, total=sitting.total)
    body = (
        paragraph(words("news.sitting_venue", venue=session.venue) if session.venue else ""),
        paragraph(attendance if sitting.total else ""),
        section(words("news.sitting_items"), (item.title for item in items)),
        section(words("news.sitting_votes"), (*results, *_undecided(session, votes))),
        link(session.path, words("news.sitting_more")),
    )
    text = ArticleText(
        title=joined(session.name, sitting.title or day)[:TITLE_LENGTH],
        summary=summary,
        category="sessions",
        body=markup.clean("".join(body)),
    )
    ids = {item.id for item in items} | {vote.item for vote in reported} | _draft_items(reported)
    return text, sorted(ids), [vote.id for vote in votes]


def _draft_items(votes: list[Vote]) -> set[str]:
    return {item for vote in votes if vote.description for item in vote.description.items}


def _undecided(session: Session, votes: list[Vote]) -> Iterator[str]:
    """Yield a line for each draft of which only parts have a result."""
    parts = _draft_items(
        [vote for vote in votes if vote.description and vote.description.kind in ON_A_PART]
    )
    for item in session.agenda:
        if item.id in parts and not item.vote:
            yield words("news.draft_undecided", title=item.title)
