"""What the portal stores about citizens, and their requests about it.

A citizen proves who they are with the code of something they sent.
"""

from starlette.responses import Response

from hub.errors import UserError
from hub.web.download import file_response
from office.casework.feedback.intake import CITIZEN
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import change
from office.public.sender_data.queries import copy_of, copy_open_until, find_sender
from office.public.submissions import data_requests, targets
from office.public.submissions.data_requests import LIMITS, REPLY_LIMIT, Kind, State
from office.public.submissions.targets import RequestTarget
from office.public.submissions.tracks import tracks
from portal.council.layout import render_page
from portal.kit.forms import FieldError, clean_text
from portal.kit.modules import link_on
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest

REQUESTS_AN_HOUR = 60  # from one address
MAX_NOTE = 1000
# The forms that have no track. Their other words are named as a track's are.
OTHER_FORMS = {"/feedback": "submissions.report_kept", "/subscribe": "subscribe.privacy_kept"}


def page(request: PortalRequest, error: UserError | None = None) -> Response:
    kept = {
        track.words: request.t("kit.kept", count=track.kept_days) for track in tracks().values()
    }
    for path, key in OTHER_FORMS.items():
        if link_on(path):
            kept[key.removesuffix("_kept")] = request.t(key)
    deadlines = load_deadlines(request.db)
    codes = {"receipts.first_reply": REPLY_LIMIT}
    codes |= {f"submissions.kind_{kind}": code for kind, code in LIMITS.items()}
    rules = {label: deadlines.due(code, request.today).rule for label, code in codes.items()}
    status = status_of(error) if error else 200
    return render_page(
        request, "receipts/privacy.html", status, kept=kept, rules=rules, refusal=error
    )


def manage_requests(request: PortalRequest) -> Response:
    """Show the requests that a code has made, after making or withdrawing one if the form says so.

    With `copy`, answer with the released copy of the sender's data instead.
    """
    typed, error = request.form.get("code", "")[:500], None
    try:
        request.limit("erasure", REQUESTS_AN_HOUR)
        target = targets.find(request.db, request.settings, typed, in_person=False)
    except UserError as refusal:
        return page(request, refusal)
    try:
        if "copy" in request.form:
            return _send_copy(request, target, typed)
        _save(request, target)
    except UserError as refusal:
        error = refusal
    latest = data_requests.latest_by_kind(request.db, target.name)
    sender = find_sender(request.db, request.settings, target)
    return render_page(
        request,
        "receipts/requests.html",
        status_of(error) if error else 200,
        target=target,
        latest=latest,
        kinds=[kind for kind in Kind if kind not in latest or latest[kind].state != State.WAITING],
        is_erased=any(asked.state is State.ERASED for asked in latest.values()),
        is_confidential=sender.is_confidential,
        open_until=copy_open_until,
        longest=MAX_NOTE,
        code=typed,
        refusal=error,
    )


def _save(request: PortalRequest, target: RequestTarget) -> None:
    """Make or withdraw a request about personal data, if the form asks for that."""
    if withdrawn := request.form.get("withdraw"):
        with change(request.office, CITIZEN, request.now) as tx:
            data_requests.withdraw(tx, target, data_requests.parse_kind(withdrawn))
    elif request.form.get("confirmed"):
        kind = data_requests.parse_kind(request.form.get("kind", ""))
        note = _read_note(request) if kind in (Kind.CORRECTION, Kind.OBJECTION) else ""
        with change(request.office, CITIZEN, request.now) as tx:
            id = data_requests.ask(tx, target, kind, in_person=False)
            if note:
                data_requests.save_note(tx.connection, request.settings, id, note)


def _read_note(request: PortalRequest) -> str:
    note = clean_text(request.form.get("words", ""))
    if not note:
        raise FieldError("words", "receipts.need_note")
    if len(note) > MAX_NOTE:
        raise FieldError("words", "kit.text_too_long", count=MAX_NOTE, over=len(note) - MAX_NOTE)
    return note


def _send_copy(request: PortalRequest, target: RequestTarget, code: str) -> Response:
    asked = data_requests.latest_by_kind(request.db, target.name).get(Kind.COPY)
    last_day = copy_open_until(asked) if asked else None
    sender = find_sender(request.db, request.settings, target)
    if not last_day or last_day < request.today or sender.is_confidential:
        raise UserError("receipts.no_copy")
    copy = copy_of(request.db, request.settings, sender)
    if (name := request.form["copy"]) != "page":
        return file_response(copy.file(name).read(request.settings), name)
    return render_page(request, "receipts/copy.html", target=target, copy=copy, code=code)
