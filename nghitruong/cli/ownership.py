"""Whose the files of a data folder are: what root makes there belongs to whoever serves it."""

import errno
import os
import pwd
import shlex
import stat
import sys
import time
from argparse import Namespace
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from threading import Event, Thread

from db.peer_auth import SERVICE
from hub import settings
from nghitruong.cli import CommandError

Run = Callable[[Namespace], int]
EVERY_SECONDS = 1.0
FULL, DENIED = 4, 5  # the statuses that say so
FULL_DISK = (errno.ENOSPC, errno.EDQUOT)
UNWRITABLE = (errno.EACCES, errno.EPERM, errno.EROFS, *FULL_DISK)


def with_ownership_fix(run: Run) -> Run:
    """Let a command leave nothing in its data folder that the folder's owner can't open."""

    def run_attended(arguments: Namespace) -> int:
        data: Path = arguments.data
        with preserve_ownership(data, *_outside_folders(data)):
            try:
                return run(arguments)
            except OSError as shut:
                # How a hub ends says whether its service is started again: see `hub.systemd`.
                if shut.errno not in UNWRITABLE or arguments.command == "serve":
                    raise
                raise _told(data, shut) from shut

    return run_attended


def _outside_folders(data: Path) -> list[Path]:
    """Return the folders of recordings and files that root may write to outside the data."""
    if os.geteuid() != 0:
        return []
    try:
        chosen = settings.load(data)
    except settings.BadSettings, OSError:  # whoever needs them says so
        return []
    return [
        path for path in (chosen.recordings_dir, chosen.files_dir) if not path.is_relative_to(data)
    ]


def _told(data: Path, shut: OSError) -> CommandError:
    file = Path(shut.filename or data)
    if shut.errno in FULL_DISK and shut.filename is None:
        return CommandError("cli.refused", reason=shut).with_status(FULL)
    if shut.errno in FULL_DISK:
        return CommandError("cli.not_written", file=file, reason=shut).with_status(FULL)
    if isinstance(shut, PermissionError) and file.absolute().is_relative_to(data.absolute()):
        return permission_error(data, file)
    return CommandError("cli.no_file", file=file, reason=shut).with_status(DENIED)


@contextmanager
def preserve_ownership(*folders: Path) -> Iterator[None]:
    """Give what root makes in these folders meanwhile to their owners, as SQLite does with its own.

    Again and again, not only at the end: a hub that root has started may be killed.
    """
    if os.geteuid() != 0:
        yield
        return
    since, over = time.time_ns() - 10**9, Event()

    def hand_over() -> None:
        for folder in folders:
            _hand_over(folder, since)

    def watch() -> None:
        while not over.wait(EVERY_SECONDS):
            hand_over()

    watcher = Thread(target=watch, name="owner", daemon=True)
    if any(map(owner_of, folders)):
        watcher.start()
    try:
        yield
    finally:
        over.set()
        if watcher.ident:
            watcher.join()
        hand_over()


def owner_of(folder: Path) -> pwd.struct_passwd | None:
    """Return whose a folder is; one that root made in the service's home is the service's."""
    with suppress(OSError, KeyError):
        result = pwd.getpwuid(folder.stat().st_uid)
        if result.pw_uid != 0:
            return result
    with suppress(KeyError):
        service = pwd.getpwnam(SERVICE)
        if Path(service.pw_dir) in (folder.absolute(), *folder.absolute().parents):
            return service
    return None


def _hand_over(folder: Path, since: int) -> None:
    owner = owner_of(folder)
    if owner is None or not folder.is_dir():
        return
    if folder.stat().st_uid == 0:
        os.chown(folder, owner.pw_uid, owner.pw_gid)
    for _, folders, files, here in os.fwalk(folder):
        for name in (*folders, *files):
            _give(name, here, owner, since)


def _give(name: str, folder: int, owner: pwd.struct_passwd, since: int) -> None:
    """Give away one thing of root's that has changed since; never by a link, hard or soft."""
    with suppress(OSError):  # it has just gone, or the disk knows no owners
        result = os.stat(name, dir_fd=folder, follow_symlinks=False)
        linked = result.st_nlink > 1 and not stat.S_ISDIR(result.st_mode)
        if result.st_uid == 0 and result.st_ctime_ns >= since and not linked:
            os.chown(name, owner.pw_uid, owner.pw_gid, dir_fd=folder, follow_symlinks=False)


def permission_error(data: Path, file: Path | None = None) -> CommandError:
    """Return what to say where something of a data folder may not be opened, with the cure."""
    shut = file or _shut(data)
    user, owner = _name(os.geteuid()), _name(_owner(shut))
    if _owner(data) == os.geteuid() or owner in (user, "root"):
        command_error = CommandError(
            "cli.denied_file", file=shut, owner=owner, user=user, data=data
        )
    else:
        command = shlex.join(["sudo", "-u", owner, "nghitruong", *sys.argv[1:]])
        command_error = CommandError(
            "cli.denied_folder", file=shut, owner=owner, user=user, command=command
        )
    return command_error.with_status(DENIED)


def _shut(data: Path) -> Path:
    """Return the first thing of a folder that this user may not read and write."""
    if not os.access(data, os.R_OK | os.X_OK, effective_ids=True):
        return data
    paths = (
        file
        for file in sorted(data.rglob("*"))
        if not os.access(file, os.R_OK | os.W_OK, effective_ids=True)
    )
    return next(paths, data)


def _owner(file: Path) -> int:
    """Return whose something is; where that can't be seen, whose the folder above it is."""
    for path in (file, *file.absolute().parents):
        with suppress(OSError):
            return path.stat().st_uid
    return 0


def _name(user: int) -> str:
    try:
        return pwd.getpwuid(user).pw_name
    except KeyError:
        return str(user)
