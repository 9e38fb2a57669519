"""Reads a package as any vendor writes it."""

from pathlib import Path
from typing import IO

from office.exchange.edxml.faults import LIMIT
from office.exchange.edxml.messages import Message


def read(
    source: bytes | IO[bytes], folder: Path | None = None, *, limit: int = LIMIT, strict: bool = False
) -> Message:
    """Return the message, or raise BadPackage. Attachments go into the folder, else into memory."""
    raise NotImplementedError
