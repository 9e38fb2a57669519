"""The virus scan of every file that comes from outside, by ClamAV's daemon if one is installed."""

import logging
import re
import socket
from collections.abc import Iterable
from contextlib import suppress
from io import BytesIO
from pathlib import Path
from threading import BoundedSemaphore
from time import monotonic
from typing import IO

from hub.errors import UserError
from hub.settings import Settings
from hub.web.download import safe_name
from hub.web.requests import Upload
from office.kit.files import scanner_memory
from office.kit.files.store import CHUNK_SIZE
from office.kit.jobs import Retry

log = logging.getLogger(__name__)

DEBIAN_SOCKET = Path("/run/clamav/clamd.ctl")
# Jobs and documents store these reasons, so they keep their first names.
INFECTED = "pipeline.virus"
SCANNER_AWAY = "pipeline.scanner_away"
CLEAN = "stream: OK"
JOB_SECONDS = 180.0
PAGE_SECONDS = 30.0
CITIZEN_SECONDS = 5.0
PAUSE_SECONDS = 30.0  # after a timeout, in which nobody waits for the scanner again
QUEUE_SECONDS = 1.0
# A scanner that hangs must not hold the threads that also serve sign-in.
_slots = BoundedSemaphore(8)
_paused_until: dict[str, float] = {}


def scanner_socket(settings: Settings) -> str:
    """Return the path of the scanner's socket, or an empty string if files are not scanned.

    A scanner that this machine has had counts, also while its socket is gone.
    """
    if settings.clamd_socket:
        return settings.clamd_socket
    is_installed = DEBIAN_SOCKET.exists() or scanner_memory.is_expected(settings)
    return str(DEBIAN_SOCKET) if is_installed else ""


def remember_scanner(settings: Settings) -> None:
    """Note Debian's scanner if it is there, so that its absence will count as an outage."""
    if not settings.clamd_socket and DEBIAN_SOCKET.exists():
        scanner_memory.note_seen(settings)


def is_scanner_gone(settings: Settings) -> bool:
    """Return whether files are held up because a scanner that this machine once had is missing."""
    if settings.clamd_socket or DEBIAN_SOCKET.exists():
        return False
    return scanner_memory.is_expected(settings)


def scanner_works(settings: Settings) -> bool:
    address = scanner_socket(settings)
    return bool(address) and _verdict(address, BytesIO(b"ok"), CITIZEN_SECONDS) == CLEAN


def scan(settings: Settings, file: IO[bytes], seconds: float = JOB_SECONDS) -> bool:
    """Raise UserError if a file is infected, and Retry if the scanner does not answer.

    Return False if the file is too large for the scanner. The file's position is kept.
    """
    remember_scanner(settings)
    if not (address := scanner_socket(settings)):
        return True
    position = file.tell()
    verdict = _verdict(address, file, seconds)
    file.seek(position)
    if match := re.fullmatch(r"stream: (.+) FOUND", verdict):
        log.warning("the virus scanner found %s in a file", match[1])
        raise UserError(INFECTED, virus=match[1])
    if "size limit exceeded" in verdict:
        log.warning("a file was not scanned: it exceeds StreamMaxLength in clamd.conf")
        return False
    if verdict != CLEAN:
        log.warning("the virus scanner does not answer")
        raise Retry(SCANNER_AWAY)
    return True


def scan_uploads(settings: Settings, uploads: Iterable[Upload], *, citizen: bool = False) -> None:
    """Scan a form's files, and raise an error that names the first one that is refused.

    A citizen's files pass while the scanner is down. Whatever opens them calls `scan_on_opening`.
    """
    for upload in (upload for upload in uploads if upload.content):
        name = safe_name(upload.name)
        try:
            scan(settings, BytesIO(upload.content), CITIZEN_SECONDS if citizen else PAGE_SECONDS)
        except Retry:
            if not citizen:
                raise Retry("files.unscanned", name=name) from None
        except UserError as error:
            raise UserError("files.infected", name=name, **error.values) from None


def scan_on_opening(settings: Settings, content: bytes) -> bytes:
    """Scan a citizen's stored file and return it unchanged, or raise as `scan` does."""
    scan(settings, BytesIO(content), PAGE_SECONDS)
    return content


def _verdict(address: str, file: IO[bytes], seconds: float) -> str:
    """Return the scanner's answer, or an empty string if there is none."""
    if monotonic() < _paused_until.get(address, 0) or not _slots.acquire(timeout=QUEUE_SECONDS):
        return ""
    try:
        return _send(address, file, seconds)
    except OSError as error:
        if isinstance(error, TimeoutError):
            _paused_until[address] = monotonic() + PAUSE_SECONDS
        return ""
    finally:
        _slots.release()


def _send(address: str, file: IO[bytes], seconds: float) -> str:
    with socket.socket(socket.AF_UNIX) as line:
        line.settimeout(seconds)
        line.connect(address)
        file.seek(0)
        with suppress(ConnectionError):  # it hangs up on too long a file, and says so
            line.sendall(b"zINSTREAM\0")
            while chunk := file.read(CHUNK_SIZE):
                line.sendall(len(chunk).to_bytes(4) + chunk)
            line.sendall(bytes(4))
        return line.recv(1024).partition(b"\0")[0].decode(errors="replace")
