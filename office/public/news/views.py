"""The list of articles, and the preview on which one is sent, approved or withdrawn."""

from collections.abc import Callable

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.changes import Change, change
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.slice import Handler
from office.kit.tabular.cells import tidy
from office.kit.tabular.words import normalize_text
from office.kit.text import format_timestamp
from office.public.news import markup, operations
from office.public.news.permissions import EDITORS, other_editors, works_alone
from office.public.news.public import NEWS, PAGES
from office.public.news.queries import (
    PATH,
    article_of,
    edition_key,
    edition_of,
    get_draft,
    is_on_portal,
    list_drafts,
    offer_of,
    public_texts,
)
from office.public.news.ready_pages import READY_PAGES, ready_page
from office.public.news.tables import ArticleDraft, State, drafts
from office.public.news.writing import words
from office.public.publishing.kinds import Kind
from office.public.publishing.panel import about, hour_of
from office.public.publishing.status import publication_statuses
from office.text.privacy.detection import require_confirmation

LONGEST_REMARK = 1000


def index(request: PageRequest) -> Response:
    """List the articles or standing pages with their publication status, filtered by title."""
    kind, query = PAGES if request.query.get("kind") == PAGES else NEWS, request.query.get("q", "")
    listed = list_drafts(request.db, kind)
    statuses = publication_statuses(request.db, kind, map(offer_of, listed), request.now)
    by_key, wanted = {status.offer.key: status for status in statuses}, normalize_text(query)
    found = [draft for draft in listed if not wanted or wanted in normalize_text(draft.title)]
    paginator = Paginator(request, len(found))
    return render(
        request,
        "news/list.html",
        kind=kind,
        rows=[(draft, by_key[edition_key(draft)]) for draft in paginator.slice(found)],
        ready=[name for name in READY_PAGES if kind == PAGES and name not in by_key],
        query=query,
        paginator=paginator,
        may_edit=request.user.may(EDITORS),
        when=format_timestamp,
    )


def start_ready_page(request: PageRequest) -> Response:
    name = request.form.get("name", "")
    if name not in READY_PAGES:
        raise NotFound
    with change(request.site.office, request.acting_user, request.now) as tx:
        id = tx.connection.scalar(select(drafts.c.id).filter_by(source=name))
        if id is None:
            text = ready_page(tx.connection, name, tx.now)
            id = operations.create(tx.connection, PAGES, tx.now, text, source=name)
    return request.redirect(f"{PATH}/{id}/edit")


def preview(request: PageRequest, error: UserError | None = None) -> Response:
    """Show a working copy as the portal would, with the step that this user can take next."""
    draft = get_draft(request.db, parse_id(request.path["id"]))
    article = article_of(request.db, draft)
    kind = Kind(draft.kind, "news.title", lambda _: ())
    context = about(request, kind, offer_of(draft, article.path))
    step = _next_step(request.db, request, draft, works_alone(request))
    photos = {photo.file: photo for photo in article.photos}
    context |= {
        "address": f"{PATH}/{draft.id}",
        "draft": draft,
        "step": step,
        "html": markup.display(draft.body, photos, _photo_url, context["portal"]),
        "texts": public_texts(article),
        "seen": edition_of(draft, article).digest,
        "may_edit": request.user.may(EDITORS),
    }
    return render(request, "news/preview.html", refusal=error, **context)


def _photo_url(file: str) -> str:
    return f"{markup.PHOTOS}/{file}.jpg"


def _next_step(
    connection: Connection, request: PageRequest, draft: ArticleDraft, alone: bool
) -> str:
    """Return `submit`, `approve`, `wait`, or "" if this user has nothing to do."""
    if draft.state == State.APPROVED and is_on_portal(connection, draft, request.now):
        return ""
    if alone:
        return "approve"
    if draft.state == State.REVIEW:
        return "wait" if draft.editor == request.session.person else "approve"
    return "submit" if request.user.may(EDITORS) else ""


def _action(work: Callable[[PageRequest, Change, ArticleDraft], str | None]) -> Handler:
    """Make a handler that changes a working copy. `work` may return where to go afterwards."""

    def handler(request: PageRequest) -> Response:
        try:
            with change(request.site.office, request.acting_user, request.now) as tx:
                draft = get_draft(tx.connection, parse_id(request.path["id"]))
                target = work(request, tx, draft)
        except UserError as error:
            return preview(request, error)
        return request.redirect(target or f"{PATH}/{draft.id}")

    return handler


def _require_as_seen(request: PageRequest, tx: Change, draft: ArticleDraft) -> list[str]:
    """Refuse a text that changed after the preview was drawn, and return its public texts."""
    article = article_of(tx.connection, draft)
    if edition_of(draft, article).digest != request.form.get("seen"):
        raise UserError("news.changed_meanwhile")
    if words("news.address_missing") in article.text:
        raise UserError("news.address_needed")
    return public_texts(article)


@_action
def submit(request: PageRequest, tx: Change, draft: ArticleDraft) -> None:
    """Send the text that the user has read for approval, unless it is past that step."""
    _require_as_seen(request, tx, draft)
    if _next_step(tx.connection, request, draft, alone=False) == "submit":
        operations.submit(tx, draft, hour_of(request), other_editors(request))


@_action
def approve(request: PageRequest, tx: Change, draft: ArticleDraft) -> None:
    """Publish the text that the user has read, if they may approve it."""
    texts = _require_as_seen(request, tx, draft)
    step = _next_step(tx.connection, request, draft, works_alone(request))
    if not step and draft.state == State.APPROVED:  # a second click
        return
    if step != "approve":
        raise UserError("news.own_text" if step == "wait" else "news.not_in_review")
    require_confirmation(texts, request.form)
    operations.approve(tx, draft, hour_of(request))


@_action
def send_back(request: PageRequest, tx: Change, draft: ArticleDraft) -> None:
    remark = within(tidy(request.form.get("remark", "")), LONGEST_REMARK)
    operations.send_back(tx, draft, remark)


@_action
def withdraw(request: PageRequest, tx: Change, draft: ArticleDraft) -> None:
    """Take an article off the portal or, with `waiting`, only its scheduled version."""
    operations.take_down(tx, draft, only_waiting="waiting" in request.form)


@_action
def refill(request: PageRequest, tx: Change, draft: ArticleDraft) -> None:
    """Replace a ready-made page's text with one from the office's present data."""
    if draft.source is None or draft.source not in READY_PAGES:
        raise NotFound
    operations.edit(tx, draft, ready_page(tx.connection, draft.source, tx.now))


@_action
def delete(request: PageRequest, tx: Change, draft: ArticleDraft) -> str:
    operations.delete(tx, draft)
    return f"{PATH}?kind={draft.kind}"
