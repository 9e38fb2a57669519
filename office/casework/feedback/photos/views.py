"""The page on which the centre covers and approves photos, and the download of a photo."""

import io
from urllib.parse import urlencode

from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.casework.feedback.permissions import ANSWER, READ, SCREEN
from office.casework.feedback.photos.redaction import COLUMNS, ROWS, Box, boxes_in, cover_regions
from office.casework.feedback.photos.storage import awaits_review, photos_of
from office.casework.feedback.previews import preview_url
from office.casework.feedback.rules import format_code
from office.casework.feedback.tables import CasePhoto, photos
from office.kit.changes import change
from office.kit.files import viruses
from office.kit.files.content import read_stored_file, save_file, send_file
from office.kit.formats import parse_id
from office.kit.processes import apart
from office.kit.rendering import render
from office.kit.rights import actor_of, may


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show one photo large: the one asked for, or else the first that awaits review."""
    case = store.get_case(request.db, parse_id(request.path["id"]))
    case_photos = photos_of(request.db, case.id)
    wanted = parse_id(request.form.get("photo") or request.query.get("photo", ""))
    waiting = list(filter(awaits_review, case_photos))
    chosen = next(
        (photo for photo in case_photos if photo.id == wanted), waiting[0] if waiting else None
    )
    values: dict[str, object] = {
        "case": case,
        "code": format_code(case.code),
        "rows": case_photos,
        "photo": chosen,
    }
    values |= {"fields": ROWS * COLUMNS, "refusal": refusal, "way": _queue_position(request)}
    values["preview"] = preview_url(request.site.auth.settings, case.id, request.now)
    return render(request, "photos/page.html", **values)


def _queue_position(request: PageRequest) -> str:
    """Return the query string that keeps the clerk's place in the screening queue."""
    kept = [(name, request.query[name]) for name in ("skip", "done") if name in request.query]
    return f"?{urlencode(kept)}" if kept else ""


def review(request: PageRequest) -> Response:
    """Approve a photo with its covered regions, or hold it back. Either can be changed later."""
    photo = store.get_photo(request.db, parse_id(request.form.get("photo", "")))
    case_id = parse_id(request.path["id"])
    if photo not in photos_of(request.db, case_id):
        raise NotFound
    try:
        boxes = boxes_in(request.form.get("boxes", ""), request.form_lists.get("field", []))
        public = (
            _store_covered(request, photo, boxes) if request.form.get("act") == "pass" else None
        )
    except UserError as error:
        return page(request, error)
    with change(request.site.office, request.acting_user, request.now) as tx:
        tx.connection.execute(
            photos.update().filter_by(id=photo.id).values(boxes=boxes, covered=public)
        )
        tx.touch(photos, photo.id)  # the portal follows
    return request.redirect(f"{store.PATH}/{case_id}/photos{_queue_position(request)}")


def _store_covered(request: PageRequest, photo: CasePhoto, boxes: list[Box]) -> str:
    settings = request.site.auth.settings
    content = apart(bytes, cover_regions, _scanned_original(settings, photo), boxes)
    return save_file(request.site.office, settings, io.BytesIO(content), request.now)


def _scanned_original(settings: Settings, photo: CasePhoto) -> bytes:
    """Return a photo's original after checking it for viruses."""
    return viruses.scan_on_opening(settings, read_stored_file(settings, photo.file))


def send_photo(request: PageRequest) -> Response:
    """Send a photo. Only the centre sees a reporter's uncovered, since they may be in it."""
    photo = store.get_photo(request.db, parse_id(request.path["photo"]))
    case = store.get_case(request.db, photo.feedback)
    main = case if photo.answer else store.main_case(request.db, case)
    actor = actor_of(request)
    leads = may(actor, ANSWER, main)
    is_leads_proof = leads and photo.answer is not None
    may_see_original = may(actor, SCREEN, case) or is_leads_proof
    digest = photo.file if may_see_original and "public" not in request.query else photo.covered
    may_read_case = leads or may(actor, READ, case)
    if not digest or not may_read_case:
        raise NotFound
    if digest == photo.file and photo.answer is None:
        _scanned_original(request.site.auth.settings, photo)
    return send_file(request, digest, f"{case.code}-{photo.id}.jpg", inline=True)
