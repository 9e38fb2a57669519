"""What every end does with a package: find its recipients, and copy it within bounds."""

from collections.abc import Iterable, Iterator
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO

from office.papers.exchange.edxml.faults import CHUNK, BadPackage, megabytes
from office.papers.exchange.edxml.messages import Message
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.validation import require_organs
from office.papers.exchange.ends.port import Rejected


def read_deliverable(package: IO[bytes], sender: str, limit: int) -> Message:
    """Return what a package says, without the attachments' bytes.

    Raise Rejected if it is unreadable, names an invalid recipient, or is not from `sender`.
    """
    package.seek(0)
    try:
        with TemporaryDirectory() as folder:
            message = read(package, Path(folder), limit=limit)
        require_organs(*message.recipients)
    except BadPackage as bad:
        raise Rejected(bad.reason, **bad.values) from bad
    if message.sender.id != sender:
        raise Rejected("ends.other_sender", organ=message.sender.id)
    return message


def chunks_of(file: IO[bytes]) -> Iterator[bytes]:
    file.seek(0)
    while chunk := file.read(CHUNK):
        yield chunk


def digest_of(chunks: Iterable[bytes], limit: int, copy: IO[bytes] | None = None) -> str:
    """Return the SHA-256 of the chunks, and write them to `copy` on the way."""
    digest, size = sha256(), 0
    for chunk in chunks:
        if (size := size + len(chunk)) > limit:
            raise Rejected("edxml.too_large", limit=megabytes(limit))
        digest.update(chunk)
        if copy is not None:
            copy.write(chunk)
    return digest.hexdigest()
