"""The page on which the office brings its map and its outlines, and sees what they lack."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.changes import change
from office.kit.files.attachments import on_the_way
from office.kit.files.uploads import start_upload
from office.kit.rendering import show
from office.maps import keeping
from office.maps.drawing import sketch_of
from office.maps.keeping import PATH, TAKE_IN
from office.maps.reading import OUTLINES, TILES, source_of
from office.maps.tables import outlines, sources
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

UPLOAD = f"{PATH}/files"


def front(ask: Ask) -> Response:
    unfinished, jobs = on_the_way(ask, UPLOAD)
    with ask.site.office.connect() as connection:
        drawn = set(connection.scalars(select(outlines.c.commune)))
        present = (it for it in gazetteer(connection).by_id.values() if it.exists(ask.today))
        values = {
            "tiles": source_of(connection, TILES),
            "outlines": source_of(connection, OUTLINES),
            "sketch": sketch_of(connection),
            "lacking": [it.title for it in present if it.id not in drawn],
        }
    return show(ask, "maps/front.html", 200, unfinished=unfinished, jobs=jobs, **values)


def upload(ask: Ask) -> Response:
    return start_upload(ask, TAKE_IN, {"page": PATH})


def remove(ask: Ask) -> Response:
    """Remove the file that the page showed, not one that has come since."""
    with change(ask.site.office, ask.by, ask.now) as c:
        for id, kind in c.connection.execute(select(sources.c.id, sources.c.kind)).all():
            if str(id) == ask.form.get("remove"):
                keeping.remove(c, kind)
    return ask.go(PATH)
