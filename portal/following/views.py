"""The public page and photos of a citizen's report (a case), and the clerk's preview of it."""

from msgspec.structs import replace
from starlette.responses import RedirectResponse, Response

from hub.errors import NotFound, UserError
from office.casework.feedback import answers, identity, store
from office.casework.feedback.previews import get_viewer_kind
from office.casework.feedback.public import ViewerKind, public_case
from office.casework.feedback.rules import AnswerState, State
from office.casework.feedback.tables import FeedbackCase
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from portal.following.rendering import case_page, draw, get_case
from portal.kit.requests import PortalRequest


def case(request: PortalRequest) -> Response:
    """Show the case whose code is in the path. For an unknown code, show the look-up with a 404."""
    raw_value = request.path["code"]
    try:
        stored = get_case(request.db, raw_value)
    except UserError as error:
        missing = draw(request, "look_up", error, typed=raw_value[:40])
        missing.status_code = 404
        return missing
    if raw_value != stored.code:
        return RedirectResponse(f"/feedback/{stored.code}", 303)
    return case_page(request, stored, ViewerKind.PUBLIC)


def photo(request: PortalRequest) -> Response:
    """Serve the copy of a photo that is approved for display, if this viewer may see it."""
    stored = or_404(store.find_by_code(request.db, request.path["code"]))
    viewer = _viewer_kind(request, stored.id, request.path.get("pass", ""))
    shown = public_case(request.db, stored, request.today, viewer)
    for entry in (
        *shown.photos,
        *(answer_photo for answer in shown.answers for answer_photo in answer.photos),
    ):
        if entry.id == parse_id(request.path["id"]):
            return Response(
                read_stored_file(request.settings, entry.covered), media_type="image/jpeg"
            )
    raise NotFound


def preview(request: PortalRequest) -> Response:
    """Show a clerk who has a valid pass how a case will look in public."""
    id = parse_id(request.path["id"])
    if _viewer_kind(request, id, request.query.get("pass", "")) != ViewerKind.PREVIEW:
        raise UserError("following.preview_over")
    stored = _as_published(store.get_case(request.db, id), request)
    return case_page(request, stored, ViewerKind.PREVIEW)


def _as_published(stored: FeedbackCase, request: PortalRequest) -> FeedbackCase:
    """Return a case as it would be if its answer under review were published today."""
    sent = answers.last_answer(request.db, stored.id, AnswerState.SENT)
    if sent is None or stored.state != State.REVIEWING:
        return stored
    state = State.DECLINED if sent.declines else State.ANSWERED
    return replace(
        stored, state=state, done_on=sent.day, published_on=request.today, stopped_on=None
    )


def _viewer_kind(request: PortalRequest, case: int, given: str) -> ViewerKind:
    """Return who is looking, from the pass in the address; without one, the public."""
    if not given:
        return ViewerKind.PUBLIC
    return get_viewer_kind(identity.key_of(request.settings), case, given, request.now)
