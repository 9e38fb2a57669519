"""The job that writes a session's ZIP, a chunk at a time."""

from collections.abc import Iterator
from tempfile import TemporaryFile
from typing import IO
from urllib.parse import urlencode
from zipfile import ZipFile, ZipInfo

from msgspec.structs import replace

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.files.content import storage_key
from office.kit.files.store import open_store, require_disk_space, store_errors
from office.kit.jobs import Job, JobKind, Outcome, Retry
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.bundle.contents import (
    Member,
    Order,
    line_of,
    members_of,
    name_of,
)
from office.sessions.documents.dossiers.bundle.storage import drop_bundles
from office.sessions.documents.redaction.outbound import outbound_file, outbound_original

HEADINGS = ("item", "kind", "summary", "number", "day", "body", "version_column", "pages_column")


def address_of(order: Order, file: str = "") -> str:
    asked = {name: "on" for name in ("restricted", "unissued") if getattr(order, name)}
    return f"{paths.list_path(order.session)}/zip{file}?{urlencode(asked)}"


def _pack(job: Job[Order]) -> Outcome:
    order = job.args
    drop_bundles(job.settings, order.prefix)  # also what an attempt left that was cut off
    if not (members := _members(job, order)):
        raise UserError("dossiers.zip_empty")
    name, scratch = name_of(order, members), job.settings.data_dir  # /tmp may be memory
    require_disk_space(job.settings, scratch, 2 * sum(member.size for member in members))
    with store_errors(), TemporaryFile(dir=scratch) as whole:
        _write(job, order, list(_cleaned(job, members)), whole)
        whole.seek(0)
        open_store(job.settings).put(storage_key(name), whole)
    # An erasure that came meanwhile has not found this ZIP to delete it.
    if name_of(order, _members(job, order)) != name:
        drop_bundles(job.settings, name)
        raise Retry("dossiers.zip_changed")
    return Outcome("dossiers.zip_done", link=address_of(order))


def _members(job: Job, order: Order) -> list[Member]:
    with job.office.connect() as connection:
        return members_of(connection, order)


def _cleaned(job: Job, members: list[Member]) -> Iterator[Member]:
    """Yield the members with their cleaned files, without an original that cannot be cleaned.

    Nor is one needed that, once cleaned, is the PDF itself.
    """
    for done, member in enumerate(members):
        job.progress(done, 2 * len(members))  # writing is the other half
        if member.digest == member.version.pdf:
            yield replace(
                member, digest=outbound_file(job.office, job.settings, member.digest, job)
            )
            continue
        file = outbound_original(job.office, job.settings, member.digest)
        if file and file != member.version.pdf:
            yield replace(member, digest=file)


def _write(job: Job, order: Order, members: list[Member], whole: IO[bytes]) -> None:
    """Write the list of contents and all files, uncompressed: documents are compressed already."""
    with ZipFile(whole, "w") as archive:
        first = _entry(f"000 {text(order.language, 'dossiers.outline')}.xlsx", job.now)
        archive.writestr(first, _list_of_contents(order, members))
        for done, member in enumerate(members):
            job.progress(len(members) + done, 2 * len(members))
            _copy(job.settings, member, archive)


def _copy(settings: Settings, member: Member, archive: ZipFile) -> None:
    entry = _entry(member.path, member.version.added_at)
    entry.file_size = member.size  # tells the writer whether it needs ZIP64
    with archive.open(entry, "w") as inside:
        inside.writelines(open_store(settings).read(storage_key(member.digest)))


def _entry(path: str, at: int) -> ZipInfo:
    entry = ZipInfo(path, localtime(at).timetuple()[:6])
    entry.external_attr = 0o644 << 16
    return entry


def _list_of_contents(order: Order, members: list[Member]) -> bytes:
    from office.kit.export import Export, as_xlsx  # a hub need not load it

    headings = [
        text(order.language, f"dossiers.{value}") for value in (*HEADINGS, "standing", "file")
    ]
    lines = [line_of(order, member) for member in members]
    return as_xlsx(Export(text(order.language, "dossiers.title"), order.name, headings, lines))


PACK = JobKind("dossiers.packing", _pack, args=Order, heavy=True)
