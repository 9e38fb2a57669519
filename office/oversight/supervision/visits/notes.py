"""Stores the notes and photos that members send from a field visit.

A sending is one version of it from a device. It has the entry's key and a rising revision number,
so that a repeated sending changes nothing.
"""

import io
from collections.abc import Sequence

from msgspec import Struct
from sqlalchemy import Connection, func, select

from hub.clock import localtime
from hub.errors import UserError
from hub.web.users import Site
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.kit.jobs import Retry
from office.kit.processes import apart
from office.oversight.supervision.visits.rules import is_credible
from office.oversight.supervision.visits.tables import FieldVisit, VisitEntry, entries

NOTE, PHOTO = "note", "photo"
LONGEST = 4000
MOST = {NOTE: 1000, PHOTO: 300}  # on one visit, so that its record can be made while a page waits
SIDES = (1600, 800)


class SentEntry(Struct, frozen=True, kw_only=True):
    """One state of an entry, as its device has it."""

    person: str
    name: str
    key: str
    revision: int
    kind: str
    at: int
    site: str = ""
    text: str = ""
    removed: bool = False


def of_visit(connection: Connection, visit: int, **having: object) -> Sequence[VisitEntry]:
    """Return a visit's entries that are not removed and have these values, oldest first."""
    query = select(entries).filter_by(visit=visit, removed=False, **having)
    return fetch_all(connection, VisitEntry, query.order_by(entries.c.at, entries.c.id))


def stored(connection: Connection, visit: int, sent: SentEntry) -> VisitEntry | None:
    query = select(entries).filter_by(visit=visit, person=sent.person, key=sent.key)
    return fetch_first(connection, VisitEntry, query)


def is_late(visit: FieldVisit, entry: VisitEntry) -> bool:
    """Return whether an entry came after the record was closed, and so stands beside it."""
    return visit.closed_at is not None and entry.id > visit.closed_at


def is_locked(visit: FieldVisit, entry: VisitEntry) -> bool:
    """Return whether an entry is part of a closed record, and so can no longer change."""
    return visit.closed_at is not None and not is_late(visit, entry)


def save(tx: Change, visit: FieldVisit, sent: SentEntry, files: dict[str, str]) -> None:
    """Store a sending, unless the same or a later revision is stored. `files` are its photo's."""
    old = stored(tx.connection, visit.id, sent)
    if old and old.revision >= sent.revision:
        return
    if old and is_locked(visit, old):
        raise UserError("visits.entry_locked")
    _require_content(sent, has_photo=bool(files or (old and old.photo)))
    if not sent.removed and (old is None or old.removed):
        _require_room(tx.connection, visit.id, sent.kind)
    content = {
        name: getattr(sent, name) for name in ("revision", "site", "text", "removed")
    } | files
    if old:
        tx.update(entries, old.id, **content)
        return
    identity = {name: getattr(sent, name) for name in ("person", "name", "key", "kind", "at")}
    if sent.kind == NOTE and not is_credible(localtime(sent.at).date(), visit.day):
        identity["at"] = tx.now
    content |= {"text": ""} if sent.removed else {}  # taken back before it was ever sent
    tx.insert(entries, visit=visit.id, omitted=False, **identity, **content)


def _require_content(sent: SentEntry, *, has_photo: bool) -> None:
    if len(sent.text) > LONGEST:
        raise UserError("parts.too_long", count=len(sent.text), limit=LONGEST)
    if not (sent.removed or (has_photo if sent.kind == PHOTO else sent.text)):
        raise UserError("visits.nothing_sent")


def _require_room(connection: Connection, visit: int, kind: str) -> None:
    counted = select(func.count()).select_from(entries)
    count = connection.scalar(counted.filter_by(visit=visit, kind=kind, removed=False)) or 0
    if count >= MOST[kind]:
        raise UserError(f"visits.too_many_{kind}", limit=MOST[kind])


def keep_photo(site: Site, content: bytes) -> dict[str, str]:
    """Redraw a photo in both sizes and store them. A browser without scripts sends it raw."""
    settings = site.auth.settings
    require_quota(settings, len(content))
    require_disk_space(settings, settings.files_dir, len(content))
    try:
        sizes = apart(list[bytes], _redrawn, content)
    except UserError as busy:  # no fault of the photo, so the device tries again
        raise Retry(busy.reason) from busy
    if not sizes:
        raise UserError("visits.photo_refused")
    return keep_sizes(site, *sizes)


def keep_sizes(site: Site, photo: bytes, small: bytes) -> dict[str, str]:
    return {
        name: save_file(site.office, site.auth.settings, io.BytesIO(content), site.now())
        for name, content in (("photo", photo), ("small", small))
    }


def _redrawn(content: bytes) -> list[bytes]:
    """Return the photo drawn anew in each of the `SIDES`. This runs in a child process."""
    from office.text.official.pictures import bare_photos

    return bare_photos(content, SIDES)
