"""What the system says when a file, a disk or an address refuses, in the reader's own language."""

from __future__ import annotations

import errno
import os
from pwd import getpwuid

from hub.catalogue import text

_KINDS = {
    errno.ENOSPC: "full",
    errno.EDQUOT: "quota",
    errno.EROFS: "read_only",
    errno.EACCES: "forbidden",
    errno.EPERM: "forbidden",
    errno.EIO: "failing",
    errno.ENOENT: "missing",
    errno.ENOTDIR: "no_folder",
    errno.EEXIST: "no_folder",
    errno.EISDIR: "folder",
    errno.EFBIG: "too_large",
}


def reason(language: str, failure: OSError) -> str:
    """Return why it did not work, and what to do; what is rare in the system's own words."""
    kind = _KINDS.get(failure.errno or 0)
    if kind is None:
        return failure.strerror or str(failure) or type(failure).__name__
    return text(language, f"cli.error_{kind}", user=user())


def user(number: int | None = None) -> str:
    """Return what a user of this machine is called: the one we are, or that of a number."""
    number = os.geteuid() if number is None else number
    try:
        return getpwuid(number).pw_name
    except KeyError:  # a container may have no list of them
        return str(number)
