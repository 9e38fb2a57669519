"""Let root connect as the service's user where PostgreSQL uses peer authentication."""

import os
import pwd
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

SERVICE = "nghitruong"  # the user of the units in deploy/systemd, and its role


def peer_user(address: str) -> str | None:
    """Return the user that root must become for a local socket, or None if not applicable."""
    from psycopg.conninfo import conninfo_to_dict  # not needed with SQLite

    params = conninfo_to_dict(address)
    host = str(params.get("host") or params.get("hostaddr") or os.environ.get("PGHOST", ""))
    name = str(params.get("user") or os.environ.get("PGUSER", SERVICE))
    if os.geteuid() != 0 or not (host.startswith("/") or not host):
        return None
    try:
        user = pwd.getpwnam(name)
    except KeyError:
        return None
    return None if host and _is_inaccessible(Path(host), user.pw_uid) else user.pw_name


def _is_inaccessible(sockets: Path, user: int) -> bool:
    """Return whether only another user can enter the folder, as with `make cluster`."""
    try:
        info = sockets.stat()
    except OSError:
        return False
    return info.st_uid != user and not info.st_mode & (stat.S_IXGRP | stat.S_IXOTH)


@contextmanager
def as_peer_user(address: str) -> Iterator[None]:
    """Switch the effective user for the block, if peer authentication needs it."""
    name = peer_user(address)
    if name is None:
        yield
        return
    os.seteuid(pwd.getpwnam(name).pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)
