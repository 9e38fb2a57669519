"""Check the file store without writing to it. A dead network share may never answer."""

import os
from contextlib import suppress
from pathlib import Path

from sqlalchemy import Engine, select
from sqlalchemy.exc import SQLAlchemyError

from office.kit.files.store import FolderStore, Store, storage_key
from office.kit.files.tables import files

SAMPLE = 5  # files, of which one must be there


def is_available(store: Store, office: Engine) -> bool:
    """Return whether the store can be reached and, if it is a folder, is writable and mounted.

    A mounted folder is recognized by holding one of the office's known files.
    """
    try:
        if isinstance(store, FolderStore):
            return is_writable(store.root) and has_files(store.root, office)
        list(store.older("health", 0))  # an empty listing needs server, keys and bucket
    except OSError:
        return False
    return True


def nearest_existing(folder: Path) -> Path:
    """Return the folder or, if it does not exist, its nearest parent that does.

    A folder is only made with its first file.
    """
    return next(path for path in (folder, *folder.absolute().parents) if os.path.lexists(path))


def is_writable(root: Path) -> bool:
    folder = nearest_existing(root)
    return folder.is_dir() and os.access(folder, os.R_OK | os.W_OK | os.X_OK)


def has_files(root: Path, office: Engine) -> bool:
    """Return whether the folder holds one of a few known files, or the office knows of none.

    A share that is not mounted looks like a sound, empty folder.
    """
    digests: list[str] = []
    with suppress(SQLAlchemyError), office.connect() as connection:  # it may not exist yet
        sample = select(files.c.digest).filter_by(damaged=False).limit(SAMPLE)
        digests += connection.scalars(sample)
    return not digests or any((root / storage_key(digest)).is_file() for digest in digests)
