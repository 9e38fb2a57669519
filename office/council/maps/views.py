"""The page on which the office uploads its map and outlines, and sees what they lack."""

from sqlalchemy import select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.council.maps import uploads
from office.council.maps.queries import OUTLINES, TILES, source_of
from office.council.maps.svg import sketch_of
from office.council.maps.tables import outlines, sources
from office.council.maps.uploads import PATH, TAKE_IN
from office.council.places.queries import gazetteer
from office.kit.changes import change
from office.kit.files.attachments import pending_uploads
from office.kit.files.uploads import start_upload
from office.kit.rendering import render

UPLOAD = f"{PATH}/files"


def index(request: PageRequest) -> Response:
    unfinished, jobs = pending_uploads(request, UPLOAD)
    drawn = set(request.db.scalars(select(outlines.c.commune)))
    present = (
        commune for commune in gazetteer(request.db).by_id.values() if commune.exists(request.today)
    )
    values = {
        "tiles": source_of(request.db, TILES),
        "outlines": source_of(request.db, OUTLINES),
        "sketch": sketch_of(request.db),
        "lacking": [commune.title for commune in present if commune.id not in drawn],
    }
    return render(request, "maps/front.html", 200, unfinished=unfinished, jobs=jobs, **values)


def upload(request: PageRequest) -> Response:
    return start_upload(request, TAKE_IN, {"page": PATH})


def remove(request: PageRequest) -> Response:
    """Remove the file that the page showed, not one that has come since."""
    with change(request.site.office, request.acting_user, request.now) as tx:
        for id, kind in tx.connection.execute(select(sources.c.id, sources.c.kind)).all():
            if str(id) == request.form.get("remove"):
                uploads.remove(tx, kind)
    return request.redirect(PATH)
