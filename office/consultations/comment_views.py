"""The pages on which comments are moderated, entered from paper, and answered."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.errors import NotFound, UserError
from office.consultations import comments, queries, tables
from office.consultations.access import PATH, get_consultation, is_organizer
from office.consultations.comments import Wording
from office.consultations.forms import AnswerForm, CommentForm
from office.consultations.rules import GENERAL, State, Verdict
from office.consultations.views import page
from office.kit.acts import run_idempotent
from office.kit.confirm import read_remark
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.shortcuts import or_404
from office.privacy.detection import require_confirmation
from office.submissions.mail import tell_sender

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PAGE_SIZE = 50
ANSWERED_MEANWHILE = "consultations.answered_meanwhile"
_COLUMNS = tables.comments.c
VIEWS = {
    "waiting": _COLUMNS.state == State.WAITING,
    "unanswered": queries.UNANSWERED,
    "answered": (_COLUMNS.state == State.APPROVED) & _COLUMNS.answer.is_not(None),
    "rejected": _COLUMNS.state == State.REJECTED,
}
PUBLIC_VIEWS = ("unanswered", "answered")  # a drafter reads nothing that is not approved


def _views(request: PageRequest) -> tuple[str, ...]:
    return tuple(VIEWS) if is_organizer(request) else PUBLIC_VIEWS


def index(request: PageRequest, refusal: UserError | None = None, **values: object) -> Response:
    with request.site.office.connect() as connection:
        it = get_consultation(connection, request)
        if it.published_at is None:
            return request.redirect(f"{PATH}/{it.id}/draft")
        parts = queries.by_key(queries.parts_of(connection, it.id))
        counts = {
            name: queries.count_comments(connection, it.id, VIEWS[name]) for name in _views(request)
        }
        usual = next((name for name in counts if counts[name]), "unanswered")
        view = asked if (asked := request.query.get("view", "")) in counts else usual
        ticked = _ticked_by_view(connection, request, it.id)
        if ticked and view not in ticked:  # follow them to where a colleague has moved them
            view = next(iter(ticked))
        # By article, so that comments which share an answer stand together.
        order = {key: at for at, key in enumerate(parts)}
        rows = sorted(
            queries.comments_on(connection, it.id, VIEWS[view]), key=lambda row: order[row.part]
        )
        paginator = Paginator(request, len(rows), PAGE_SIZE)
        rows = list(paginator.slice(rows))
        alike = PUBLIC_VIEWS if view in PUBLIC_VIEWS else (view,)
        moved = [row for name in alike for row in ticked.get(name, ()) if row not in rows]
        rows = moved + rows
        listed = [
            (row, comments.wording_of(connection, request.site.auth.settings, row)) for row in rows
        ]
    shown = {"it": it, "parts": parts, "counts": counts, "view": view, "listed": listed}
    shown |= {"paginator": paginator, "chosen": request.form_lists.get("chosen", ())}
    latest = str(max((row.answer or 0 for row in rows), default=0))
    # A form that is only corrected must still notice a colleague's answer.
    is_told = refusal and refusal.reason == ANSWERED_MEANWHILE
    shown["seen"] = latest if is_told else request.form.get("seen", latest)
    shown["tick_all"] = "all" in request.query
    shown |= {"form": AnswerForm(request.user.language), "refusal": refusal, **values}
    return page(request, "comments", **shown)


def _ticked_by_view(
    connection: Connection, request: PageRequest, id: int
) -> dict[str, list[Row[Any]]]:
    ids = set(map(parse_id, request.form_lists.get("chosen", ())))
    return {
        name: rows
        for name in _views(request)
        if ids and (rows := queries.comments_on(connection, id, VIEWS[name], _COLUMNS.id.in_(ids)))
    }


def act(request: PageRequest) -> Response:
    """Approve, reject or answer the ticked comments."""
    name, view = request.form.get("act"), request.query.get("view", "")
    if view not in _views(request) or not (name == "answer" or is_organizer(request)):
        raise NotFound
    form = AnswerForm(request.user.language, request.form)
    if name == "answer" and not form.accepted():
        return index(request, form=form)

    def work(tx: Change) -> int:
        it = get_consultation(tx.connection, request)
        rows = _chosen(tx.connection, request, it.id, view)
        if name == "answer" and view in PUBLIC_VIEWS:
            require_confirmation([form.text.data], request.form)
            ids = [row.id for row in rows]
            comments.answer(tx, it.id, ids, Verdict(form.verdict.data), form.text.data)
            _tell_senders(tx, request, rows)
        elif name == "approve":
            _approve_as_sent(tx, request, rows)
        elif name == "reject":
            _reject(tx, request, rows)
        else:
            raise NotFound
        return it.id

    try:
        return request.redirect(f"{PATH}/{run_idempotent(request, work)}")
    except UserError as error:
        return index(request, error, form=form)


def _chosen(connection: Connection, request: PageRequest, id: int, view: str) -> list[Row[Any]]:
    ids = set(map(parse_id, request.form_lists.get("chosen", ())))
    if not ids:
        raise UserError("consultations.none_chosen")
    state = _COLUMNS.state == State.APPROVED if view in PUBLIC_VIEWS else VIEWS[view]
    rows = queries.comments_on(connection, id, state, _COLUMNS.id.in_(ids))
    if len(rows) < len(ids):  # a colleague has dealt with one
        raise UserError("changed_meanwhile")
    if "seen" in request.form or view == "unanswered":
        seen = parse_id(request.form.get("seen", ""))  # the latest answer that the page showed
        if any((row.answer or 0) > seen for row in rows):
            raise UserError(ANSWERED_MEANWHILE)
    return rows


def _approve_as_sent(tx: Change, request: PageRequest, rows: list[Row[Any]]) -> None:
    settings = request.site.auth.settings
    wordings = [comments.wording_of(tx.connection, settings, row) for row in rows]
    if flagged := sum(wording.is_flagged for wording in wordings):
        raise UserError("consultations.flagged_chosen", count=flagged)
    for row, wording in zip(rows, wordings, strict=True):
        comments.approve(tx, settings, row, row.part, wording)


def _reject(tx: Change, request: PageRequest, rows: list[Row[Any]]) -> None:
    reason = read_remark(request, "reason")
    for row in rows:
        comments.reject(tx, row, reason)
    _tell_senders(tx, request, rows)


def _tell_senders(tx: Change, request: PageRequest, rows: list[Row[Any]]) -> None:
    for submission in filter(None, (row.submission for row in rows)):
        tell_sender(tx.connection, request.site.auth.settings, submission, tx.now)


def enter(request: PageRequest) -> Response:
    """Type in what a body has sent on paper. That may arrive after the last day."""
    with request.site.office.connect() as connection:
        it = get_consultation(connection, request)
        form = _comment_form(connection, request, it.id, {"part": GENERAL})
    if it.published_at is None:
        raise NotFound

    def save(tx: Change) -> int:
        get_consultation(tx.connection, request)
        return comments.enter(tx, it.id, form.part.data, Wording(form.text.data, form.author.data))

    return _save_comment(request, form, save, it=it, sent=None)


def edit(request: PageRequest) -> Response:
    """Approve one comment with personal data taken out, or correct one that is public."""
    settings, restoring = request.site.auth.settings, request.query.get("view") == State.REJECTED
    with request.site.office.connect() as connection:
        it, row = get_consultation(connection, request), _get_comment(connection, request)
        sent = comments.original_of(connection, settings, row)
        author = row.author if row.text else sent.author
        initial = {"part": row.part, "author": author, "text": row.text or sent.masked}
        form = _comment_form(connection, request, it.id, initial)
    if row.submission:  # a citizen's name can be left out, but never added
        form.author.required = False
        if not (author or sent.author):
            del form.author

    def save(tx: Change) -> int:
        current = _get_comment(tx.connection, request)
        if current.state == State.REJECTED and not restoring:
            raise UserError("consultations.rejected_meanwhile", why=current.reason)
        wording = Wording(form.text.data, form.data.get("author", ""))
        comments.approve(tx, settings, current, form.part.data, wording)
        return int(row.id)

    return _save_comment(request, form, save, it=it, sent=sent, restoring=restoring)


def _get_comment(connection: Connection, request: PageRequest) -> Row[Any]:
    own = _COLUMNS.id == parse_id(request.path["comment"]), _COLUMNS.state != State.ERASED
    rows = queries.comments_on(connection, parse_id(request.path["id"]), *own)
    return or_404(next(iter(rows), None))


def _comment_form(
    connection: Connection, request: PageRequest, id: int, initial: dict[str, str]
) -> CommentForm:
    form = CommentForm(request.user.language, request.form or None, initial)
    parts = queries.by_key(queries.parts_of(connection, id))
    name_of = partial(queries.name_of, request.user.language)
    form.part.choices = {key: name_of(part) for key, part in parts.items()}
    return form


def _save_comment(
    request: PageRequest, form: CommentForm, save: Callable[[Change], int], **values: object
) -> Response:
    refusal = None
    if request.form and form.accepted():
        try:
            require_confirmation([form.text.data], request.form)
            run_idempotent(request, save)
            return request.redirect(f"{PATH}/{parse_id(request.path['id'])}")
        except UserError as error:
            refusal = error
    if refusal and refusal.reason == "consultations.rejected_meanwhile":
        values["restoring"] = True
    return page(request, "comment", form=form, refusal=refusal, **values)
