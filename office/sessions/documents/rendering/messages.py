"""The messages between the worker and its child process.

The worker executes nothing that the child sends.
"""

from signal import SIGHUP, SIGINT, SIGKILL, SIGTERM
from typing import IO

from msgspec import Raw, Struct, msgpack

from office.sessions.documents.content import Heading, Remark, Word

LARGEST = 32 << 20
# A server that stops, or is short of memory, sends these: they say nothing about the file.
ENDED_FROM_OUTSIDE = (SIGTERM, SIGINT, SIGHUP, SIGKILL)


class Survey(Struct, frozen=True):
    """An overview of a PDF. `encodings` are the old font encodings that its text uses."""

    pages: int
    bookmarks: list[Heading]
    encodings: list[str]


class RenderedPage(Struct, frozen=True, kw_only=True):
    """A rendered page. For one with a sure secrecy stamp, only `stamped` is set."""

    stamped: bool = False
    doubtful: bool = False  # the stamp may be an ordinary word
    width: int = 0
    height: int = 0
    picture: bytes = b""
    thumbnail: bytes = b""
    tiles: list[list[bytes]] = []  # in rows; only where `picture` is too coarse, as for a map
    paragraphs: list[list[Word]] = []
    scanned: bool = False
    blurred: bool = False
    hides_content: bool = False
    trims_content: bool = False


class Answer(Struct, frozen=True):
    value: Raw
    refusal: Remark | None = None


def send(stream: IO[bytes], message: object) -> None:
    """Write a message as MessagePack, after four bytes that give its length."""
    content = msgpack.encode(message)
    stream.write(len(content).to_bytes(4) + content)
    stream.flush()


def receive(stream: IO[bytes]) -> bytes:
    """Return the next message, or nothing if the other side has ended or makes no sense."""
    size = int.from_bytes(stream.read(4))
    content = stream.read(size) if size <= LARGEST else b""
    return content if len(content) == size else b""
