"""A listening Unix socket that only its owner can open."""

import os
import socket
from pathlib import Path


def listening(path: Path) -> socket.socket:
    """Bind a Unix socket, replacing one that an earlier process left."""
    path.unlink(missing_ok=True)
    result = socket.socket(socket.AF_UNIX)
    result.setblocking(False)
    before = os.umask(0o177)
    try:
        result.bind(str(path))
    finally:
        os.umask(before)
    return result
