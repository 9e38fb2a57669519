"""A voter finds their delegate and writes to them."""

from itertools import groupby

from starlette.responses import Response

from hub.errors import UserError
from office.public.delegate_messages import operations, queries
from office.public.delegate_messages.track import TRACK
from portal.council.layout import render_page
from portal.kit.forms import form_key, read_content, read_files, read_line
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest
from portal.receipts.rendering import receipt
from portal.sessions.delegate_search import search_delegates
from portal.sessions.texts import FOR_TEMPLATES


def start(request: PortalRequest) -> Response:
    takes = queries.takes_messages(request.db)
    delegates = queries.reachable(request.db, request.now) if takes else []
    if any(delegate.key == request.query.get("to") for delegate in delegates):
        return _form(request, request.query["to"])
    return render_page(
        request,
        "my_delegate/choose.html",
        200,
        **FOR_TEMPLATES,
        groups=[(group, list(people)) for group, people in groupby(delegates, lambda it: it.group)],
        sought=search_delegates(request, delegates),
    )


def send(request: PortalRequest) -> Response:
    key = request.form.get("to", "")
    try:
        if not queries.takes_messages(request.db):
            raise UserError("my_delegate.not_taking")
        content = read_content(request, place=read_line(request, "place"))
        submission = request.portal.intake.submit(
            request,
            TRACK.name,
            content,
            lambda tx, submission: operations.deliver(tx, submission, key),
            read_files(request),
        )
    except UserError as error:
        return _form(request, key, error)
    return receipt(request, submission)


def _form(request: PortalRequest, key: str, refusal: UserError | None = None) -> Response:
    delegates = {it.key: it for it in queries.reachable(request.db, request.now)}
    # Whoever is told to choose another delegate can do so without typing again.
    choose_again = refusal and refusal.reason == "delegate_messages.full"
    return render_page(
        request,
        "my_delegate/write.html",
        status_of(refusal) if refusal else 200,
        **FOR_TEMPLATES,
        who=None if choose_again else delegates.get(key),
        delegates=delegates.values(),
        refusal=refusal,
        key=form_key(request),
        track=TRACK,
    )
