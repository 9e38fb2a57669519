"""The one way in which a page answers with a file."""

import re
import unicodedata
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

from starlette.responses import FileResponse, Response, StreamingResponse

from hub.web.asking import Ask
from hub.web.rendering import dressed

_OFFICE = "application/vnd.openxmlformats-officedocument"
# Nothing that a browser would run as a page of ours (HTML, SVG, XML) may ever stand here.
MEDIA_TYPES = {
    "crt": "application/x-x509-ca-cert",
    "csv": "text/csv",
    "doc": "application/msword",
    "docx": f"{_OFFICE}.wordprocessingml.document",
    "ics": "text/calendar",
    "jpg": "image/jpeg",
    "pdf": "application/pdf",
    "png": "image/png",
    "pptx": f"{_OFFICE}.presentationml.presentation",
    "txt": "text/plain",
    "webp": "image/webp",
    "xls": "application/vnd.ms-excel",
    "xlsx": f"{_OFFICE}.spreadsheetml.sheet",
    "zip": "application/zip",
}
UNKNOWN = "application/octet-stream"
NAME_BYTES = 240  # file systems take 255, and browsers add " (1)"


def download(
    ask: Ask,
    content: bytes | Path | Iterator[bytes],
    name: str,
    *,
    inline: bool = False,
    media_type: str = "",
) -> Response:
    """As `file_answer`, for a page of the hub."""
    answer = file_answer(content, name, inline=inline, media_type=media_type)
    return dressed(ask.site, ask.here, answer)


def file_answer(
    content: bytes | Path | Iterator[bytes],
    name: str,
    *,
    inline: bool = False,
    media_type: str = "",
) -> Response:
    """Answer with a file to be saved as `name`, or shown in the browser if `inline`.

    The media type follows from the name unless it is given. Of a `Path` any range can be asked.
    """
    media_type = media_type or MEDIA_TYPES.get(name.rpartition(".")[2].lower(), UNKNOWN)
    headers = {"content-disposition": _disposition(safe_name(name), inline)}
    if isinstance(content, Path):
        return FileResponse(content, headers=headers, media_type=media_type)
    if isinstance(content, bytes):
        return Response(content, headers=headers, media_type=media_type)
    return StreamingResponse(content, headers=headers, media_type=media_type)


def safe_name(name: str) -> str:
    """Return a name that every file system takes: no folders, nothing invisible, not too long."""
    visible = "".join(filter(str.isprintable, unicodedata.normalize("NFC", " ".join(name.split()))))
    name = re.sub(r'[\\/:*?"<>|]', "-", visible).strip(". ") or "_"
    suffix = Path(name).suffix[:10]
    stem = name.removesuffix(suffix).encode()[: NAME_BYTES - len(suffix.encode())]
    return stem.decode(errors="ignore") + suffix


def _disposition(name: str, inline: bool) -> str:
    how = "inline" if inline else "attachment"
    quoted = quote(name)
    return f'{how}; filename="{name}"' if quoted == name else f"{how}; filename*=utf-8''{quoted}"
