"""Describe operating system errors in the user's language."""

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


def describe_os_error(language: str, error: OSError) -> str:
    """Return the cause and its remedy, or the system's own message for an uncommon error."""
    kind = _KINDS.get(error.errno or 0)
    if kind is None:
        return error.strerror or str(error) or type(error).__name__
    return text(language, f"cli.error_{kind}", user=login_name())


def login_name(uid: int | None = None) -> str:
    """Return the login name for a user id, by default that of this process."""
    uid = os.geteuid() if uid is None else uid
    try:
        return getpwuid(uid).pw_name
    except KeyError:  # a container may have no passwd entry for it
        return str(uid)
