"""The receipt of a submission, which is also the page that its code opens."""

from msgspec.structs import replace
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import UserError
from office.kit.shortcuts import or_404
from office.kit.text import format_timestamp
from office.public.citizen_inbox.receipts import status_of
from office.public.submissions import data_requests, store, targets
from office.public.submissions.codes import current_code
from office.public.submissions.tracks import tracks
from office.text.privacy.reissues import reissue_times
from portal.council.layout import render_page
from portal.kit.preferences import save_preferences
from portal.kit.requests import PortalRequest
from portal.receipts import cookies


def receipt(request: PortalRequest, submission: int) -> Response:
    # The links for large text and language cannot repeat a POST, so they lead to the list.
    return status_page(replace(request, url=cookies.PATH), submission, just_sent=True)


def status_page(request: PortalRequest, submission: int, *, just_sent: bool = False) -> Response:
    """Render a submission's code and status. If it was `just_sent`, let the phone remember it."""
    stored = or_404(store.get(request.db, submission))
    track = or_404(tracks().get(stored.track))
    status = status_of(request.db, request.settings, stored, request.language, request.now)
    name = targets.name_of(targets.SUBMISSION, submission)
    latest = data_requests.latest_by_kind(request.db, name)
    reissued = reissue_times(request.db, name)
    code = current_code(request.db, request.settings, submission)
    if just_sent and reissued:  # a lost phone can send the same form again
        raise UserError("receipts.code_replaced")
    if size := request.form.get("large"):
        request = replace(request, large=size == "1")
    response = render_page(
        request,
        "receipts/receipt.html",
        code=code,
        reissued_on=localtime(reissued[-1]).date() if reissued else None,
        track=track,
        progress=status,
        sent_at=format_timestamp(stored.at),
        erased_on=localtime(stored.erased_at).date() if stored.erased_at else None,
        latest=latest,
        just_sent=just_sent,
    )
    if size:
        save_preferences(response, request.language, large=request.large)
    if just_sent and not track.confidential:
        cookies.remember_submission(request, response, submission, code)
        cookies.forget_pending(response, request.form.get("key", ""))
    return response
