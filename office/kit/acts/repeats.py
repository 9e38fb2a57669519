"""Answer a repeated submission with the first one's redirect, whatever its handler does."""

import time
from contextlib import suppress
from hashlib import sha256

from sqlalchemy import Select, select
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from office.kit.acts.idempotency import RETENTION, submission_key
from office.kit.acts.tables import action_batches
from office.kit.fingerprints import fingerprint_of
from office.kit.slice import Handler

WAIT_SECONDS = 60
POLL_SECONDS = 0.2


class Unfinished(UserError):
    """The first submission is very slow, or its process died. It may have taken effect."""


def handle_once(handler: Handler, request: PageRequest, page_id: str) -> Response:
    """Run the handler, unless this page has already sent the same values with success."""
    files = [sha256(upload.content).hexdigest() for upload in request.uploads]
    values = fingerprint_of((page_id, submission_key(request), request.query, files))
    key = _page_prefix(request) + values
    try:
        location = _claim(request, key)
    except DBAPIError:  # the forms that free a full disk must still work
        return handler(request)
    if location:
        return request.redirect(location)
    try:
        response = handler(request)
        location = response.headers.get("location", "")
        return response
    finally:
        with suppress(DBAPIError):  # the handler's answer is true all the same
            _finish(request, key, location)


def sent_elsewhere(request: PageRequest) -> Select[int]:
    """Select the times at which this sender submitted other pages' forms since this page opened.

    A logged change has the time of its request, so these times identify what the user saved in
    another tab. Autosaves don't pass through here, so they never count.
    """
    return select(action_batches.c.at).where(
        action_batches.c.at > request.form_opened,
        action_batches.c.act.startswith(_account_prefix(request)),
        ~action_batches.c.act.startswith(_page_prefix(request)),
    )


def _account_prefix(request: PageRequest) -> str:
    sender = request.session.person if request.user.session else request.user.path
    return f"{fingerprint_of(sender)}:"


def _page_prefix(request: PageRequest) -> str:
    """Return the beginning that the keys of all submissions from one opened page share.

    It uses the time at which the page opened. Unlike the page's id, that outlasts a refusal and the
    Back button.
    """
    return f"{_account_prefix(request)}{request.form_opened}:"


def _claim(request: PageRequest, key: str) -> str:
    """Record a first submission and return "", or return where the first one redirected to.

    A repeat waits for the first to end, and raises Unfinished if that takes too long.
    """
    deadline = time.monotonic() + WAIT_SECONDS
    while time.monotonic() < deadline:
        with write(request.site.office) as connection:
            first = connection.execute(select(action_batches).filter_by(act=key)).first()
            if first is None:
                expired = action_batches.c.at < request.now - RETENTION
                connection.execute(action_batches.delete().where(expired))
                row = {"act": key, "number": 0, "at": request.now}
                connection.execute(action_batches.insert(), row)
                return ""
        if first.result:
            return request.site.auth.key.unseal(bytes.fromhex(first.result)).decode()
        if request.now - first.at >= WAIT_SECONDS * SECOND:
            break
        time.sleep(POLL_SECONDS)  # it may be running on another hub
    raise Unfinished("parts.still_saving")


def _finish(request: PageRequest, key: str, location: str) -> None:
    """Store where a submission redirected to. Without a redirect, forget the submission."""
    with write(request.site.office) as connection:
        if location:
            sealed = request.site.auth.key.seal(location.encode())  # it may hold a link's key
            done = action_batches.update().values(result=sealed.hex())
            connection.execute(done.filter_by(act=key))
        else:  # a refusal, a preview or a download may be asked for again
            connection.execute(action_batches.delete().filter_by(act=key))
