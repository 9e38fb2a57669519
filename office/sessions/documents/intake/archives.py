"""Unpacks a ZIP or an e-mail one file at a time.

Nothing is written under a name from the archive.
"""

import re
import shutil
import zlib
from collections.abc import Iterator
from io import BytesIO
from tempfile import TemporaryFile
from typing import IO, NamedTuple
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile, ZipInfo

from hub.errors import UserError
from hub.settings import Settings
from hub.web.download import safe_name
from office.kit.files.file_types import detect_type
from office.kit.files.quota import require_quota
from office.kit.files.store import CHUNK_SIZE, require_disk_space
from office.sessions.documents.intake.mail.parser import attached_documents, is_mail
from office.sessions.documents.intake.names import decode_name

# What Windows, macOS and word processors leave in folders. The page's script uses it too.
JUNK = r"(^|/)(__MACOSX/|\.[^./]|~\$|~[^/]*\.tmp$|Thumbs\.db$|desktop\.ini$)"
MOST_FILES, DEEPEST = 1000, 3
LEAST_BUDGET, GROWTH = 64 << 20, 100  # office files shrink to a tenth at best
_ENCRYPTED, _UTF8 = 0x1, 0x800
_BROKEN = (BadZipFile, zlib.error, EOFError, ValueError, NotImplementedError)


class UploadedFile(NamedTuple):
    """A file, or the error why it was refused.

    `place` identifies it within its upload, and is the same whenever the archive is unpacked.
    """

    place: str
    path: str
    size: int
    content: IO[bytes] | UserError

    @property
    def name(self) -> str:
        return safe_name(self.path.rpartition("/")[2])


def is_junk(path: str) -> bool:
    return bool(re.search(JUNK, path, re.IGNORECASE))


def size_refusal(settings: Settings, size: int) -> UserError | None:
    if size > settings.file_limit_mb << 20:
        return UserError("files.too_large", limit=settings.file_limit_mb)
    return None if size else UserError("files.empty")


class Unpacker:
    """Unpacks one file that was handed in. The limits hold for all archives in it together."""

    def __init__(self, settings: Settings, size: int, max_files: int = MOST_FILES) -> None:
        self._settings = settings
        self._files = self._max_files = max_files
        ceiling = (4 * settings.file_limit_mb << 20) * max_files // MOST_FILES
        self._bytes = min(max(LEAST_BUDGET, GROWTH * size), ceiling)

    def unpack(self, whole: UploadedFile, depth: int = 0) -> Iterator[UploadedFile]:
        """Yield the file itself, or those packed in it.

        Each is open until the next is requested.
        """
        if isinstance(whole.content, UserError):
            yield whole
            return
        type = detect_type(whole.content)
        if type in ("rar", "7z"):
            yield whole._replace(content=UserError("intake.other_archive", type=type.upper()))
        elif type == "zip":
            yield from self._unzip(whole, whole.content, depth)
        elif type in ("txt", "") and is_mail(whole.content, whole.name):
            yield from self._attachments(whole, whole.content, depth)
        else:
            yield whole

    def _attachments(
        self, whole: UploadedFile, content: IO[bytes], depth: int
    ) -> Iterator[UploadedFile]:
        try:
            attached = attached_documents(content, whole.size)
        except UserError as unreadable:
            yield whole._replace(content=unreadable)
            return
        if error := self._archive_refusal(len(attached), depth):
            yield whole._replace(content=error)
            return
        self._files -= len(attached)
        folder = re.sub(r"\.\w+$", "", whole.path)
        for number, (given, data, *_) in enumerate(attached):
            # A slash belongs to a document's number here, as in "12/BC-UBND.pdf".
            name = given.rpartition("\\")[2] or f"{folder.rpartition('/')[2]} ({number + 1})"
            where = f"{whole.place}/{number}", f"{folder}/{safe_name(name)}"
            if isinstance(data, UserError):
                yield UploadedFile(*where, 0, data)
            else:
                inner = size_refusal(self._settings, len(data)) or BytesIO(data)
                yield from self.unpack(UploadedFile(*where, len(data), inner), depth + 1)

    def _unzip(self, whole: UploadedFile, content: IO[bytes], depth: int) -> Iterator[UploadedFile]:
        with ZipFile(content) as archive:
            named = ((_name_of(member), member) for member in archive.infolist())
            members = [
                entry for entry in named if not (entry[0].endswith("/") or is_junk(entry[0]))
            ]
            taken = (member for _, member in members if not self._member_refusal(member))
            size = sum(member.file_size for member in taken)
            if error := self._archive_refusal(len(members), depth, size):
                yield whole._replace(content=error)
                return
            self._files -= len(members)
            self._bytes -= size
            folder = whole.path.rpartition(".")[0]
            for number, (name, member) in enumerate(members):
                with TemporaryFile(dir=self._settings.data_dir) as file:
                    inner = self._extract(archive, member, file) or file
                    where = f"{whole.place}/{number}", f"{folder}/{name}"
                    yield from self.unpack(UploadedFile(*where, member.file_size, inner), depth + 1)

    def _archive_refusal(self, count: int, depth: int, size: int = 0) -> UserError | None:
        """Return the error for an archive that is empty or exceeds a limit, or None."""
        if depth >= DEEPEST:
            return UserError("intake.too_deep", limit=DEEPEST)
        if count > self._files:
            return UserError("intake.too_many", limit=self._max_files)
        if size > self._bytes:
            return UserError("intake.inflated")
        return None if count else UserError("intake.empty_archive")

    def _member_refusal(self, member: ZipInfo) -> UserError | None:
        if member.flag_bits & _ENCRYPTED:
            return UserError("intake.locked_archive")
        if error := size_refusal(self._settings, member.file_size):
            return error
        if member.compress_type not in (ZIP_STORED, ZIP_DEFLATED):  # only these go in steps
            return UserError("intake.broken_archive")
        return None

    def _extract(self, archive: ZipFile, member: ZipInfo, file: IO[bytes]) -> UserError | None:
        """Extract one file, and return an error or None. `zipfile` stops at the declared size."""
        if error := self._member_refusal(member):
            return error
        require_quota(self._settings, member.file_size)
        require_disk_space(self._settings, self._settings.data_dir, 2 * member.file_size)
        try:
            with archive.open(member) as packed:
                shutil.copyfileobj(packed, file, CHUNK_SIZE)
        except _BROKEN:
            return UserError("intake.broken_archive")
        return None


def _name_of(member: ZipInfo) -> str:
    name = member.orig_filename
    if not member.flag_bits & _UTF8:
        name = _unicode_path(member.extra) or decode_name(name.encode("cp437"))
    return name.replace("\\", "/")


def _unicode_path(extra: bytes) -> str:
    """Return the second name that WinRAR and 7-Zip store, field 0x7075.

    `zipfile` reads it too, but does not tell a name from there from one that needs a guess.
    """
    while len(extra) >= 4:
        end = 4 + int.from_bytes(extra[2:4], "little")
        if extra.startswith(b"up"):
            return extra[9:end].decode(errors="replace")
        extra = extra[end:]
    return ""
