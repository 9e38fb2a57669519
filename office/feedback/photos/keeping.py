"""Stores a photo that came to a page of the office, and finds a case's photos."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback.photos.cleaning import as_it_is, cleaned
from office.feedback.tables import photos
from office.kit.apart import apart
from office.kit.files.content import save_file
from office.kit.files.store import require_room

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Engine, RowMapping

    from hub.settings import Settings


def keep(office: Engine, settings: Settings, content: bytes, now: int) -> str:
    """Return the digest of the cleaned photo. Call it outside a change."""
    return save_file(office, settings, io.BytesIO(plain(settings, content)), now)


def plain(settings: Settings, content: bytes) -> bytes:
    """Return the cleaned photo, if the disk has room for it."""
    require_room(settings, settings.files_dir, len(content))
    return as_it_is(content) or apart(bytes, cleaned, content)


def is_unjudged(photo: RowMapping) -> bool:
    return photo["boxes"] is None and not photo["covered"]


def photos_of(connection: Connection, case: int) -> Sequence[RowMapping]:
    found = select(photos).filter_by(feedback=case).order_by(photos.c.id)
    return connection.execute(found).mappings().all()
