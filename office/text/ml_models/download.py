"""Downloads a model's files from Hugging Face, continuing where an earlier attempt stopped."""

import hashlib
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx2
from msgspec import Struct

from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import http
from office.kit.connections.errors import ServiceError
from office.kit.jobs import Retry
from office.text.ml_models.choices import Choice
from office.text.ml_models.files import MAX_MEGABYTES, Progress, require_space

TIMEOUT = 120.0  # a mirror may first have to fetch the file itself
CHECKSUM = re.compile(r"[0-9a-f]{64}|[0-9a-f]{40}")
OFFLINE = ("connections.no_host", "connections.unreachable")


class NotAvailable(UserError):
    """The server answers, but does not hand out this model."""


class RemoteFile(Struct, frozen=True):
    url: str
    target: Path
    size: int
    checksum: str  # SHA-256, or Git's SHA-1, which Hugging Face gives for small files

    def received(self) -> int:
        return self.target.stat().st_size if self.target.exists() else 0


def download(settings: Settings, choice: Choice, folder: Path, progress: Progress) -> None:
    """Fill a folder with verified files. `Retry` means that calling again may succeed."""
    files = []
    for name, checksum in choice.files.items():
        progress(0, 0)
        files.append(_look_up(choice.url(name, settings.models_url), folder / name, checksum))
    total = sum(file.size for file in files)
    converted = total // 2
    require_space(settings, total - sum(file.received() for file in files) + converted)
    folder.mkdir(parents=True, exist_ok=True)
    done = 0
    for file in files:
        for received in _fetch(file):
            progress(done + received, total)
        _verify(file)
        done += file.size


def _look_up(url: str, target: Path, pinned: str) -> RemoteFile:
    with _open("HEAD", url) as response:
        # A redirect describes the file. The storage server behind it has ETags of its own.
        headers = {k: v for hop in (*response.history, response) for k, v in hop.headers.items()}
    size = headers.get("x-linked-size") or headers.get("content-length", "")
    checksum = CHECKSUM.search(pinned or headers.get("x-linked-etag") or headers.get("etag", ""))
    if not (checksum and size.isdecimal() and 0 < int(size) <= MAX_MEGABYTES << 20):
        raise UserError("ml_models.no_checksum", file=target.name)
    return RemoteFile(url, target, int(size), checksum[0])


def _fetch(file: RemoteFile) -> Iterator[int]:
    """Get the rest of a file, and yield its length as it grows."""
    if (start := file.received()) >= file.size:
        return
    with (
        _open("GET", file.url, {"Range": f"bytes={start}-"} if start else None) as response,
        file.target.open("ab" if response.status_code == 206 else "wb") as target,
    ):
        for chunk in response.iter_raw():
            target.write(chunk)
            if target.tell() > file.size:
                return
            yield target.tell()
    if file.received() < file.size:
        raise Retry("connections.interrupted", host=response.url.host)


def _verify(file: RemoteFile) -> None:
    """Check a downloaded file's checksum. Delete it and raise if that is wrong."""
    is_git = len(file.checksum) == 40
    digest = hashlib.sha1(b"blob %d\0" % file.size) if is_git else hashlib.sha256()
    with file.target.open("rb") as content:
        hashlib.file_digest(content, lambda: digest)
    if digest.hexdigest() != file.checksum:
        file.target.unlink()
        raise UserError("ml_models.wrong_checksum", file=file.target.name)


@contextmanager
def _open(
    method: str, url: str, headers: dict[str, str] | None = None
) -> Iterator[httpx2.Response]:
    """Stream a response, turning a failure into `Retry` or `UserError`.

    Unlike a service's, these requests hold no secret, so they may follow redirects.
    """
    try:
        with http.stream(
            method, url, headers=headers, timeout=TIMEOUT, follow_redirects=True
        ) as response:
            _check_status(response)
            yield response
    except ServiceError as error:
        reason = "ml_models.offline" if error.reason in OFFLINE else error.reason
        raise (Retry if error.temporary else UserError)(reason, **error.values) from None


def _check_status(response: httpx2.Response) -> None:
    """Raise if the response is an error, or a web page instead of a file."""
    status = response.status_code
    if status >= 500 or status in (408, 429):
        raise Retry("connections.unavailable", status=status, answer="")
    if not response.is_success:
        raise NotAvailable("ml_models.not_available", host=response.url.host, status=status)
    if "html" in response.headers.get("content-type", ""):
        raise UserError("connections.web_page", status=status)
