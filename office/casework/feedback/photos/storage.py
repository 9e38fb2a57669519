"""Stores a photo that came to a page of the office, and finds a case's photos."""

import io
from collections.abc import Sequence

from sqlalchemy import Connection, Engine, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import store
from office.casework.feedback.photos.comparison import is_copy
from office.casework.feedback.photos.metadata import clean_photo, strip_small_jpeg
from office.casework.feedback.tables import CasePhoto, photos
from office.kit.database.records import fetch_all
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.kit.processes import apart


def store_photo(
    office: Engine,
    settings: Settings,
    content: bytes,
    now: int,
    unlike: Sequence[bytes] = (),
    *,
    for_citizen: bool = False,
) -> str:
    """Store a photo without its metadata, and return its digest.

    A copy of any photo in `unlike` is refused. Do not call this inside a change.
    """
    photo = prepare_photo(settings, content, for_citizen=for_citizen)
    if len(unlike) > 0 and apart(bool, is_copy, photo, list(unlike)):
        raise UserError("photos.same_as_report")
    return save_file(office, settings, io.BytesIO(photo), now)


def prepare_photo(settings: Settings, content: bytes, *, for_citizen: bool = False) -> bytes:
    """Return the cleaned photo, if the disk has room for it."""
    require_quota(settings, len(content), for_citizen=for_citizen)
    require_disk_space(settings, settings.files_dir, len(content))
    return strip_small_jpeg(content) or apart(bytes, clean_photo, content)


def awaits_review(photo: CasePhoto) -> bool:
    return photo.boxes is None and not photo.covered


def photos_of(connection: Connection, case_id: int) -> Sequence[CasePhoto]:
    """Return a case's photos, with the reporters' photos of the cases that are merged into it."""
    query = select(photos).where(photos.c.feedback.in_(store.with_merged(case_id)))
    query = query.where((photos.c.feedback == case_id) | photos.c.answer.is_(None))
    return fetch_all(connection, CasePhoto, query.order_by(photos.c.id))
