"""The bytes of attachments, decoded chunk by chunk into files or memory."""

import binascii
import re
import secrets
from io import BytesIO
from pathlib import Path
from typing import IO

_DATA_URI = re.compile("^data:[^,]{0,200};base64,")


class Payload:
    """The bytes of one attachment, in a file in the folder or else in memory."""

    def __init__(self, folder: Path | None) -> None:
        self.path = folder / secrets.token_hex(12) if folder else None
        self.file: IO[bytes] = self.path.open("xb") if self.path else BytesIO()
        self.content: bytes | Path = self.path or b""
        self.size = 0
        self.broken = False  # told later, when the attachment's name is known
        self.mended = False  # the base64 was not quite the standard's
        self._rest, self._padded = "", False

    def write(self, chunk: bytes) -> None:
        self.size += self.file.write(chunk)

    def decode(self, text: str) -> None:
        """Decode the next chunk of base64. A fault sets `broken` instead of raising."""
        given = self._rest + "".join(text.split())
        letters = given if self.size else _DATA_URI.sub("", given, count=1)
        letters = letters.replace("-", "+").replace("_", "/")
        self.mended |= letters != given
        cut = len(letters) - len(letters) % 4
        whole, self._rest = letters[:cut], letters[cut:]
        if not whole or self.broken:
            return
        self.broken, self._padded = self._padded, whole.endswith("=")
        try:
            self.write(binascii.a2b_base64(whole, strict_mode=True))
        except ValueError:
            self.broken = True

    def close(self) -> None:
        self.mended |= bool(self._rest)
        if self._rest.strip("="):
            self.decode("=" * (4 - len(self._rest)))
        if isinstance(self.file, BytesIO):
            self.content = self.file.getvalue()
        self.file.close()


class Spool:
    """All payloads of one package, so that a refused one leaves nothing behind."""

    def __init__(self, folder: Path | None) -> None:
        self.folder = folder
        self.payloads: list[Payload] = []

    def new(self) -> Payload:
        self.payloads.append(Payload(self.folder))
        return self.payloads[-1]

    def keep_only(self, kept: list[bytes | Path]) -> None:
        """Close all payloads, and delete the files of those that are not kept."""
        for payload in self.payloads:
            if payload.path and payload.path not in kept:
                payload.path.unlink(missing_ok=True)
            payload.file.close()
