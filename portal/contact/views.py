"""The choice of how to contact the council, and the forms that go to the clerk's inbox."""

from functools import partial

from starlette.responses import Response

from hub.errors import UserError
from office.council.places.queries import commune_names
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.public.citizen_inbox import operations
from office.public.citizen_inbox.queries import takes_submissions
from office.public.citizen_inbox.reception import reception
from office.public.citizen_inbox.rules import TRACK_OF, Kind
from office.public.citizen_inbox.tracks import TRACKS
from office.public.delegate_messages.queries import takes_messages
from office.public.submissions.store import Content
from office.public.voter_questions.queries import open_session
from portal.council.layout import render_page
from portal.kit.forms import MAX_TEXT, FieldError, form_key, read_content, read_files
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest
from portal.receipts.rendering import receipt


def start(request: PortalRequest) -> Response:
    values = {
        "taking": takes_submissions(request.db),
        "messages": takes_messages(request.db),
        "questions": open_session(request.db, request.now) is not None,
        "reception": reception(request.db, request.language, request.now),
    }
    return render_page(request, "contact/start.html", 200, **values)


def form(kind: Kind, request: PortalRequest, error: UserError | None = None) -> Response:
    """Show the form for a kind of submission.

    While submissions are switched off, the page says how to write on paper and keeps what was
    typed.
    """
    values = {
        "taking": takes_submissions(request.db),
        "communes": commune_names(request.db),
        "reception": reception(request.db, request.language, request.now),
    }
    values |= {"kind": kind, "track": TRACKS[TRACK_OF[kind]], "key": form_key(request)}
    status = status_of(error) if error else 200
    return render_page(request, "contact/form.html", status, refusal=error, **values)


def send(form_kind: Kind, request: PortalRequest) -> Response:
    try:
        kind = _complaint_kind(request) if form_kind == Kind.COMPLAINT else form_kind
        content = _read(request, kind)
        record = partial(_record, request, kind)
        intake = request.portal.intake
        submission = intake.submit(request, TRACK_OF[kind], content, record, read_files(request))
    except UserError as error:
        return form(form_kind, request, error)
    return receipt(request, submission)


def _complaint_kind(request: PortalRequest) -> Kind:
    """Return whether the sender chose complaint or denunciation. Refuse if neither."""
    if request.form.get("kind") not in (Kind.COMPLAINT, Kind.DENUNCIATION):
        raise FieldError("kind", "contact.need_kind")
    return Kind(request.form["kind"])


def _read(request: PortalRequest, kind: Kind) -> Content:
    """Read and check the form's content.

    The kind is among the details, so that a form sent again as another kind counts as new.
    """
    communes = commune_names(request.db)
    chosen = next(iter(communes)) if len(communes) == 1 else parse_id(request.form.get("place", ""))
    content = read_content(request, MAX_TEXT, kind=kind, place=communes.get(chosen, ""))
    if kind in (Kind.COMPLAINT, Kind.DENUNCIATION):
        if not content.name:
            raise FieldError("name", "contact.need_name")
        if not content.address:
            raise FieldError("address", "contact.need_address")
    return content


def _record(request: PortalRequest, kind: Kind, tx: Change, submission: int) -> None:
    """Add a stored submission to the clerk's inbox, unless submissions were switched off."""
    if not takes_submissions(tx.connection):
        raise UserError("contact.not_taking")
    operations.receive(tx, request.settings, submission, kind)
