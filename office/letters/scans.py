"""A letter's scans, sealed with their names."""

from __future__ import annotations

from io import BytesIO
from itertools import chain
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.download import safe_name
from office.kit.changes import change
from office.kit.download import download
from office.kit.files import content as kept
from office.kit.files import viruses
from office.kit.files.attachments import MAX_ATTACHMENTS, AttachmentPanel
from office.kit.files.encryption import decrypt_file
from office.kit.files.file_types import detect_type, with_extension
from office.kit.files.quota import require_quota
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import files
from office.kit.formats import parse_id
from office.kit.rights import actor_of, require
from office.letters import store
from office.letters.identity import Identities, key_of
from office.letters.identity_views import after_look
from office.letters.permissions import KEEP, READ
from office.letters.store import PATH
from office.letters.tables import scans

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row, RowMapping, Select, Table
    from starlette.responses import Response

    from hub.auth.audit import ActingUser
    from hub.auth.keys import Key
    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from hub.web.users import Site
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
    asked: Callable[[Connection, PageRequest, Policy], RowMapping]

    def files(self, id: int) -> Select[Any]:
        return select(self.table).filter_by(**{self.column: id}).order_by(self.table.c.id)


LETTER = Holder(scans, "letter", PATH, store.get_letter)


def scans_of(
    connection: Connection, id: int, key: Key | None, holder: Holder = LETTER
) -> list[Scan]:
    """Return a letter's scans; without a key, nameless."""
    return [
        Scan(
            row.id,
            _name(key, row) if key else "",
            row.type,
            AttachmentPanel.size(row.size),
            row.removed,
        )
        for row in connection.execute(holder.files(id))
    ]


def add(request: PageRequest, holder: Holder = LETTER) -> Response:
    with request.site.office.connect() as connection:
        id = holder.asked(connection, request, KEEP)["id"]
    if not request.uploads or not all(entry.content for entry in request.uploads):
        raise UserError("files.empty")
    if not all(detect_type(BytesIO(entry.content)) for entry in request.uploads):
        raise UserError("files.unknown_type")
    for upload in request.uploads:
        keep(request.site, request.acting_user, id, upload.name, upload.content, holder)
    return request.redirect(f"{holder.path}/{id}#scans")


def keep(
    site: Site, acting_user: ActingUser, id: int, name: str, content: bytes, holder: Holder = LETTER
) -> None:
    """Seal a file and attach it, unless the letter has it: a form may be sent twice."""
    key, type = key_of(site.auth.settings), detect_type(BytesIO(content))
    name, now = safe_name(with_extension(name, type)), site.now()
    require_quota(site.auth.settings, len(content))
    digest = kept.save_file(site.office, site.auth.settings, BytesIO(key.seal(content)), now)
    with change(site.office, acting_user, now) as tx:
        there = tx.connection.execute(holder.files(id).filter_by(removed=False)).all()
        if any((row.size, _name(key, row)) == (len(content), name) for row in there):
            return
        enter(
            tx, holder, id, file=digest, name=sealed_name(key, name), type=type, size=len(content)
        )


def take_over(tx: Change, settings: Settings, letter: int, digest: str, name: str) -> None:
    """Seal another register's file with a letter, in the change that removes it there.

    No limit on the number of files applies: this may be the only evidence.
    """
    if tx.connection.scalar(select(files.c.damaged).filter_by(digest=digest)):
        return
    content = kept.read_stored_file(settings, digest)
    attach(tx, settings, letter, content, name, detect_type(BytesIO(content)))


def attach(
    tx: Change, settings: Settings, letter: int, content: bytes, name: str, type: str
) -> None:
    key = key_of(settings)
    sealed = BytesIO(key.seal(content))
    info = kept.inspect_file(sealed, tx.now)
    kept.register_files(tx.connection, [info])
    kept.put_file(settings, info.digest, sealed)
    kept.mark_intact(tx.connection, info.digest)
    tx.insert(
        scans,
        letter=letter,
        file=info.digest,
        name=sealed_name(key, name),
        type=type,
        size=len(content),
        added_at=tx.now,
        removed=False,
    )


def named(connection: Connection, settings: Settings, letter: int, prefix: str) -> list[Row[Any]]:
    key, rows = key_of(settings), connection.execute(LETTER.files(letter))
    return [row for row in rows if _name(key, row).startswith(prefix)]


def has_content(connection: Connection, settings: Settings, letter: int, content: bytes) -> bool:
    key = key_of(settings)
    alike = connection.execute(LETTER.files(letter).filter_by(size=len(content))).all()
    return any(key.unseal(kept.read_stored_file(settings, row.file)) == content for row in alike)


def sealed_name(key: Key, name: str) -> bytes:
    return key.seal(name.encode().ljust(NAME_BYTES))


def enter(tx: Change, holder: Holder, id: int, **facts: object) -> None:
    if (
        len(tx.connection.execute(holder.files(id).filter_by(removed=False)).all())
        >= MAX_ATTACHMENTS
    ):
        raise UserError("files.too_many_attached", limit=MAX_ATTACHMENTS)
    tx.insert(holder.table, **{holder.column: id}, added_at=tx.now, removed=False, **facts)


def one(request: PageRequest, holder: Holder = LETTER) -> Response:
    """Send a scan, a protected one after a recorded look; or remove it, or take it back."""
    with request.site.office.connect() as connection:
        row = holder.asked(connection, request, READ)
        query = holder.files(row["id"]).filter_by(id=parse_id(request.path["scan"]))
        scan = require(actor_of(request), READ, connection.execute(query).first())
        identities = Identities(connection, request.site.auth.settings)
        protected = identities.one(row["writer"]).protected
        number = connection.scalars(holder.files(row["id"])).all().index(scan.id) + 1
    if "act" in request.form:
        require(actor_of(request), KEEP, row)
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.update(holder.table, scan.id, removed=request.form["act"] == "remove")
        return request.redirect(f"{holder.path}/{row['id']}#scans")
    if scan.removed:
        raise NotFound
    if not protected:
        return _send(request, identities.key, scan, _name(identities.key, scan))
    # Its own name would stay in the browser's list of downloads.
    name = with_extension(
        text(request.user.language, "letters.scan_called", number=number), scan.type
    )
    return after_look(request, row, "scan", lambda _: _send(request, identities.key, scan, name))


def _send(request: PageRequest, key: Key, scan: Row[Any], name: str) -> Response:
    settings = request.site.auth.settings
    try:
        with store_errors():  # the first piece now, while a page can still say what is wrong
            pieces = decrypt_file(key, open_store(settings).read(kept.storage_key(scan.file)))
            if scan.type in ("pdf", "jpg") and viruses.scanner_socket(settings):
                # It may be a citizen's own file, taken over from the portal.
                return download(request, viruses.scan_on_opening(settings, b"".join(pieces)), name)
            return download(request, chain([next(pieces)], pieces), name)
    except ValueError:
        raise UserError("letters.other_key") from None


def _name(key: Key, scan: Row[Any]) -> str:
    if not key.can_unseal(scan.name):
        return ""
    return with_extension(key.unseal(scan.name).decode().rstrip(), scan.type)
