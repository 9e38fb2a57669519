"""Stores and sends the scans of letters and the recordings of visits, sealed with their names."""

from collections.abc import Callable
from io import BytesIO
from itertools import chain
from typing import Any, NamedTuple

from sqlalchemy import Connection, Select, Table, select
from starlette.responses import Response

from hub.auth.audit import ActingUser
from hub.auth.keys import Key
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.settings import Settings
from hub.web.download import safe_name
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.letters import store
from office.casework.letters.identity import Identities, key_of
from office.casework.letters.identity_views import after_look
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.reception.tables import Visit
from office.casework.letters.store import PATH
from office.casework.letters.tables import Letter, scans
from office.kit.changes import Change, change
from office.kit.database.records import Record, fetch_all, fetch_first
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
from office.kit.rights import Policy, actor_of, require

NAME_BYTES = 256  # every sealed name is as long as the longest


class StoredScan(Record, frozen=True):
    """A row of a letter's scans or of a visit's recordings. `name` is sealed."""

    id: int
    file: str
    name: bytes
    type: str
    size: int
    removed: bool


class ListedScan(NamedTuple):
    id: int
    name: str  # empty where it may not be shown
    type: str
    size: str
    removed: bool


class ScanOwner(NamedTuple):
    """The kind of row that scans belong to: letters or visits.

    `column` of `table` refers to such a row, whose page is at `path/id`. `load` returns the one
    that a request names, after checking the user's right.
    """

    table: Table
    column: str
    path: str
    load: Callable[[Connection, PageRequest, Policy], Letter | Visit]

    def files(self, id: int) -> Select[Any]:
        return select(self.table).filter_by(**{self.column: id}).order_by(self.table.c.id)


LETTER = ScanOwner(scans, "letter", PATH, store.get_requested_letter)


def scans_of(
    connection: Connection, id: int, key: Key | None, owner: ScanOwner = LETTER
) -> list[ListedScan]:
    """Return the scans of a letter or visit. Without a key, their names are left empty."""
    return [
        ListedScan(
            scan.id,
            _name(key, scan) if key else "",
            scan.type,
            AttachmentPanel.size(scan.size),
            scan.removed,
        )
        for scan in fetch_all(connection, StoredScan, owner.files(id))
    ]


def add(request: PageRequest, owner: ScanOwner = LETTER) -> Response:
    id = owner.load(request.db, request, KEEP).id
    if not request.uploads or not all(entry.content for entry in request.uploads):
        raise UserError("files.empty")
    if not all(detect_type(BytesIO(entry.content)) for entry in request.uploads):
        raise UserError("files.unknown_type")
    for upload in request.uploads:
        attach_upload(request.site, request.acting_user, id, upload.name, upload.content, owner)
    return request.redirect(f"{owner.path}/{id}#scans")


def attach_upload(
    site: Site,
    acting_user: ActingUser,
    id: int,
    name: str,
    content: bytes,
    owner: ScanOwner = LETTER,
) -> None:
    """Seal a file and attach it, unless the letter has it: a form may be sent twice."""
    key, type = key_of(site.auth.settings), detect_type(BytesIO(content))
    name, now = safe_name(with_extension(name, type)), site.now()
    require_quota(site.auth.settings, len(content))
    digest = kept.save_file(site.office, site.auth.settings, BytesIO(key.seal(content)), now)
    with change(site.office, acting_user, now) as tx:
        present = _list_present(tx.connection, owner, id)
        if any((scan.size, _name(key, scan)) == (len(content), name) for scan in present):
            return
        enter(tx, owner, id, file=digest, name=sealed_name(key, name), type=type, size=len(content))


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


def find_by_prefix(
    connection: Connection, settings: Settings, letter: int, prefix: str
) -> list[StoredScan]:
    key, rows = key_of(settings), fetch_all(connection, StoredScan, LETTER.files(letter))
    return [scan for scan in rows if _name(key, scan).startswith(prefix)]


def has_content(connection: Connection, settings: Settings, letter: int, content: bytes) -> bool:
    key = key_of(settings)
    alike = fetch_all(connection, StoredScan, LETTER.files(letter).filter_by(size=len(content)))
    return any(key.unseal(kept.read_stored_file(settings, scan.file)) == content for scan in alike)


def sealed_name(key: Key, name: str) -> bytes:
    """Return a file name encrypted, and padded so that its length reveals nothing."""
    return key.seal(name.encode().ljust(NAME_BYTES))


def enter(
    tx: Change, owner: ScanOwner, id: int, *, file: str, name: bytes, type: str, size: int
) -> None:
    """Add the row of a stored file to a letter or visit, unless that has too many already."""
    if len(_list_present(tx.connection, owner, id)) >= MAX_ATTACHMENTS:
        raise UserError("files.too_many_attached", limit=MAX_ATTACHMENTS)
    row = {owner.column: id, "file": file, "name": name, "type": type, "size": size}
    tx.insert(owner.table, **row, added_at=tx.now, removed=False)


def send_or_remove(request: PageRequest, owner: ScanOwner = LETTER) -> Response:
    """Send a scan, or remove or restore it. A protected one is sent after a logged look."""
    matter = owner.load(request.db, request, READ)
    query = owner.files(matter.id).filter_by(id=parse_id(request.path["scan"]))
    scan = require(actor_of(request), READ, fetch_first(request.db, StoredScan, query))
    identities = Identities(request.db, request.site.auth.settings)
    protected = identities.one(matter.writer).protected
    number = request.db.scalars(owner.files(matter.id)).all().index(scan.id) + 1
    if "act" in request.form:
        require(actor_of(request), KEEP, matter)
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.update(owner.table, scan.id, removed=request.form["act"] == "remove")
        return request.redirect(f"{owner.path}/{matter.id}#scans")
    if scan.removed:
        raise NotFound
    if not protected:
        return _send(request, identities.key, scan, _name(identities.key, scan))
    # Its own name would stay in the browser's list of downloads.
    name = with_extension(
        text(request.user.language, "letters.scan_called", number=number), scan.type
    )
    return after_look(
        request, matter.writer, "scan", lambda _: _send(request, identities.key, scan, name)
    )


def _list_present(connection: Connection, owner: ScanOwner, id: int) -> list[StoredScan]:
    return fetch_all(connection, StoredScan, owner.files(id).filter_by(removed=False))


def _send(request: PageRequest, key: Key, scan: StoredScan, name: str) -> Response:
    """Send a scan decrypted. A PDF or JPEG is first checked for viruses, if there is a scanner."""
    settings = request.site.auth.settings
    try:
        with store_errors():  # the first chunk now, while a page can still say what is wrong
            chunks = decrypt_file(key, open_store(settings).read(kept.storage_key(scan.file)))
            if scan.type in ("pdf", "jpg") and viruses.scanner_socket(settings):
                # It may be a citizen's own file, taken over from the portal.
                return download(request, viruses.scan_on_opening(settings, b"".join(chunks)), name)
            return download(request, chain([next(chunks)], chunks), name)
    except ValueError:
        raise UserError("letters.other_key") from None


def _name(key: Key, scan: StoredScan) -> str:
    """Return a scan's file name, or "" if the key does not open it."""
    if not key.can_unseal(scan.name):
        return ""
    return with_extension(key.unseal(scan.name).decode().rstrip(), scan.type)
