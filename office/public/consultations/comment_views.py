"""The pages on which comments are moderated, entered from paper, and answered."""

from collections.abc import Callable
from functools import partial

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import read_remark
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.shortcuts import or_404
from office.public.consultations import comments, queries, tables
from office.public.consultations.access import PATH, get_consultation, is_organizer
from office.public.consultations.comments import Wording
from office.public.consultations.forms import AnswerForm, CommentForm
from office.public.consultations.queries import CommentWithAnswer
from office.public.consultations.rules import GENERAL, State, Verdict
from office.public.consultations.views import page
from office.public.submissions.mail import tell_sender
from office.text.privacy.detection import require_confirmation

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


def _allowed_views(request: PageRequest) -> tuple[str, ...]:
    return tuple(VIEWS) if is_organizer(request) else PUBLIC_VIEWS


def index(request: PageRequest, refusal: UserError | None = None, **values: object) -> Response:
    consultation = get_consultation(request.db, request)
    if consultation.published_at is None:
        return request.redirect(f"{PATH}/{consultation.id}/draft")
    parts = queries.by_key(queries.parts_of(request.db, consultation.id))
    counts = {
        name: queries.count_comments(request.db, consultation.id, VIEWS[name])
        for name in _allowed_views(request)
    }
    default_view = next((name for name in counts if counts[name]), "unanswered")
    view = requested if (requested := request.query.get("view", "")) in counts else default_view
    ticked = _ticked_by_view(request, consultation.id)
    if ticked and view not in ticked:  # follow them to where a colleague has moved them
        view = next(iter(ticked))
    # By article, so that comments which share an answer stand together.
    order = {key: at for at, key in enumerate(parts)}
    on_page = sorted(
        queries.comments_on(request.db, consultation.id, VIEWS[view]),
        key=lambda comment: order[comment.part],
    )
    paginator = Paginator(request, len(on_page), PAGE_SIZE)
    on_page = list(paginator.slice(on_page))
    related_views = PUBLIC_VIEWS if view in PUBLIC_VIEWS else (view,)
    moved = [
        comment
        for name in related_views
        for comment in ticked.get(name, ())
        if comment not in on_page
    ]
    on_page = moved + on_page
    listed = [
        (comment, comments.wording_of(request.db, request.site.auth.settings, comment))
        for comment in on_page
    ]
    context = {
        "consultation": consultation,
        "parts": parts,
        "counts": counts,
        "view": view,
        "listed": listed,
    }
    context |= {"paginator": paginator, "chosen": request.form_lists.get("chosen", ())}
    latest_answer = str(max((comment.answer or 0 for comment in on_page), default=0))
    # A form that is only corrected must still notice a colleague's answer.
    has_been_warned = refusal and refusal.reason == ANSWERED_MEANWHILE
    context["seen"] = latest_answer if has_been_warned else request.form.get("seen", latest_answer)
    context["tick_all"] = "all" in request.query
    context |= {"form": AnswerForm(request.user.language), "refusal": refusal, **values}
    return page(request, "comments", **context)


def _ticked_by_view(request: PageRequest, id: int) -> dict[str, list[CommentWithAnswer]]:
    """Return the comments that the form has ticked, by the view in which they now stand."""
    ids = set(map(parse_id, request.form_lists.get("chosen", ())))
    return {
        name: ticked
        for name in _allowed_views(request)
        if ids
        and (ticked := queries.comments_on(request.db, id, VIEWS[name], _COLUMNS.id.in_(ids)))
    }


def act(request: PageRequest) -> Response:
    action, view = request.form.get("act"), request.query.get("view", "")
    may_act = action == "answer" or is_organizer(request)
    if view not in _allowed_views(request) or not may_act:
        raise NotFound
    form = AnswerForm(request.user.language, request.form)
    if action == "answer" and not form.accepted():
        return index(request, form=form)

    def work(tx: Change) -> int:
        consultation = get_consultation(tx.connection, request)
        chosen = _get_chosen(tx.connection, request, consultation.id, view)
        if action == "answer" and view in PUBLIC_VIEWS:
            require_confirmation([form.text.data], request.form)
            ids = [comment.id for comment in chosen]
            comments.answer(tx, consultation.id, ids, Verdict(form.verdict.data), form.text.data)
            _notify_senders(tx, request, chosen)
        elif action == "approve":
            _approve_as_sent(tx, request, chosen)
        elif action == "reject":
            _reject(tx, request, chosen)
        else:
            raise NotFound
        return consultation.id

    try:
        return request.redirect(f"{PATH}/{run_idempotent(request, work)}")
    except UserError as error:
        return index(request, error, form=form)


