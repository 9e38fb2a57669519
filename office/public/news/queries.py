"""Reads working copies, and makes from one the edition that would be public."""

import re
from functools import partial

from sqlalchemy import Connection, case, select

from hub.clock import localtime
from office.kit.database.records import Record, fetch_all, fetch_first
from office.kit.shortcuts import or_404
from office.kit.tabular.words import normalize_text
from office.public.news import markup
from office.public.news.photos import read_photos
from office.public.news.public import PAGES, Article, photo_path
from office.public.news.tables import ArticleDraft, State, drafts
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Offer
from office.public.publishing.status import PublicationStatus, list_heads

PATH = "/office/news"
SLUG_LENGTH = 70
KEPT = drafts.c.state != State.DELETED


class ListedDraft(Record, frozen=True):
    """What the list shows of a working copy. It leaves out the long text."""

    id: int
    kind: str
    source: str | None
    state: str
    title: str
    category: str
    updated_at: int


def get_draft(connection: Connection, id: int) -> ArticleDraft:
    query = select(drafts).where(KEPT, drafts.c.id == id)
    return or_404(fetch_first(connection, ArticleDraft, query))


def list_drafts(connection: Connection, kind: str) -> list[ListedDraft]:
    """Return the working copies of a kind: the unapproved first, then the last changed."""
    query = (
        select(*drafts.c["id", "kind", "source", "state", "title", "category", "updated_at"])
        .where(KEPT, drafts.c.kind == kind)
        .order_by(case((drafts.c.state == State.APPROVED, 1), else_=0))
        .order_by(drafts.c.updated_at.desc(), drafts.c.id.desc())
    )
    return fetch_all(connection, ListedDraft, query)


def edition_key(draft: ArticleDraft | ListedDraft) -> str:
    """Return the key under which a working copy is published.

    A ready page has the same key in every council, so that others can link to it.
    """
    return str(draft.source if draft.kind == PAGES and draft.source else draft.id)


def article_of(connection: Connection, draft: ArticleDraft) -> Article:
    key = edition_key(draft)
    words = "-".join(re.findall("[a-z0-9]+", normalize_text(draft.title)))[:SLUG_LENGTH]
    photos = read_photos(connection, markup.photo_files(draft.body))
    return Article(
        kind=draft.kind,
        slug=f"{words.rstrip('-')}-{key}".lstrip("-") if key.isdecimal() else key,
        title=draft.title,
        summary=draft.summary,
        category=draft.category,
        html=markup.display(draft.body, photos, partial(photo_path, draft.kind, key)),
        text="\n".join(markup.lines(draft.body)),
        photos=tuple(photos.values()),
    )


def edition_of(draft: ArticleDraft, article: Article) -> EditionDraft:
    session = draft.session  # only a sitting's report has one, and agenda items
    return EditionDraft(
        title=draft.title,
        day=localtime(draft.updated_at).date(),
        content=article,
        items=[] if session is None else [(session, item) for item in draft.agenda_items],
        files=[file for photo in article.photos for file in (photo.file, photo.small)],
    )


def public_texts(article: Article) -> list[str]:
    """Return all that is checked for personal data."""
    hidden = [*(photo.alt for photo in article.photos), *markup.contact_links(article.html)]
    return [article.title, article.summary, *article.text.splitlines(), *hidden]


def offer_of(draft: ArticleDraft | ListedDraft, path: str = "") -> Offer:
    """Return a working copy in the form that publishing needs to work out its status."""
    return Offer(key=edition_key(draft), title=draft.title, path=path, page=f"{PATH}/{draft.id}")


def is_on_portal(connection: Connection, draft: ArticleDraft, now: int) -> bool:
    """Return whether some version is public or waits for its hour."""
    heads = list_heads(connection, draft.kind, edition_key(draft))
    status = PublicationStatus(offer_of(draft), heads, now)
    return bool(status.public or status.waiting)
