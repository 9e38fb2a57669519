"""Photos of articles. Only redrawn copies are kept, without what the camera noted."""

import io
from collections.abc import Mapping

from sqlalchemy import Connection, Engine, exists, select

from db.engine import chunked, write
from hub.auth.service import DAY
from hub.errors import UserError
from hub.settings import Settings
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.public.news.public import Photo
from office.public.news.tables import drafts, photos

SIDES = (1280, 400)  # pixels: in an article and its link preview; in lists
UNUSED_FOR = 7 * DAY  # long enough for an editor's open tab
Resized = tuple[bytes, bytes, int, int]


def resize(content: bytes) -> Resized:
    """Return both JPEGs and the larger one's size. Decode uploads only in a child process."""
    from PIL import Image

    from office.text.official.pictures import bare_photos

    if not (jpegs := bare_photos(content, SIDES)):
        raise UserError("news.no_photo")
    with Image.open(io.BytesIO(jpegs[0])) as image:
        return jpegs[0], jpegs[1], image.width, image.height


def save_photo(office: Engine, settings: Settings, resized: Resized, now: int) -> str:
    """Store both sizes of a photo, and return the larger one's digest."""
    require_quota(settings, len(resized[0]) + len(resized[1]))
    file, small = (save_file(office, settings, io.BytesIO(jpeg), now) for jpeg in resized[:2])
    row = {"file": file, "small": small, "width": resized[2], "height": resized[3]}
    with write(office) as connection:
        connection.execute(photos.delete().filter_by(file=file))
        connection.execute(photos.insert().values(**row, added_at=now))
    return file


def read_photos(connection: Connection, described: Mapping[str, str]) -> dict[str, Photo]:
    """Return the uploaded photos among some files, which are given with their descriptions.

    No other file may be published.
    """
    query = select(*photos.c["file", "small", "width", "height"])
    found = {
        row.file: Photo(**row._mapping, alt=described[row.file])
        for some in chunked(list(described))
        for row in connection.execute(query.where(photos.c.file.in_(some)))
    }
    return {file: found[file] for file in described if file in found}


def forget_unused(connection: Connection, added_before: int) -> None:
    """Delete the old photos that no article's draft uses.

    Published versions keep their own photos. The file store deletes unused files later.
    """
    in_use = exists().where(drafts.c.body.contains(photos.c.file))
    connection.execute(photos.delete().where(photos.c.added_at <= added_before, ~in_use))
