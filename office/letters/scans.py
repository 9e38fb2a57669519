"""A letter's scans, sealed with their names."""

from __future__ import annotations

from io import BytesIO
from itertools import chain
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.kit.changes import change
from office.kit.download import download
from office.kit.files import content as kept
from office.kit.files.attachments import MOST, Panel
from office.kit.files.sealing import unsealed
from office.kit.files.sniffing import name_for, type_of
from office.kit.files.store import open_store, store_errors
from office.kit.rights import actor_of, require
from office.kit.written import id_in
from office.letters import records
from office.letters.identity import Identities, key_of
from office.letters.looking import after_look
from office.letters.records import PATH
from office.letters.rights import KEEP, READ
from office.letters.tables import scans

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row, RowMapping, Select, Table
    from starlette.responses import Response

    from hub.auth.audit import By
    from hub.auth.keys import Key
    from hub.web.asking import Ask
    from hub.web.visit import Site
    from office.kit.changes import Change
    from office.kit.rights import Policy

NAME_BYTES = 256  # every sealed name is as long as the longest


class Scan(NamedTuple):
    id: int
    name: str  # empty where it may not be shown
    type: str
    size: str
    removed: bool


class Holder(NamedTuple):
    """Rows with a `writer` and pages at `path/id`, whose files `table` lists by `column`."""

    table: Table
    column: str
    path: str
    asked: Callable[[Connection, Ask, Policy], RowMapping]

    def files(self, id: int) -> Select[Any]:
        return select(self.table).filter_by(**{self.column: id}).order_by(self.table.c.id)


LETTER = Holder(scans, "letter", PATH, records.asked)


def scans_of(
    connection: Connection, id: int, key: Key | None, holder: Holder = LETTER
) -> list[Scan]:
    """Return a letter's scans; without a key, nameless."""
    return [
        Scan(it.id, _name(key, it) if key else "", it.type, Panel.size(it.size), it.removed)
        for it in connection.execute(holder.files(id))
    ]


def add(ask: Ask, holder: Holder = LETTER) -> Response:
    with ask.site.office.connect() as connection:
        id = holder.asked(connection, ask, KEEP)["id"]
    if not ask.uploads or not all(it.content for it in ask.uploads):
        raise Refused("files.empty")
    if not all(type_of(BytesIO(it.content)) for it in ask.uploads):
        raise Refused("files.unknown_type")
    for upload in ask.uploads:
        keep(ask.site, ask.by, id, upload.name, upload.content, holder)
    return ask.go(f"{holder.path}/{id}#scans")


def keep(site: Site, by: By, id: int, name: str, content: bytes, holder: Holder = LETTER) -> None:
    """Seal a file and attach it, unless the letter has it: a form may be sent twice."""
    key, type = key_of(site.doors.settings), type_of(BytesIO(content))
    name, now = safe_name(name_for(name, type)), site.now()
    digest = kept.save_file(site.office, site.doors.settings, BytesIO(key.seal(content)), now)
    with change(site.office, by, now) as c:
        there = c.connection.execute(holder.files(id).filter_by(removed=False)).all()
        if any((it.size, _name(key, it)) == (len(content), name) for it in there):
            return
        enter(c, holder, id, file=digest, name=sealed_name(key, name), type=type, size=len(content))


def sealed_name(key: Key, name: str) -> bytes:
    return key.seal(name.encode().ljust(NAME_BYTES))


def enter(c: Change, holder: Holder, id: int, **facts: object) -> None:
    if len(c.connection.execute(holder.files(id).filter_by(removed=False)).all()) >= MOST:
        raise Refused("files.too_many_attached", limit=MOST)
    c.insert(holder.table, **{holder.column: id}, added_at=c.now, removed=False, **facts)


def one(ask: Ask, holder: Holder = LETTER) -> Response:
    """Send a scan, a protected one after a recorded look; or remove it, or take it back."""
    with ask.site.office.connect() as connection:
        row = holder.asked(connection, ask, READ)
        own = holder.files(row["id"]).filter_by(id=id_in(ask.path["scan"]))
        scan = require(actor_of(ask), READ, connection.execute(own).first())
        identities = Identities(connection, ask.site.doors.settings)
        protected = identities.one(row["writer"]).protected
        number = connection.scalars(holder.files(row["id"])).all().index(scan.id) + 1
    if "act" in ask.form:
        require(actor_of(ask), KEEP, row)
        with change(ask.site.office, ask.by, ask.now) as c:
            c.update(holder.table, scan.id, removed=ask.form["act"] == "remove")
        return ask.go(f"{holder.path}/{row['id']}#scans")
    if scan.removed:
        raise Refused("doors.no_page")
    if not protected:
        return _send(ask, identities.key, scan, _name(identities.key, scan))
    # Its own name would stay in the browser's list of downloads.
    name = name_for(text(ask.here.language, "letters.scan_called", number=number), scan.type)
    return after_look(ask, row, "scan", lambda _: _send(ask, identities.key, scan, name))


def _send(ask: Ask, key: Key, scan: Row[Any], name: str) -> Response:
    try:
        with store_errors():  # the first piece now, while a page can still say what is wrong
            pieces = unsealed(key, open_store(ask.site.doors.settings).read(kept.key_of(scan.file)))
            return download(ask, chain([next(pieces)], pieces), name)
    except ValueError:
        raise Refused("letters.other_key") from None


def _name(key: Key, scan: Row[Any]) -> str:
    if not key.opens(scan.name):
        return ""
    return name_for(key.unseal(scan.name).decode().rstrip(), scan.type)
