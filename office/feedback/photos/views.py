"""The page on which the centre covers and passes photos, and the photos for staff and lead."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from db.engine import write
from hub.errors import NotFound, UserError
from office.feedback import store
from office.feedback.permissions import ANSWER, READ, SCREEN
from office.feedback.photos.redaction import COLUMNS, ROWS, Box, boxes_in, cover_regions
from office.feedback.photos.storage import is_unjudged, photos_of
from office.feedback.previews import preview_url
from office.feedback.rules import format_code
from office.feedback.tables import photos
from office.kit.files import viruses
from office.kit.files.content import read_stored_file, save_file, send_file
from office.kit.formats import parse_id
from office.kit.processes import apart
from office.kit.rendering import render
from office.kit.rights import actor_of, may

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.requests import PageRequest


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show one photo large: the one asked for, or else the first that nobody has judged."""
    with request.site.office.connect() as connection:
        case = store.read(connection, parse_id(request.path["id"]))
        rows = photos_of(connection, case["id"])
    wanted = parse_id(request.form.get("photo") or request.query.get("photo", ""))
    waiting = list(filter(is_unjudged, rows))
    chosen = next((row for row in rows if row["id"] == wanted), waiting[0] if waiting else None)
    values: dict[str, object] = {
        "case": case,
        "code": format_code(case["code"]),
        "rows": rows,
        "photo": chosen,
    }
    values |= {"fields": ROWS * COLUMNS, "refusal": refusal, "way": _way(request)}
    values["preview"] = preview_url(request.site.auth.settings, case["id"], request.now)
    return render(request, "photos/page.html", **values)


def _way(request: PageRequest) -> str:
    """Return the place in the pile of reports from which the clerk has come."""
    kept = [(value, request.query[value]) for value in ("skip", "done") if value in request.query]
    return f"?{urlencode(kept)}" if kept else ""


def judge(request: PageRequest) -> Response:
    """Pass a photo with its covers, or hold it back. Either can be changed later."""
    with request.site.office.connect() as connection:
        photo = store.read(connection, parse_id(request.form.get("photo", "")), photos)
    if photo["feedback"] != parse_id(request.path["id"]):
        raise NotFound
    try:
        boxes = boxes_in(request.form.get("boxes", ""), request.form_lists.get("field", []))
        public = _drawn(request, photo, boxes) if request.form.get("act") == "pass" else None
    except UserError as error:
        return page(request, error)
    with write(request.site.office) as connection:
        connection.execute(
            photos.update().filter_by(id=photo["id"]).values(boxes=boxes, covered=public)
        )
    return request.redirect(f"{store.PATH}/{photo['feedback']}/photos{_way(request)}")


def _drawn(request: PageRequest, photo: RowMapping, boxes: list[Box]) -> str:
    settings = request.site.auth.settings
    content = apart(bytes, cover_regions, _scanned_original(settings, photo), boxes)
    return save_file(request.site.office, settings, io.BytesIO(content), request.now)


def _scanned_original(settings: Settings, photo: RowMapping) -> bytes:
    return viruses.scan_on_opening(settings, read_stored_file(settings, photo["file"]))


def picture(request: PageRequest) -> Response:
    """A reporter may be in their own photo, so only the centre sees it uncovered."""
    with request.site.office.connect() as connection:
        photo = store.read(connection, parse_id(request.path["photo"]), photos)
        case = store.read(connection, photo["feedback"])
    actor = actor_of(request)
    leads = may(actor, ANSWER, case)
    whole = may(actor, SCREEN, case) or (leads and photo["answer"] is not None)
    digest = photo["file"] if whole and "public" not in request.query else photo["covered"]
    if not digest or not (leads or may(actor, READ, case)):
        raise NotFound
    if digest == photo["file"] and photo["answer"] is None:
        _scanned_original(request.site.auth.settings, photo)
    return send_file(request, digest, f"{case['code']}-{photo['id']}.jpg", inline=True)
