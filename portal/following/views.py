"""What a code opens, and the clerk's preview of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import RedirectResponse, Response

from hub.errors import NotFound, UserError
from office.feedback import answers, identity, store
from office.feedback.previews import get_viewer_kind
from office.feedback.public import ViewerKind, public_case
from office.feedback.rules import AnswerState, State
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from portal.following.rendering import case_page, draw, get_case

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from office.feedback.rules import Case
    from portal.kit.requests import PortalRequest


def case(request: PortalRequest) -> Response:
    raw_value = request.path["code"]
    try:
        with request.office.connect() as connection:
            row = get_case(connection, raw_value)
    except UserError as error:
        missing = draw(request, "look_up", error, typed=raw_value[:40])
        missing.status_code = 404
        return missing
    if raw_value != row["code"]:
        return RedirectResponse(f"/feedback/{row['code']}", 303)
    return case_page(request, row, ViewerKind.PUBLIC)


def photo(request: PortalRequest) -> Response:
    """Only a photo that the page shows to these eyes, and only its covered copy."""
    with request.office.connect() as connection:
        row = or_404(store.by_code(connection, request.path["code"]))
        viewer = _viewer_kind(request, row["id"], request.path.get("pass", ""))
        shown = public_case(connection, row, request.today, viewer)
    for entry in (
        *shown.photos,
        *(element for answer in shown.answers for element in answer.photos),
    ):
        if entry.id == parse_id(request.path["id"]):
            return Response(
                read_stored_file(request.settings, entry.covered), media_type="image/jpeg"
            )
    raise NotFound


def preview(request: PortalRequest) -> Response:
    id = parse_id(request.path["id"])
    if _viewer_kind(request, id, request.query.get("pass", "")) != ViewerKind.PREVIEW:
        raise UserError("following.preview_over")
    with request.office.connect() as connection:
        row = _as_published(connection, store.read(connection, id), request)
    return case_page(request, row, ViewerKind.PREVIEW)


def _as_published(connection: Connection, row: RowMapping, request: PortalRequest) -> Case:
    sent = answers.last_answer(connection, row["id"], AnswerState.SENT)
    if sent is None or row["state"] != State.REVIEWING:
        return row
    state = State.DECLINED if sent["declines"] else State.ANSWERED
    days = {"done_on": sent["day"], "published_on": request.today, "stopped_on": None}
    return {**row, **days, "state": state}


def _viewer_kind(request: PortalRequest, case: int, given: str) -> ViewerKind:
    if not given:
        return ViewerKind.PUBLIC
    return get_viewer_kind(identity.key_of(request.settings), case, given, request.now)
