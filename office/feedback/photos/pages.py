"""The page on which the centre covers and passes photos, and the photos for staff and lead."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from db.engine import write
from hub.meeting.base import Refused
from office.feedback import records
from office.feedback.photos.covering import COLUMNS, ROWS, Box, boxes_in, covered
from office.feedback.photos.keeping import is_unjudged, photos_of
from office.feedback.previews import preview_url
from office.feedback.rights import ANSWER, READ, SCREEN
from office.feedback.rules import in_pairs
from office.feedback.tables import photos
from office.kit.apart import apart
from office.kit.files.content import read_kept, save_file, send_file
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show one photo large: the one asked for, or else the first that nobody has judged."""
    with ask.site.office.connect() as connection:
        case = records.read(connection, id_in(ask.path["id"]))
        rows = photos_of(connection, case["id"])
    wanted = id_in(ask.form.get("photo") or ask.query.get("photo", ""))
    waiting = list(filter(is_unjudged, rows))
    chosen = next((it for it in rows if it["id"] == wanted), waiting[0] if waiting else None)
    values: dict[str, object] = {
        "case": case,
        "code": in_pairs(case["code"]),
        "rows": rows,
        "photo": chosen,
    }
    values |= {"fields": ROWS * COLUMNS, "refusal": refusal, "way": _way(ask)}
    values["preview"] = preview_url(ask.site.doors.settings, case["id"], ask.now)
    return show(ask, "photos/page.html", 400 if refusal else 200, **values)


def _way(ask: Ask) -> str:
    """Return the place in the pile of reports from which the clerk has come."""
    kept = [(it, ask.query[it]) for it in ("skip", "done") if it in ask.query]
    return f"?{urlencode(kept)}" if kept else ""


def judge(ask: Ask) -> Response:
    """Pass a photo with its covers, or hold it back. Either can be changed later."""
    with ask.site.office.connect() as connection:
        photo = records.read(connection, id_in(ask.form.get("photo", "")), photos)
    if photo["feedback"] != id_in(ask.path["id"]):
        raise Refused("doors.no_page")
    try:
        boxes = boxes_in(ask.form.get("boxes", ""), ask.ticked.get("field", []))
        public = _drawn(ask, photo, boxes) if ask.form.get("act") == "pass" else None
    except Refused as refusal:
        return page(ask, refusal)
    with write(ask.site.office) as connection:
        connection.execute(
            photos.update().filter_by(id=photo["id"]).values(boxes=boxes, covered=public)
        )
    return ask.go(f"{records.PATH}/{photo['feedback']}/photos{_way(ask)}")


def _drawn(ask: Ask, photo: RowMapping, boxes: list[Box]) -> str:
    settings = ask.site.doors.settings
    content = apart(bytes, covered, read_kept(settings, photo["file"]), boxes)
    return save_file(ask.site.office, settings, io.BytesIO(content), ask.now)


def picture(ask: Ask) -> Response:
    """A reporter may be in their own photo, so only the centre sees it uncovered."""
    with ask.site.office.connect() as connection:
        photo = records.read(connection, id_in(ask.path["photo"]), photos)
        case = records.read(connection, photo["feedback"])
    actor = actor_of(ask)
    leads = may(actor, ANSWER, case)
    whole = may(actor, SCREEN, case) or (leads and photo["answer"] is not None)
    digest = photo["file"] if whole and "public" not in ask.query else photo["covered"]
    if not digest or not (leads or may(actor, READ, case)):
        raise Refused("doors.no_page")
    return send_file(ask, digest, f"{case['code']}-{photo['id']}.jpg", inline=True)
