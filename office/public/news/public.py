"""What the portal may read of news and standing pages: approved editions, and nothing else."""

import re
from collections.abc import Iterator, Sequence
from datetime import datetime
from html import escape
from textwrap import shorten
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Row, func, select

from hub.catalogue import LANGUAGES
from hub.clock import localtime
from office.kit.database.records import fetch_all
from office.public.news.tables import State, drafts
from office.public.publishing import editions
from office.public.publishing.editions import Edition
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.sessions import public
from office.public.publishing.sessions.public import Session, Vote
from office.public.publishing.tables import annulled_votes
from office.public.publishing.tables import editions as stored

# The kinds of edition, which are also the first segments of their public paths.
NEWS = "news"
PAGES = "pages"
RECEPTION = "reception"  # the key of the page below which the portal lists the next days
# Each has the word `news.category_NAME`.
CATEGORIES = ("sessions", "standing", "supervision", "voters", "notices", "other")
DESCRIPTION_LENGTH = 200
# A line that ends as a sentence does, or is too long for a heading. "Kính gửi:" is no sentence.
_PROSE = re.compile(r"^(?!Kính gửi)(?:.*[.!?…:;][\"”]?$|.{200})", re.MULTILINE)


class _HeadWithFirstTime(editions.EditionHead, frozen=True):
    since: int  # when its first version appeared


class Photo(Struct, frozen=True, kw_only=True):
    file: str  # the digest of a kept JPEG
    small: str  # the same for lists
    width: int
    height: int
    alt: str = ""


class Article(Struct, frozen=True, kw_only=True):
    """A news article or a standing page. Editions store it: a new field needs a default."""

    kind: str
    slug: str  # ends with the edition's key, so that old links outlive a corrected title
    title: str
    summary: str
    category: str  # empty for a standing page
    html: str  # sanitised
    text: str
    photos: tuple[Photo, ...] = ()
    time: datetime | None = None  # when it first appeared; set on reading, as is `updated`
    updated: datetime | None = None

    @property
    def path(self) -> str:
        return f"/{self.kind}/{self.slug}"

    @property
    def key(self) -> str:
        return key_of(self.slug)

    @property
    def description(self) -> str:
        """The summary, or else the first words below a pasted letterhead and headings."""
        if self.summary:
            return self.summary
        start = prose.start() if (prose := _PROSE.search(self.text)) else 0
        return shorten(self.text[start : start + 1000], DESCRIPTION_LENGTH, placeholder="…")

    def photo_path(self, file: str) -> str:
        return photo_path(self.kind, self.key, file)


def photo_path(kind: str, key: str, file: str) -> str:
    return f"/{kind}/{key}/photos/{file}.jpg"


def key_of(slug: str) -> str:
    return slug.rpartition("-")[2]


def articles(connection: Connection, now: int, limit: int | None = None) -> list[Article]:
    """Return the published news, the latest first. A correction keeps an article's `time`."""
    return _published(connection, stored.c.kind == NEWS, now, limit)


def standing_pages(connection: Connection, now: int) -> list[Article]:
    return _published(connection, stored.c.kind == PAGES, now)[::-1]


def article(connection: Connection, kind: str, slug: str, now: int) -> Article | None:
    found = _published(connection, editions.edition_condition(kind, key_of(slug)), now)
    return found[0] if found else None


def _published(
    connection: Connection, which: ColumnElement[bool], now: int, limit: int | None = None
) -> list[Article]:
    """Return the newest public version of each matching article, the latest article first.

    Once their content is decoded, this takes two queries.
    """
    shown = (
        select(func.max(stored.c.id).label("newest"), func.min(stored.c.id).label("oldest"))
        .add_columns(func.min(stored.c.shows_at).label("since"))
        .where(which, stored.c.state == editions.State.PUBLISHED, stored.c.shows_at <= now)
        .group_by(stored.c.key)
        .subquery()
    )
    query = editions.HEADS.add_columns(shown.c.since).join(shown, shown.c.newest == stored.c.id)
    query = query.order_by(shown.c.since.desc(), shown.c.oldest.desc()).limit(limit)
    heads = fetch_all(connection, _HeadWithFirstTime, query)
    since = {head.key: localtime(head.since) for head in heads}
    opened = editions.opened(connection, heads, Article)
    checked = _KIND.checked(Reading(connection, now), opened)
    return [replace(article, time=since[article.key]) for article in checked]


def _check(reading: Reading, found: Sequence[Edition[Article]]) -> Iterator[Article]:
    """Yield each article. One about a sitting says which of its results stand no longer."""
    connection, now = reading.connection, reading.now
    affected = select(*drafts.c["id", "session", "votes", "state", "body"]).where(
        drafts.c.session.in_(select(annulled_votes.c.session))
    )
    reports = {str(row.id): row for row in connection.execute(affected)}
    ids = {reports[edition.key].session for edition in found if edition.key in reports}
    held = public.sessions_among(connection, ids, now) if ids else []
    overturned = public.all_overturned(connection, held, now) if held else []
    for edition in found:
        article = replace(edition.content, updated=localtime(edition.shows_at))
        report = reports.get(edition.key)
        for session, vote in overturned:
            if report and report.session == session.id:
                article = _with_correction(article, report, session, vote)
        yield article


def _with_correction(article: Article, report: Row[Any], session: Session, vote: Vote) -> Article:
    """Replace an overturned result's line. If an editor has reworded it, say so on top."""
    old, new = result_sentence(session, vote), result_sentence(session, vote, overturned=True)
    old_html, new_html = escape(old, quote=False), escape(new, quote=False)
    if old_html in article.html:
        html, text = article.html.replace(old_html, new_html), article.text.replace(old, new)
        return replace(article, html=html, text=text)
    # The working copy gets the new line when it stops listing the vote.
    is_reported = vote.id in report.votes or (
        report.state != State.APPROVED and new_html in report.body
    )
    if not is_reported or new_html in article.html:
        return article
    return replace(article, html=f"<p>{new_html}</p>{article.html}", text=f"{new}\n{article.text}")


def result_sentence(session: Session, vote: Vote, *, overturned: bool = False) -> str:
    """Return the line with which an article reports a result."""
    return public.word_result(LANGUAGES[0], session, vote, overturned=overturned).sentence


_KIND = PublicKind(NEWS, Article, _check)  # standing pages are read in the same way
