"""One submission: reading it, a logged look at a denunciation, and what the clerk does with it.

A denouncer is protected: only a clerk with the permit may see who they are, and each look is
logged.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.letters.identity import Identities, mask_writer
from office.casework.letters.permissions import has_permit
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.council.profile import module_on
from office.kit.files.attachments import AttachmentPanel
from office.kit.formats import parse_id
from office.kit.forms import Form
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.public.citizen_inbox import operations, queries
from office.public.citizen_inbox.forms import ReplyForm, form_for
from office.public.citizen_inbox.rules import (
    CAN_REOPEN,
    MODULE_OF,
    PATH,
    USUAL_WAY,
    Kind,
    State,
    Way,
    ways_for,
)
from office.public.citizen_inbox.tables import ReceivedItem
from office.public.citizen_inbox.trail import follow
from office.public.delegate_messages import queries as messages
from office.public.delegate_messages import rules as message_rules
from office.public.submissions import store
from office.public.submissions.files import files_of, send_sealed
from office.public.submissions.mail import tell_sender
from office.public.submissions.store import Content
from office.public.voter_questions.rules import TRACK as QUESTION_TRACK
from office.text.privacy.forms import may_send


def page(request: PageRequest) -> Response:
    try:
        if request.form and "check" not in request.form and _perform(request):
            delivered = _chosen_way(request) == Way.DELEGATE
            return request.redirect(f"{PATH}?delivered=1" if delivered else _path(request))
    except UserError as error:
        return _render(request, error)
    return _render(request)


def look(request: PageRequest) -> Response:
    """Show a denunciation or one of its files once the look is logged, or end its protection."""
    settings, file = request.site.auth.settings, parse_id(request.form.get("file", ""))
    blank = replace(request, form={})  # the reason is no input for the form of a way
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            item = _get_item(tx.connection, request)
            sender = store.content_of(tx.connection, settings, item).reader.own
            reason = mask_writer(sender, request.form.get("reason", ""), protected=True)
            if "lift" in request.form:
                operations.end_protection(tx, settings, item, reason)
            elif writer := queries.protected_writer(tx.connection, item):
                Identities(tx.connection, settings).open(tx, writer, "submission", reason)
    except UserError as error:
        return _render(blank, error)
    if "lift" in request.form:
        return request.redirect(_path(request))
    return send_sealed(request, item.id, file) if file else _render(blank, reason=reason)


def download(request: PageRequest) -> Response:
    item = _get_item(request.db, request)
    if queries.protected_writer(request.db, item):
        raise NotFound
    return send_sealed(request, item.id, parse_id(request.path["file"]))


def reopen(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        operations.reopen(tx, _get_item(tx.connection, request))
        return True

    run_idempotent(request, work)
    return request.redirect(_path(request))


def take(request: PageRequest) -> Response:
    """Bring a message to a delegate, or a question for a session, into the inbox."""

    def work(tx: Change) -> bool:
        submission = parse_id(request.path["id"])
        kind = _kind_when_taken(tx.connection, submission)
        operations.receive(tx, request.site.auth.settings, submission, kind)
        return True

    run_idempotent(request, work)
    return request.redirect(_path(request))


def _kind_when_taken(connection: Connection, submission: int) -> Kind:
    """Return as which kind a message or question enters the inbox, or refuse if it cannot.

    A message that was set aside as a possible denunciation stays protected.
    """
    stored = or_404(store.get(connection, submission))
    message = messages.find(connection, submission)
    if stored.content and message and message.state == message_rules.State.PROTECTED:
        return Kind.DENUNCIATION
    open_message = message and message.state in message_rules.CAN_BE_TAKEN_UP
    if stored.content and (open_message or stored.track == QUESTION_TRACK):
        return Kind.GENERAL
    raise UserError("citizen_inbox.moved_on")


def _perform(request: PageRequest) -> bool:
    """Carry out the chosen action. Return False if its form has errors."""
    way = or_404(_chosen_way(request))
    item = or_404(queries.find(request.db, parse_id(request.path["id"])))
    form = form_for(way, request, item, Content())
    may_copy = way in _allowed_ways(request.db, request, item)
    if not (form.accepted() and _may_send(request, item, form)):
        return False
    operation = _prepare(request, way, item, form) if may_copy else None

    def work(tx: Change) -> bool:
        current = _get_item(tx.connection, request)
        if operation is None or way not in _allowed_ways(tx.connection, request, current):
            raise UserError("citizen_inbox.moved_on")
        operation(tx, item=current)
        if way != Way.DECLINE:
            tell_sender(tx.connection, request.site.auth.settings, current.id, tx.now)
        return True

    return bool(run_idempotent(request, work))


def _may_send(request: PageRequest, item: ReceivedItem, form: Form) -> bool:
    """Return whether a reply is free of apparent personal data, or the clerk has confirmed it.

    Other forms always pass. A denouncer's name is flagged like any other, or the missing warning
    would confirm a guess.
    """
    if not isinstance(form, ReplyForm):
        return True
    protected = queries.protected_writer(request.db, item)
    settings = request.site.auth.settings
    reader = None if protected else store.content_of(request.db, settings, item).reader
    return may_send(form, "reply", request.form, reader)


def _prepare(request: PageRequest, way: Way, item: ReceivedItem, form: Any) -> Callable[..., None]:
    """Return an action's operation. Files that it needs are copied now, before the write lock."""
    office, settings, typed = request.site.office, request.site.auth.settings, form.data
    match way:
        case Way.PETITION:
            return partial(operations.enter_petition, settings=settings, form=form)
        case Way.LETTER:
            return partial(operations.enter_letter, settings=settings, **typed)
        case Way.REPORT:
            photos = operations.copy_photos(office, settings, item, request.now)
            return partial(operations.enter_report, settings=settings, typed=typed, photos=photos)
        case Way.DELEGATE:
            return partial(operations.deliver, delegate=typed["delegate"])
        case Way.REPLY:
            return partial(operations.reply, settings=settings, words=typed["reply"])
        case Way.DECLINE:
            return partial(operations.decline, erase=typed["erase"] == "yes")


