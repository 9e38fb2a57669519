"""Finds the map's tile archive on this machine's disk.

If files are stored in a bucket or a database, the archive is copied to the disk once.
"""

from pathlib import Path
from threading import Lock

from hub import atomic
from hub.errors import UserError
from hub.settings import Settings
from office.kit.files.content import storage_key
from office.kit.files.store import FolderStore, Store, open_store, store_errors

_copying = Lock()


def path_of(settings: Settings, digest: str) -> Path:
    store = open_store(settings)
    with store_errors():
        if isinstance(store, FolderStore):
            return (store.root / storage_key(digest)).resolve(strict=True)
        return copy_of(store, digest, settings.data_dir / "map-copy")


def copy_of(store: Store, digest: str, folder: Path) -> Path:
    """Return the path of the map's local copy, making it first if needed.

    While one request waits for the copy, the others are refused: pages need the threads.
    """
    target = folder / digest
    if target.exists():
        return target
    if not _copying.acquire(blocking=False):
        raise UserError("kit.busy")
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        for earlier in folder.iterdir():
            earlier.unlink(missing_ok=True)
        with atomic.writing(target, sync=False) as stream:
            stream.writelines(store.read(storage_key(digest)))
        return target
    finally:
        _copying.release()