def _get_chosen(
    connection: Connection, request: PageRequest, id: int, view: str
) -> list[CommentWithAnswer]:
    """Return the ticked comments. Refuse if a colleague has moved or answered one meanwhile."""
    ids = set(map(parse_id, request.form_lists.get("chosen", ())))
    if not ids:
        raise UserError("consultations.none_chosen")
    state = _COLUMNS.state == State.APPROVED if view in PUBLIC_VIEWS else VIEWS[view]
    chosen = queries.comments_on(connection, id, state, _COLUMNS.id.in_(ids))
    if len(chosen) < len(ids):  # a colleague has dealt with one
        raise UserError("changed_meanwhile")
    if "seen" in request.form or view == "unanswered":
        seen = parse_id(request.form.get("seen", ""))  # the latest answer that the page showed
        if any((comment.answer or 0) > seen for comment in chosen):
            raise UserError(ANSWERED_MEANWHILE)
    return chosen


def _approve_as_sent(tx: Change, request: PageRequest, chosen: list[CommentWithAnswer]) -> None:
    """Approve comments unedited. Refuse them all if one may hold personal data."""
    settings = request.site.auth.settings
    wordings = [comments.wording_of(tx.connection, settings, comment) for comment in chosen]
    if flagged := sum(wording.is_flagged for wording in wordings):
        raise UserError("consultations.flagged_chosen", count=flagged)
    for comment, wording in zip(chosen, wordings, strict=True):
        comments.approve(tx, settings, comment, comment.part, wording)


def _reject(tx: Change, request: PageRequest, chosen: list[CommentWithAnswer]) -> None:
    reason = read_remark(request, "reason")
    for comment in chosen:
        comments.reject(tx, comment, reason)
    _notify_senders(tx, request, chosen)


def _notify_senders(tx: Change, request: PageRequest, chosen: list[CommentWithAnswer]) -> None:
    for submission in filter(None, (comment.submission for comment in chosen)):
        tell_sender(tx.connection, request.site.auth.settings, submission, tx.now)


def enter(request: PageRequest) -> Response:
    """Show and save the form for a comment that a body has sent on paper.

    It may arrive after the last day.
    """
    consultation = get_consultation(request.db, request)
    form = _comment_form(request, consultation.id, {"part": GENERAL})
    if consultation.published_at is None:
        raise NotFound

    def save(tx: Change) -> int:
        get_consultation(tx.connection, request)
        return comments.enter(
            tx, consultation.id, form.part.data, Wording(form.text.data, form.author.data)
        )

    return _save_comment(request, form, save, consultation=consultation, sent=None)


def edit(request: PageRequest) -> Response:
    """Approve one comment with personal data taken out, or correct one that is public."""
    settings, restoring = request.site.auth.settings, request.query.get("view") == State.REJECTED
    consultation, comment = (
        get_consultation(request.db, request),
        _get_comment(request.db, request),
    )
    sent = comments.original_of(request.db, settings, comment)
    author = comment.author if comment.text else sent.author
    initial = {"part": comment.part, "author": author, "text": comment.text or sent.masked}
    form = _comment_form(request, consultation.id, initial)
    if comment.submission:  # a citizen's name can be left out, but never added
        form.author.required = False
        if not (author or sent.author):
            del form.author

    def save(tx: Change) -> int:
        current = _get_comment(tx.connection, request)
        if current.state == State.REJECTED and not restoring:
            raise UserError("consultations.rejected_meanwhile", why=current.reason)
        wording = Wording(form.text.data, form.data.get("author", ""))
        comments.approve(tx, settings, current, form.part.data, wording)
        return comment.id

    return _save_comment(
        request, form, save, consultation=consultation, sent=sent, restoring=restoring
    )


def _get_comment(connection: Connection, request: PageRequest) -> CommentWithAnswer:
    """Return the comment that the address names, unless it is erased."""
    conditions = _COLUMNS.id == parse_id(request.path["comment"]), _COLUMNS.state != State.ERASED
    found = queries.comments_on(connection, parse_id(request.path["id"]), *conditions)
    return or_404(next(iter(found), None))


def _comment_form(request: PageRequest, id: int, initial: dict[str, str]) -> CommentForm:
    form = CommentForm(request.user.language, request.form or None, initial)
    parts = queries.by_key(queries.parts_of(request.db, id))
    name_of = partial(queries.name_of, request.user.language)
    form.part.choices = {key: name_of(part) for key, part in parts.items()}
    return form


def _save_comment(
    request: PageRequest, form: CommentForm, save: Callable[[Change], int], **values: object
) -> Response:
    """Run `save` if the form is valid and its personal data confirmed; else show the form."""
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
