"""Writes a package as the standard has it."""

from typing import IO

from office.exchange.edxml.faults import LIMIT
from office.exchange.edxml.messages import Message


def write(message: Message, target: IO[bytes], *, limit: int = LIMIT) -> None:
    """Write the package, or raise BadPackage."""
    raise NotImplementedError


def written(message: Message) -> bytes:
    raise NotImplementedError