def _render(
    request: PageRequest, error: UserError | None = None, reason: str | None = None
) -> Response:
    """Render a submission's page.

    A protected one is readable only with `reason`, which is given after a look has been logged.
    """
    settings = request.site.auth.settings
    item = _get_item(request.db, request)
    protected = queries.protected_writer(request.db, item) is not None
    readable = not protected or reason is not None
    content = store.content_of(request.db, settings, item) if readable else Content()
    ways = _allowed_ways(request.db, request, item)
    chosen = _chosen_way(request) or USUAL_WAY.get(Kind(item.kind))
    # A form that a colleague has overtaken comes back too, so that its text is not lost.
    way = chosen if chosen in ways or request.form else None
    form = form_for(way, request, item, content) if way else None
    values = {
        "files": files_of(request.db, item.id) if readable else (),
        "trail": follow(request.db, item),
        "merged": messages.merged_into_petition(request.db, item.id),
        "permitted": has_permit(request.db, request.session.person),
        "waiting": queries.count_waiting(request.db),
        "oldest": queries.oldest_waiting(request.db),
    }
    if form is not None and request.form and form.accepted():
        _may_send(request, item, form)
    values |= {
        "item": item,
        "content": content,
        "protected": protected,
        "readable": readable,
        "why": reason or "",
        "reply": operations.reply_of(settings, item) if readable else "",
        "can_reopen": item.state in CAN_REOPEN and item.content is not None,
        "handler": item.handled_by and accounts.names(request.site.auth).get(item.handled_by),
        "size": AttachmentPanel.size,
        "sections": load_sections(request, Slot.SUBMISSION, f"submission:{item.id}"),
    }
    values |= {"ways": ways, "way": way, "form": form, "refusal": error}
    return render(request, "citizen_inbox/item.html", **values)


def _allowed_ways(connection: Connection, request: PageRequest, item: ReceivedItem) -> list[Way]:
    if item.state != State.WAITING:
        return []
    permitted = has_permit(connection, request.session.person)
    ways = ways_for(protected=item.kind == Kind.DENUNCIATION, permitted=permitted)
    if not messages.takes_messages(connection):
        ways = tuple(way for way in ways if way != Way.DELEGATE)
    return [way for way in ways if way not in MODULE_OF or module_on(MODULE_OF[way])]


def _chosen_way(request: PageRequest) -> Way | None:
    return next((way for way in Way if way == request.query.get("way")), None)


def _get_item(connection: Connection, request: PageRequest) -> ReceivedItem:
    """Return the item that the path names.

    One that a delegate has now is not found here: it is read on the delegates' pages, under their
    rules.
    """
    item = or_404(queries.find(connection, parse_id(request.path["id"])))
    if item.state == State.DELIVERED:
        raise NotFound
    return item


def _path(request: PageRequest) -> str:
    return f"{PATH}/{parse_id(request.path['id'])}"
