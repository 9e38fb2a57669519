"""Root acts for the hubs' user where PostgreSQL asks this machine's system who somebody is."""

from __future__ import annotations

import os
import pwd
import stat
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator

SERVICE = "nghitruong"  # the user of the units in deploy/systemd, and its role


def peer_of(address: str) -> str | None:
    """Return as whom root must come to a server of this machine; nobody else has a choice."""
    from psycopg.conninfo import conninfo_to_dict  # commands on a file of their own need it not

    said = conninfo_to_dict(address)
    host = str(said.get("host") or said.get("hostaddr") or os.environ.get("PGHOST", ""))
    name = str(said.get("user") or os.environ.get("PGUSER", SERVICE))
    if os.geteuid() != 0 or not (host.startswith("/") or not host):
        return None
    try:
        user = pwd.getpwnam(name)
    except KeyError:
        return None
    return None if host and _shut(Path(host), user.pw_uid) else user.pw_name


def _shut(sockets: Path, user: int) -> bool:
    """Say whether a folder is somebody else's alone, as that of `make cluster` is."""
    try:
        found = sockets.stat()
    except OSError:
        return False
    return found.st_uid != user and not found.st_mode & (stat.S_IXGRP | stat.S_IXOTH)


@contextmanager
def standing_in(address: str) -> Iterator[None]:
    """Be that user for as long as it takes to connect."""
    name = peer_of(address)
    if name is None:
        yield
        return
    os.seteuid(pwd.getpwnam(name).pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)
