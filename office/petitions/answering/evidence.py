"""The files that prove an answer. They come with its form, so a link needs no account for them."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.kit.files.content import save_file
from office.kit.files.sniffing import name_for, type_of
from office.kit.files.store import require_room
from office.kit.files.tables import attachments, files
from office.petitions.tables import answers

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.web.asking import Ask
    from office.kit.changes import Change

MOST = 40  # for one answer, the removed ones included: they still take room


def evidence_of(connection: Connection, given: Iterable[int]) -> list[Row[Any]]:
    """Return the attachments of some answers, with their size and type."""
    found = select(attachments, files).join(files).order_by(attachments.c.id)
    return list(connection.execute(found.where(_of(given), attachments.c.removed_at.is_(None))))


def keep_uploads(ask: Ask, answer: int) -> list[tuple[str, str]]:
    """Store the files of a form, outside any change; return digest and name of each."""
    chosen, settings = [one for one in ask.uploads if one.name], ask.site.doors.settings
    if not chosen:
        return []
    with ask.site.office.connect() as connection:
        held = connection.execute(select(func.count()).where(_of([answer]))).scalar_one()
    if held + len(chosen) > MOST:
        raise Refused("files.too_many_attached", limit=MOST)
    types = [type_of(io.BytesIO(one.content)) for one in chosen]
    if "" in types:
        raise Refused("answering.unfit_file", name=safe_name(chosen[types.index("")].name))
    require_room(settings, settings.data_dir, sum(len(one.content) for one in chosen))
    return [
        (
            save_file(ask.site.office, settings, io.BytesIO(one.content), ask.now),
            safe_name(name_for(one.name, type)),
        )
        for one, type in zip(chosen, types, strict=True)
    ]


def remove(c: Change, answer: int, digest: str) -> None:
    for one in evidence_of(c.connection, [answer]):
        if one.file == digest:
            c.update(attachments, one.id, removed_at=c.now)


def _of(given: Iterable[int]) -> ColumnElement[bool]:
    return (attachments.c.table_name == answers.name) & attachments.c.row_id.in_(map(str, given))
