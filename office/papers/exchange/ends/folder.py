"""The end that is a folder: shared, carried on a stick, or served by the province's adapter.

Each body has a subfolder in it, its tray, which is named by its identifier.
"""

import errno
import json
import os
import re
import time
from codecs import BOM_UTF8
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from itertools import islice
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

import msgspec

from office.kit.files.store import PARTS, FolderStore
from office.papers.exchange.edxml.faults import LIMIT
from office.papers.exchange.edxml.messages import ORGAN_ID
from office.papers.exchange.ends.packages import chunks_of, digest_of, read_deliverable
from office.papers.exchange.ends.port import LISTED, Agency, Away, Kind, Progress, Rejected

DIRECTORY, FAILED = "agencies.json", "failed"
QUIET_SECONDS = 60  # after which a file without its last tag is no longer being copied
PACKAGE = re.compile(r"[^.].*\.(ed)?xml", re.IGNORECASE)
FIRST_TAG = re.compile(rb"<([\w:]+)")
REASONS_BY_ERRNO = {errno.ENOSPC: "ends.folder_full", errno.EDQUOT: "ends.folder_full"}
REASONS_BY_ERRNO |= dict.fromkeys((errno.EACCES, errno.EPERM, errno.EROFS), "ends.folder_denied")


class FolderEnd:
    def __init__(self, root: Path, organ: str, limit: int = LIMIT) -> None:
        self.root, self.organ, self.limit = root, organ, limit

    def send(self, package: IO[bytes], kind: Kind) -> str:
        """Copy a package into the tray of each of its recipients, and return its file name."""
        with self._translating_errors():
            recipients = read_deliverable(package, self.organ, self.limit).recipients
            name = f"{time.time_ns()}-{self.organ}-{kind}.edxml"
            self._folder(PARTS)
            for recipient in recipients:
                tray = self._folder(recipient)
                package.seek(0)
                FolderStore(self.root).put(f"{recipient}/{name}", package)
                self._share(tray / name, 0o666)
        return name

    def waiting(self, also: Collection[str] = ()) -> list[str]:
        """Return the ids of the first complete packages in our tray. `also` is not needed here."""
        with self._translating_errors():
            return list(islice((key for key, file in self._tray() if _is_whole(file)), LISTED))

    def probe(self) -> int:
        """Check that the folder is writable, and return how many packages wait.

        It makes no tray: a tray counts as a body, so a mistyped identifier must not leave one.
        """
        with self._translating_errors():
            has_tray = (tray := self.root / self.organ).exists()
            TemporaryFile(dir=tray if has_tray else self.root, prefix=".").close()
        return len(self.waiting()) if has_tray else 0

    def fetch(self, package: str, target: IO[bytes]) -> None:
        """Write a package's bytes to `target`. Raise Rejected if it is gone or too large."""
        with self._translating_errors():
            if (file := self._find(package)) is None:
                raise Rejected("ends.gone")
            with file.open("rb") as opened:
                digest_of(chunks_of(opened), self.limit, target)

    def settle(self, package: str, progress: Progress = "done") -> None:
        """Delete a package that is "done", or move one that has failed into the folder `FAILED`."""
        with self._translating_errors():
            file = self._find(package)
            if file and progress == "done":
                file.unlink(missing_ok=True)
            elif file and progress == "fail":
                (aside := file.parent / FAILED / package).mkdir(parents=True, exist_ok=True)
                file.replace(aside / file.name)

    def agencies(self) -> list[Agency]:
        """Return the bodies in the folder's `agencies.json`, or else one for each tray."""
        with self._translating_errors():
            listed = self.root / DIRECTORY
            if not listed.exists():
                trays = sorted(path.name for path in self.root.iterdir() if path.is_dir())
                return [Agency(code=tray) for tray in trays if ORGAN_ID.match(tray)]
            raw = listed.read_bytes().removeprefix(BOM_UTF8)
            try:
                return msgspec.json.decode(raw.decode(), type=list[Agency])
            except (msgspec.DecodeError, UnicodeError) as wrong:
                line = _wrong_line(raw)
                raise Rejected("ends.bad_directory_line", file=str(listed), line=line) from wrong

    def list_version(self) -> str:
        """Return a text that changes with the list of bodies, or "" if there is no list."""
        try:
            known = (self.root / DIRECTORY).stat()
        except OSError:
            return ""
        return f"{self.organ} {known.st_size} {known.st_mtime_ns}"

    def _folder(self, name: str) -> Path:
        with suppress(FileExistsError):
            (self.root / name).mkdir()
            self._share(self.root / name, 0o2777)
        return self.root / name

    def _share(self, path: Path, bits: int) -> None:
        """Give a path the root folder's permissions. Our umask would shut the other side out."""
        with suppress(OSError):  # sticks and Windows shares have no modes
            path.chmod(self.root.stat().st_mode & bits)

    def _find(self, package: str) -> Path | None:
        return next((file for key, file in self._tray() if key == package), None)

    def _tray(self) -> Iterator[tuple[str, Path]]:
        """Yield the id and the file of each package in our tray.

        A file that changes gets a new id, so it is never removed unread.
        """
        for entry in sorted(os.scandir(self._folder(self.organ)), key=lambda element: element.name):
            if PACKAGE.fullmatch(entry.name) and entry.is_file(follow_symlinks=False):
                with suppress(FileNotFoundError):
                    mark = ascii((entry.name, entry.stat().st_size, entry.stat().st_mtime_ns))
                    yield sha256(mark.encode()).hexdigest()[:32], Path(entry)

    @contextmanager
    def _translating_errors(self) -> Iterator[None]:
        """Turn a missing folder, or any file error in the block, into Away.

        The root is never made here: packages would be lost in a share that is not mounted.
        """
        try:
            self.root.stat()
            yield
        except OSError as failure:
            reason = REASONS_BY_ERRNO.get(failure.errno or 0, "ends.folder_away")
            raise Away(reason, folder=str(self.root)) from failure


def _wrong_line(raw: bytes) -> int:
    """Return the line at which a list of bodies breaks, or at which its wrong entry begins."""
    at = 0
    try:
        json.loads(raw.decode())  # msgspec names no line
        for entry in map(bytes, msgspec.json.decode(raw, type=list[msgspec.Raw])):
            at = raw.index(entry, at)
            msgspec.json.decode(entry, type=Agency)
            at += len(entry)
    except json.JSONDecodeError as wrong:
        return wrong.lineno
    except UnicodeDecodeError as wrong:
        at = wrong.start
    except msgspec.DecodeError:
        pass
    return raw.count(b"\n", 0, at) + 1


def _is_whole(file: Path) -> bool:
    """Return whether a file is no longer being copied: it has its last tag, or is old enough."""
    with file.open("rb") as opened:
        root, known = FIRST_TAG.search(opened.read(4096)), os.fstat(opened.fileno())
        opened.seek(max(0, known.st_size - 256))
        closed = root is not None and b"</%b>" % root[1] in opened.read(256)
    return closed or abs(time.time() - known.st_mtime) > QUIET_SECONDS
