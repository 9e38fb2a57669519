"""Gives a resolution another draft: a version in the dossier, an uploaded file, or typed text."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.documents.access import findable, reader_of, shelved, version_for
from office.documents.filing import Facts, add_document
from office.documents.pipeline import start_rendition
from office.documents.rules import Kind
from office.documents.tables import versions
from office.kit.acts import act_once
from office.kit.files.content import save_file
from office.kit.files.sniffing import type_of
from office.kit.rendering import show
from office.record.resolutions import sources
from office.record.resolutions.acts import by_hand, typed_text
from office.record.resolutions.following import choose_version
from office.record.resolutions.records import keep_typed
from office.record.resolutions.visiting import visit

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.record.resolutions.resolution import Resolution


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = visit(ask)
    one = found.one(ask)
    with ask.site.office.connect() as connection:
        drafts = connection.execute(shelved(_offered(ask, one)).order_by(versions.c.id)).all()
    values = {"found": found, "one": one, "drafts": drafts, "typed": ask.form, "refusal": refusal}
    return show(ask, "resolutions/source.html", 400 if refusal else 200, held=found.held, **values)


def choose(ask: Ask) -> Response:
    found = visit(ask)
    path = found.one(ask).path
    try:
        chosen, digest = by_hand(ask), _kept_upload(ask)

        def work(c: Change) -> bool:
            one = found.anew(ask, c.connection)
            row: Any = one.row
            if one.locked:
                raise Refused("resolutions.locked")
            if version := _version(c, ask, one, digest):
                choose_version(c.connection, row, version, chosen)
            else:
                keep_typed(c.connection, row.id, typed_text(ask), chosen)
            return True

        act_once(ask, work)
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(path)


def _offered(ask: Ask, one: Resolution) -> ColumnElement[bool]:
    return sources.drafts_in(one.account.session, one.decided.dossiers) & findable(reader_of(ask))


def _kept_upload(ask: Ask) -> str:
    if ask.form.get("from") != "file":
        return ""
    content = io.BytesIO(ask.upload.content if ask.upload else b"")
    if type_of(content) not in ("docx", "doc", "odt", "rtf", "pdf"):
        raise Refused("resolutions.file_needed")
    return save_file(ask.site.office, ask.site.doors.settings, content, ask.now)


def _version(c: Change, ask: Ask, one: Resolution, digest: str) -> int | None:
    """An upload goes into the dossier, so that it is looked through for stamps like any other."""
    if digest and ask.upload:
        name, session = safe_name(ask.upload.name), one.account.session
        rendition = start_rendition(c.connection, digest, name, ask.session.person)
        title = text("vi", "resolutions.closed_title") if one.withheld else one.title
        facts = Facts(session=session, item=one.item, kind=Kind.DRAFT_RESOLUTION, title=title)
        return add_document(c, facts, rendition)[1]
    if ask.form.get("from") == "version":
        return int(version_for(c.connection, ask.form.get("version", ""), _offered(ask, one)).id)
    return None
