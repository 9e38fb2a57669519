"""A voter sends a question for the questioning session."""

from starlette.responses import Response

from hub.errors import UserError
from office.kit.formats import parse_id
from office.public.voter_questions import operations
from office.public.voter_questions.queries import open_session
from office.public.voter_questions.rules import LONGEST
from office.public.voter_questions.track import TRACK
from portal.council.layout import render_page
from portal.kit.forms import form_key, read_content
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest
from portal.receipts.rendering import receipt


def start(request: PortalRequest, refusal: UserError | None = None) -> Response:
    session = open_session(request.db, request.now)
    return render_page(
        request,
        "ask/form.html",
        status_of(refusal) if refusal else 200,
        session=session,
        refusal=refusal,
        key=form_key(request),
        track=TRACK,
        longest=LONGEST,
    )


def send(request: PortalRequest) -> Response:
    session, topic = parse_id(request.form.get("session", "")), request.form.get("topic", "")
    try:
        submission = request.portal.intake.submit(
            request,
            TRACK.name,
            read_content(request, LONGEST),
            lambda tx, submission: operations.receive(tx, submission, session, topic),
        )
    except UserError as error:
        return start(request, error)
    return receipt(request, submission)
