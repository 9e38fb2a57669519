"""What a code opens, and the clerk's preview of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import RedirectResponse, Response

from hub.meeting.base import Refused
from office.feedback import identity, records, resolving
from office.feedback.previews import eyes_of
from office.feedback.public import Eyes, public_case
from office.feedback.rules import AnswerState, State
from office.kit.files.content import read_kept
from office.kit.written import id_in
from portal.following.showing import case_page, draw, found

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from office.feedback.rules import Case
    from portal.kit.visit import Visit


def case(visit: Visit) -> Response:
    typed = visit.path["code"]
    try:
        with visit.office.connect() as connection:
            row = found(connection, typed)
    except Refused as refusal:
        missing = draw(visit, "look_up", refusal, typed=typed[:40])
        missing.status_code = 404
        return missing
    if typed != row["code"]:
        return RedirectResponse(f"/feedback/{row['code']}", 303)
    return case_page(visit, row, Eyes.PUBLIC)


def photo(visit: Visit) -> Response:
    """Only a photo that the page shows to these eyes, and only its covered copy."""
    with visit.office.connect() as connection:
        row = records.by_code(connection, visit.path["code"])
        if row is None:
            raise Refused("doors.no_page")
        eyes = _eyes(visit, row["id"], visit.path.get("pass", ""))
        shown = public_case(connection, row, visit.today, eyes)
    for it in (*shown.photos, *(one for answer in shown.answers for one in answer.photos)):
        if it.id == id_in(visit.path["id"]):
            return Response(read_kept(visit.settings, it.covered), media_type="image/jpeg")
    raise Refused("doors.no_page")


def preview(visit: Visit) -> Response:
    id = id_in(visit.path["id"])
    if _eyes(visit, id, visit.query.get("pass", "")) != Eyes.PREVIEW:
        raise Refused("following.preview_over")
    with visit.office.connect() as connection:
        row = _as_published(connection, records.read(connection, id), visit)
    return case_page(visit, row, Eyes.PREVIEW)


def _as_published(connection: Connection, row: RowMapping, visit: Visit) -> Case:
    sent = resolving.last_answer(connection, row["id"], AnswerState.SENT)
    if sent is None or row["state"] != State.REVIEWING:
        return row
    state = State.DECLINED if sent["declines"] else State.ANSWERED
    days = {"done_on": sent["day"], "published_on": visit.today, "stopped_on": None}
    return {**row, **days, "state": state}


def _eyes(visit: Visit, case: int, given: str) -> Eyes:
    if not given:
        return Eyes.PUBLIC
    return eyes_of(identity.key_of(visit.settings), case, given, visit.now)
