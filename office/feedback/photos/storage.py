"""Stores a photo that came to a page of the office, and finds a case's photos."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import UserError
from office.feedback.photos.comparison import is_copy
from office.feedback.photos.metadata import as_it_is, clean_photo
from office.feedback.tables import photos
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.kit.processes import apart

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Engine, RowMapping

    from hub.settings import Settings


def store_photo(
    office: Engine,
    settings: Settings,
    content: bytes,
    now: int,
    unlike: Sequence[bytes] = (),
    *,
    for_citizen: bool = False,
) -> str:
    """Return the digest of the cleaned photo, refusing copies of `unlike`. Not inside a change."""
    photo = prepare_photo(settings, content, for_citizen=for_citizen)
    if len(unlike) > 0 and apart(bool, is_copy, photo, list(unlike)):
        raise UserError("photos.same_as_report")
    return save_file(office, settings, io.BytesIO(photo), now)


def prepare_photo(settings: Settings, content: bytes, *, for_citizen: bool = False) -> bytes:
    """Return the cleaned photo, if the disk has room for it."""
    require_quota(settings, len(content), for_citizen=for_citizen)
    require_disk_space(settings, settings.files_dir, len(content))
    return as_it_is(content) or apart(bytes, clean_photo, content)


def is_unjudged(photo: RowMapping) -> bool:
    return photo["boxes"] is None and not photo["covered"]


def photos_of(connection: Connection, case: int) -> Sequence[RowMapping]:
    query = select(photos).filter_by(feedback=case).order_by(photos.c.id)
    return connection.execute(query).mappings().all()
