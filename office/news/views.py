"""The list of articles, and the preview on which one is sent, approved or withdrawn."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from hub.errors import NotFound, UserError
from hub.web.typed_text import within
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.tables.cells import tidy
from office.kit.tables.words import normalize_text
from office.kit.text import format_timestamp
from office.news import markup, operations
from office.news.permissions import EDITORS, other_editors, works_alone
from office.news.public import NEWS, PAGES
from office.news.queries import (
    KEPT,
    PATH,
    article_of,
    edition_key,
    edition_of,
    get_draft,
    is_on_portal,
    offer_of,
    public_texts,
)
from office.news.ready_pages import READY_PAGES, ready_page
from office.news.tables import State, drafts
from office.news.writing import words
from office.privacy.detection import require_confirmation
from office.publishing.kinds import Kind
from office.publishing.panel import about, hour_of
from office.publishing.status import publication_statuses

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.slice import Handler

LONGEST_REMARK = 1000
_LISTED = (
    select(*drafts.c["id", "kind", "source", "state", "title", "category", "updated_at"])
    .where(KEPT)
    .order_by(case((drafts.c.state == State.APPROVED, 1), else_=0))
    .order_by(drafts.c.updated_at.desc(), drafts.c.id.desc())
)


def index(request: PageRequest) -> Response:
    kind, query = PAGES if request.query.get("kind") == PAGES else NEWS, request.query.get("q", "")
    with request.site.office.connect() as connection:
        every = connection.execute(_LISTED.where(drafts.c.kind == kind)).all()
        statuses = publication_statuses(connection, kind, map(offer_of, every), request.now)
    by_key, wanted = {status.offer.key: status for status in statuses}, normalize_text(query)
    found = [row for row in every if not wanted or wanted in normalize_text(row.title)]
    paginator = Paginator(request, len(found))
    return render(
        request,
        "news/list.html",
        kind=kind,
        rows=[(row, by_key[edition_key(row)]) for row in paginator.slice(found)],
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
            values = ready_page(tx.connection, name, tx.now)
            id = operations.create(tx.connection, PAGES, tx.now, source=name, **values)
    return request.redirect(f"{PATH}/{id}/edit")


def preview(request: PageRequest, error: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        row = get_draft(connection, parse_id(request.path["id"]))
        article = article_of(connection, row)
        kind = Kind(row.kind, "news.title", lambda _: ())
        context = about(connection, request, kind, offer_of(row, article.path))
        step = _next_step(connection, request, row, works_alone(request))
    photos = {photo.file: photo for photo in article.photos}
    context |= {
        "address": f"{PATH}/{row.id}",
        "row": row,
        "step": step,
        "html": markup.display(row.body, photos, _photo_url, context["portal"]),
        "texts": public_texts(article),
        "seen": edition_of(row, article).digest,
        "may_edit": request.user.may(EDITORS),
    }
    return render(request, "news/preview.html", refusal=error, **context)


def _photo_url(file: str) -> str:
    return f"{markup.PHOTOS}/{file}.jpg"


def _next_step(connection: Connection, request: PageRequest, row: Row[Any], alone: bool) -> str:
    """Return `submit`, `approve`, `wait`, or "" if this user has nothing to do."""
    if row.state == State.APPROVED and is_on_portal(connection, row, request.now):
        return ""
    if alone:
        return "approve"
    if row.state == State.REVIEW:
        return "wait" if row.editor == request.session.person else "approve"
    return "submit" if request.user.may(EDITORS) else ""


def _action(work: Callable[[PageRequest, Change, Row[Any]], str | None]) -> Handler:
    """Make a handler that changes a working copy. `work` may return where to go afterwards."""

    def handler(request: PageRequest) -> Response:
        try:
            with change(request.site.office, request.acting_user, request.now) as tx:
                row = get_draft(tx.connection, parse_id(request.path["id"]))
                target = work(request, tx, row)
        except UserError as error:
            return preview(request, error)
        return request.redirect(target or f"{PATH}/{row.id}")

    return handler


def _require_as_seen(request: PageRequest, tx: Change, row: Row[Any]) -> list[str]:
    """Refuse a text that changed after the preview was drawn, and return its public texts."""
    article = article_of(tx.connection, row)
    if edition_of(row, article).digest != request.form.get("seen"):
        raise UserError("news.changed_meanwhile")
    if words("news.address_missing") in article.text:
        raise UserError("news.address_needed")
    return public_texts(article)


@_action
def submit(request: PageRequest, tx: Change, row: Row[Any]) -> None:
    _require_as_seen(request, tx, row)
    if _next_step(tx.connection, request, row, alone=False) == "submit":
        operations.submit(tx, row, hour_of(request), other_editors(request))


@_action
def approve(request: PageRequest, tx: Change, row: Row[Any]) -> None:
    texts = _require_as_seen(request, tx, row)
    step = _next_step(tx.connection, request, row, works_alone(request))
    if not step and row.state == State.APPROVED:  # a second click
        return
    if step != "approve":
        raise UserError("news.own_text" if step == "wait" else "news.not_in_review")
    require_confirmation(texts, request.form)
    operations.approve(tx, row, hour_of(request))


@_action
def send_back(request: PageRequest, tx: Change, row: Row[Any]) -> None:
    remark = within(tidy(request.form.get("remark", "")), LONGEST_REMARK)
    operations.send_back(tx, row, remark)


@_action
def withdraw(request: PageRequest, tx: Change, row: Row[Any]) -> None:
    operations.take_down(tx, row, only_waiting="waiting" in request.form)


@_action
def refill(request: PageRequest, tx: Change, row: Row[Any]) -> None:
    if row.source not in READY_PAGES:
        raise NotFound
    operations.edit(tx, row, ready_page(tx.connection, row.source, tx.now))


@_action
def delete(request: PageRequest, tx: Change, row: Row[Any]) -> str:
    operations.delete(tx, row)
    return f"{PATH}?kind={row.kind}"
